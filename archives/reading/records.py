"""The types of records that the readers yield, and the limits on an imported file."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import IO, Literal, get_args

from django.utils.translation import gettext_noop

from archives.audience import Source
from common.limits.media import MAX_ARCHIVE_BYTES, MEGABYTE
from grpc_services.attributes import Attributes
from grpc_services.domain.constants import EVERYONE

Kind = Literal["follows", "blocks", "mutes", "bookmarks", "tweets", "lists", "domains"]
KINDS: tuple[Kind, ...] = get_args(Kind)

# Increase this whenever a change to a reader makes the same file yield different records, because a
# job resumes by record number.
VERSION = 5

MAX_ENTRIES = 50_000  # files in a ZIP
MAX_UNPACKED_BYTES = 2 * MAX_ARCHIVE_BYTES
MAX_TEXT_BYTES = 1024 * MEGABYTE  # unpacked bytes of the files that are parsed
MAX_TWEETS = 500_000
MAX_RECORD_LENGTH = 500_000  # characters of one tweet's JSON
MAX_LINES = 100_000  # per list
_EXCERPT_LENGTH = 100


class Unreadable(Exception):
    """The file can't be imported. `field` and `message` form an error like "file: is empty"."""

    def __init__(self, message: str, *, field: str = "file") -> None:
        super().__init__(message)
        self.message = message
        self.field = field


@dataclass(frozen=True, slots=True)
class Problem:
    """A line or a tweet that was not used, or only in part."""

    where: str
    text: str  # an excerpt from the file
    cause: str


def problem(where: str, text: str, cause: str) -> Problem:
    return Problem(where, excerpt(text), cause)


def summarize_skipped(counts: Mapping[str, int]) -> Iterator[Problem]:
    """Yields one problem for each kind of entry that is never imported, such as "boosts".

    A job keeps only its first problems, so a line for each entry would hide the real losses.
    """
    for kind, count in counts.items():
        yield problem(
            gettext_noop("the file"), "", f"{kind} are not imported; the file has {count:,}"
        )


def excerpt(text: str) -> str:
    """Returns the text's beginning as one line that every database can store."""
    return "".join(char if char.isprintable() else " " for char in text.strip()[:_EXCERPT_LENGTH])


@dataclass(frozen=True, slots=True, kw_only=True)
class ListEntry:
    """A line of a list: an account, or a bookmarked tweet."""

    where: str
    text: str
    kind: Kind | Literal["members", "notes"]
    name: str  # a username in lower case, or a tweet's id
    host: str  # in lower case, without a port; empty if the line has no host
    port: str = ""  # with its colon
    url: str = ""  # bookmarks only, and only on a site that federates
    hides_notifications: bool = True  # mutes only
    notifies: bool = False  # follows only
    hides_reposts: bool = False  # follows only
    until: datetime | None = None  # mutes only
    list_name: str = ""  # list members only
    folder: str = ""  # bookmarks only
    alias: str = ""  # bookmarks only: see `Tweet.alias`
    note: str = ""

    @property
    def handle(self) -> str:
        return f"{self.name}@{self.host}{self.port}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Preference:
    """A list without its members, a muted word, a followed hashtag or a blocked domain."""

    where: str
    text: str  # the name, the phrase, the hashtag or the domain
    kind: str  # the section of our archive, or "domains"
    is_guessed: bool = False  # the text was read in a code page that may be the wrong one
    # The remaining fields apply only to muted words.
    whole_word: bool = True
    contexts: tuple[str, ...] = ()
    action: str = ""
    until: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Attachment:
    """A tweet's file in a ZIP."""

    size: int
    alt: str
    copy_to: Callable[[IO[bytes]], None] = field(repr=False, compare=False)  # raises `Unreadable`
    is_gif: bool = False  # a video that loops
    focus: tuple[float, float] = (0.0, 0.0)
    name: str = ""  # of a document or sound


@dataclass(frozen=True, slots=True, kw_only=True)
class Tweet(Attributes):
    """A tweet. For its keys, `alias` and `pin_number`, see `ImportedTweet`."""

    where: str
    text: str
    key: str
    created_at: datetime
    visibility: str | None  # None if the archive does not say
    source: Source = field(default_factory=Source)
    is_local_only: bool = False  # only the users of the archive's server could read it
    alias: str = ""
    author_id: int = 0  # the author's id on the exporting site; only in our own archives
    url: str = ""  # the original's URL, which shows any media that can't be imported
    parent_key: str = ""
    parent_url: str | None = None  # None unless it is a reply; empty if the URL is unknown
    parent_name: str = ""
    quote_key: str = ""
    quote_url: str = ""
    pin_number: int = 0
    reply_policy: str = EVERYONE
    quote_policy: str = EVERYONE
    attachments: tuple[Attachment, ...] = ()
    losses: tuple[str, ...] = ()  # a cause for each part that can't be imported


MISSING_MEDIA_MESSAGE = gettext_noop("a picture or video is not in the file")
POLL_AS_TEXT_MESSAGE = gettext_noop("the poll is kept as text")
PROFILE_SKIPPED_MESSAGE = gettext_noop("the profile is not imported; set it in Settings")


def with_poll(text: str, options: Iterable[tuple[str, object]]) -> str:
    """Appends a poll as text. Each option comes with its vote count, which may be unknown."""
    lines = [f"○ {name}" + (f" ({votes})" if type(votes) is int else "") for name, votes in options]
    return "\n".join([text, "", *lines]).strip() if lines else text


type Record = ListEntry | Preference | Tweet | Problem
