"""The streams to which an app can subscribe, and the topics of live updates that feed each."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from accounts import operations as accounts
from common.errors import Invalid, NotFound
from common.http.pagination import MAX_LIMIT
from common.live.log import HOME, NOTIFICATIONS, PUBLIC, THREADS
from common.text.tags import require_hashtag
from mastodon_api.groups import find_group
from mastodon_api.params import Params
from operations.json_types import Tweet, User

_TOPICS = {
    "user": {HOME, NOTIFICATIONS},
    "user:notification": {NOTIFICATIONS},
    "direct": {HOME, NOTIFICATIONS},
    **{f"public{kind}": {PUBLIC, THREADS} for kind in ("", ":media", ":local", ":local:media")},
    **{f"public:remote{kind}": set() for kind in ("", ":media")},
}


@dataclass(frozen=True)
class Stream:
    name: str
    argument: str = ""  # a hashtag as the client spells it, or the id of a list
    topics: frozenset[str] = field(default=frozenset(), compare=False)
    is_group: bool = field(default=False, compare=False)  # the list is one of the user's groups

    @property
    def label(self) -> list[str]:
        return [self.name, self.argument] if self.argument else [self.name]

    @property
    def scopes(self) -> list[str]:
        """The OAuth scopes that the stream requires.

        `user` does not require `read:notifications`. Without that scope, it omits notifications.
        """
        if self.name == "user:notification":
            return ["read:notifications"]
        return ["read:statuses", "read:lists"] if self.name == "list" else ["read:statuses"]

    def includes(self, tweet: Tweet) -> bool:
        if self.is_group:
            return tweet.get("group_id") == self.argument
        if "url" in tweet and self.name == "hashtag:local":
            return False
        return bool(tweet["media"]) or not self.name.endswith(":media")


def read_stream(name: str, params: Params) -> Stream:
    """Builds the stream with this name. A list's stream gets its topics from `with_members`."""
    if name in _TOPICS:
        return Stream(name, topics=frozenset(_TOPICS[name]))
    if name == "list":
        return Stream(name, params.id("list") or params.required("list"))
    if name not in ("hashtag", "hashtag:local"):
        raise Invalid("Unknown stream type")  # Mastodon's words, which clients compare
    tag = params.required("tag")
    try:
        return Stream(name, tag, frozenset([f"tag:{require_hashtag(tag)}"]))
    except NotFound:
        raise Invalid.of_field("tag", "is not a hashtag") from None


def with_members(stream: Stream) -> Stream:
    """Returns a list's stream with a topic for each current member. Raises `NotFound`.

    A group's posts come with those of Home.
    """
    try:
        users = list_all_members(accounts.list_members, stream.argument)
    except NotFound:
        if not find_group(stream.argument):
            raise
        return Stream(stream.name, stream.argument, frozenset([HOME]), is_group=True)
    return Stream(stream.name, stream.argument, frozenset(f"author:{user['id']}" for user in users))


def list_all_members(read: Callable[..., Any], id: str) -> list[User]:
    """Returns all pages of a list's or a group's members, of which there are 1,000 at most."""
    pages = [read(id, limit=MAX_LIMIT)]
    while pages[-1]["next"]:
        pages.append(read(id, cursor=pages[-1]["next"], limit=MAX_LIMIT))
    return [user for page in pages for user in page["users"]]
