"""A reference model of the rules for direct messages, independent of our code. Users are ints."""

from collections.abc import Iterable
from dataclasses import dataclass, field


@dataclass
class Message:
    author: int
    text: str
    mentions: frozenset[int]  # empty if the recipients are stored
    stored: frozenset[int] | None = None  # the explicitly stored recipients
    parent_author: int | None = None
    inherits: bool = False  # whether the recipients come from the thread's previous post
    # The text and the members of each earlier version.
    earlier: list[tuple[str, frozenset[int]]] = field(default_factory=list)

    @property
    def members(self) -> frozenset[int]:
        named = self.mentions | {self.parent_author} if self.stored is None else self.stored
        return frozenset({self.author, *named} - {None})

    def history(self, viewer: int) -> list[str]:
        return [self.text, *(text for text, members in self.earlier[::-1] if viewer in members)]


@dataclass
class World:
    messages: dict[str, Message] = field(default_factory=dict)  # by id
    blocks: set[tuple[int, int]] = field(default_factory=set)
    follows: set[tuple[int, int]] = field(default_factory=set)
    selective: set[int] = field(default_factory=set)  # users who refuse messages from strangers
    gone: set[int] = field(default_factory=set)  # suspended or deleted
    remote: set[int] = field(default_factory=set)  # people on another server
    successors: dict[int, int] = field(default_factory=dict)  # who has taken over whose handle

    @property
    def absent(self) -> set[int]:
        """The people who cannot sign in."""
        return self.gone | self.remote

    def owners(self, named: Iterable[int]) -> frozenset[int]:
        """Returns the present owners of the names that these people had at first."""
        return frozenset(self.successors.get(x, x) for x in named)

    def misses_handle(self, author: int, named: Iterable[int]) -> bool:
        remote = self.owners(named) & self.remote
        return self.resolve(author, remote) != remote

    def is_blocked(self, user: int, other: int) -> bool:
        return bool({(user, other), (other, user)} & self.blocks)

    def may_read(self, viewer: int, message: Message) -> bool:
        return viewer in message.members and message.author not in self.gone

    def may_see(self, viewer: int, message: Message) -> bool:
        return self.may_read(viewer, message) and not self.is_blocked(viewer, message.author)

    def resolve(self, author: int, named: Iterable[int]) -> frozenset[int]:
        return frozenset(x for x in named if x not in self.gone and not self.is_blocked(author, x))

    def may_send(self, message: Message, *, old_members: frozenset[int] = frozenset()) -> bool:
        """Returns whether the message may be sent. For an edit, pass its `old_members`."""
        if message.parent_author not in {None, *message.members}:
            return False
        if message.members == old_members:
            return True
        added = message.members - {message.author} - old_members
        return self.resolve(message.author, added) == added and not self.find_refusing(message)

    def find_refusing(self, message: Message) -> set[int]:
        """Returns the recipients who take no message from this author in this chat."""
        writers = {
            sent_message.author
            for sent_message in self.messages.values()
            if sent_message.members == message.members
        }
        others = message.members - {message.author}
        strangers = {x for x in others - writers if (x, message.author) not in self.follows}
        return strangers & (self.selective - self.gone)

    def may_edit(self, message: Message) -> bool:
        return not any(self.is_blocked(message.author, other) for other in message.members)
