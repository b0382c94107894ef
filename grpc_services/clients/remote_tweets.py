"""The idempotent calls by which federation stores the posts of people on other servers."""

from collections.abc import Collection, Sequence
from typing import Literal, NamedTuple

from grpc_services.clients import tweets
from grpc_services.clients.calls import MAX_IDS
from grpc_services.domain.constants import Visibility
from grpc_services.domain.full_texts import MAX_RESTRICTED_LENGTH
from grpc_services.rpcs import rpc

# These limits are in characters. `tweets.TWEETS_PER_CALL` depends on them.
MAX_CONTENT_LENGTH = 2000  # of a stored post that is not restricted
MAX_TEXT_LENGTH = 2 * MAX_RESTRICTED_LENGTH  # before the tweets service cuts it
MAX_URL_LENGTH = 500  # of a post
MAX_FILES = 16
MAX_PINS = 5
_POSTS_PER_CALL = 50  # this many of the largest posts fit into a request
_EXTRA_SECONDS = 2.5  # for a full batch, whose posts each need a transaction

# The quoted author's decision, as far as federation knows it. A member's policy still applies.
Consent = Literal["", "given", "revoked"]


class RemoteMention(NamedTuple):
    user_id: int
    name: str = ""  # the handle that the text uses for this user, if it is not their own
    is_unavailable: bool = False  # the user may remain a recipient in an edit, but not become one


class RemoteFile(NamedTuple):
    url: str
    alt: str = ""
    is_image: bool = False  # also the one video or sound of a post without images


class RemotePost(NamedTuple):
    user_id: int
    uri: str  # its id on its own server
    url: str  # its page there
    text: str
    visibility: Visibility
    published_ms: int
    version: int = 0  # the time of its last edit in milliseconds, or 0
    mentions: tuple[RemoteMention, ...] = ()  # in a direct message, its recipients
    files: tuple[RemoteFile, ...] = ()
    parent_id: int = 0
    parent_url: str = ""  # set in every reply, and kept if the post cannot join its parent
    is_wanted: bool = False  # otherwise a new post is stored only if it reaches a local user
    content_warning: str = ""
    sensitive: bool = False
    language: str = ""
    without_preview: bool = False
    poll: str = ""  # as `polls.dump` writes it
    emojis: str = ""  # as `emojis.dump` writes them
    quote_url: str = ""  # set in every quote, even if the quoted post is unknown
    quoted_id: int = 0
    consent: Consent = ""
    quote_policy: str = ""  # empty stands for `everyone`
    restates_policy: bool = False  # `quote_policy` counts even if the version is the stored one
    requested_id: int = 0  # set if the post comes in a request to quote this tweet


class KnownPost(NamedTuple):
    """A remote post that the site has stored. It may be deleted."""

    id: int
    uri: str
    user_id: int
    version: int


def format_cut(url: str) -> str:
    """Returns what stands in a post's text where federation has cut it. `url` is its page."""
    return f"…\n{url}"


@rpc(tweets.SERVICE, idempotent=True)
def save_tweet(post: RemotePost) -> int:
    """Stores or edits the post, and returns its id. Raises `Forbidden` if nobody here wants it."""


@rpc(tweets.SERVICE, idempotent=True, batch=_POSTS_PER_CALL, extra_seconds=_EXTRA_SECONDS)
def save_tweets(posts: Sequence[RemotePost]) -> list[int]:
    """Works like `save_tweet` for each post. A refused post gets the id 0."""


@rpc(tweets.SERVICE, idempotent=True)
def delete_tweet(uri: str, *, user_id: int, frees_uri: bool = False) -> None:
    """Deletes the post if the user wrote it. With `frees_uri`, another post may get its URI."""


@rpc(tweets.SERVICE, idempotent=True)
def add_vote(tweet_id: int, *, user_id: int, names: Sequence[str]) -> None:
    """Adds these options of a local poll to a remote person's ballot."""


@rpc(tweets.SERVICE, idempotent=True)
def detach_quote(quote_id: int, *, user_id: int) -> None:
    """Takes the user's post out of the quote, if it is still there."""


def find_post(uri: str) -> KnownPost | None:
    return next(iter(find_posts([uri])), None)


def find_ids(uris: Collection[str]) -> dict[str, int]:
    """Maps the URIs of stored posts, also deleted ones, to their ids here."""
    return {post.uri: post.id for post in find_posts(uris)}


@rpc(tweets.SERVICE, idempotent=True, batch=MAX_IDS)
def find_posts(uris: Collection[str]) -> list[KnownPost]:
    """Returns the stored posts with these URIs, also deleted ones."""


@rpc(tweets.SERVICE, idempotent=True)
def list_entry_ids(user_id: int, *, before_id: int, limit: int) -> list[int]:
    """Returns the ids of all the person's posts and reposts below `before_id`, highest first."""


@rpc(tweets.SERVICE, idempotent=True)
def set_pins(tweet_ids: Sequence[int], *, user_id: int) -> bool:
    """Replaces the person's pins, the first on top. Returns whether they have changed."""


@rpc(tweets.SERVICE, idempotent=True, batch=MAX_IDS)
def get_uris(tweet_ids: Collection[int]) -> dict[int, str]:
    """Maps the remote posts among the ids, also deleted ones, to their ids on their own servers."""


@rpc(tweets.SERVICE, idempotent=True, batch=MAX_IDS)
def find_users_with_content(user_ids: Collection[int]) -> set[int]:
    """Returns the users who have a tweet, repost, like, vote or chat, or whom a draft needs."""
