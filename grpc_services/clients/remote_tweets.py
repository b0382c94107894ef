"""The idempotent calls by which federation stores the posts of people on other servers."""

from collections.abc import Collection, Sequence
from typing import Literal, NamedTuple

from grpc_services.clients import tweets
from grpc_services.clients.calls import call, call_batches
from grpc_services.domain.constants import Visibility
from grpc_services.domain.full_texts import MAX_RESTRICTED_LENGTH
from grpc_services.generated import tweet_service_pb2 as pb
from grpc_services.mapping import Mapper

# These limits are in characters. `tweets.TWEETS_PER_CALL` depends on them.
MAX_CONTENT_LENGTH = 2000  # of a stored post that is not restricted
MAX_TEXT_LENGTH = 2 * MAX_RESTRICTED_LENGTH  # before the tweets service cuts it
MAX_URL_LENGTH = 500  # of a post
MAX_FILES = 16
MAX_PINS = 5
_SECONDS_PER_POST = 0.05  # added to the deadline of a batch

# The quoted author's decision, as far as federation knows it. A member's policy still applies.
Consent = Literal["", "given", "revoked"]


class RemoteMention(NamedTuple):
    user_id: int
    name: str = ""  # the handle that the text uses for this user, if it is not their own
    is_unavailable: bool = False  # the user may remain a recipient in an edit, but not become one


class RemoteFile(NamedTuple):
    url: str
    alt: str = ""
    is_image: bool = False  # also the one video of a post without images, which is copied too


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


POST = Mapper(RemotePost, pb.RemotePostStruct)
KNOWN_POST = Mapper(KnownPost, pb.KnownPostStruct)


def format_cut(url: str) -> str:
    """Returns what stands in a post's text where federation has cut it. `url` is its page."""
    return f"…\n{url}"


def save_tweet(post: RemotePost) -> int:
    """Stores or edits the post, and returns its id. Raises `Forbidden` if nobody here wants it."""
    return int(call(tweets.stub().SaveRemoteTweet, POST.to_proto(post), tweets.SERVICE).id)


def save_tweets(posts: Sequence[RemotePost]) -> list[int]:
    """Works like `save_tweet` for each post. A refused post gets the id 0."""
    request = pb.SaveRemoteTweetsReq(posts=map(POST.to_proto, posts))
    seconds = len(posts) * _SECONDS_PER_POST
    response = call(tweets.stub().SaveRemoteTweets, request, tweets.SERVICE, extra_seconds=seconds)
    return [int(response.ids.get(position, "0")) for position in range(len(posts))]


def delete_tweet(uri: str, *, user_id: int, frees_uri: bool = False) -> None:
    request = pb.DeleteRemoteTweetReq(user_id=str(user_id), uri=uri, frees_uri=frees_uri)
    call(tweets.stub().DeleteRemoteTweet, request, tweets.SERVICE)


def add_vote(tweet_id: int, *, user_id: int, names: Sequence[str]) -> None:
    """Adds these options of a local poll to a remote person's ballot."""
    request = pb.AddRemoteVoteReq(user_id=str(user_id), tweet_id=str(tweet_id), names=names)
    call(tweets.stub().AddRemoteVote, request, tweets.SERVICE)


def detach_quote(quote_id: int, *, user_id: int) -> None:
    request = pb.DetachRemoteQuoteReq(user_id=str(user_id), quote_id=str(quote_id))
    call(tweets.stub().DetachRemoteQuote, request, tweets.SERVICE)


def find_post(uri: str) -> KnownPost | None:
    request = pb.FindRemoteTweetsReq(uris=[uri])
    response = call(tweets.stub().FindRemoteTweets, request, tweets.SERVICE)
    return next(map(KNOWN_POST.from_proto, response.posts), None)


def find_ids(uris: Collection[str]) -> dict[str, int]:
    """Maps the stored posts among up to 1,000, also deleted ones, to their ids here."""
    if not uris:
        return {}
    request = pb.FindRemoteTweetsReq(uris=uris)
    response = call(tweets.stub().FindRemoteTweets, request, tweets.SERVICE)
    return {post.uri: int(post.id) for post in response.posts}


def set_pins(tweet_ids: Sequence[int], *, user_id: int) -> bool:
    """Replaces the person's pins, the first on top. Returns whether they have changed."""
    request = pb.SetRemotePinsReq(user_id=str(user_id), tweet_ids=map(str, tweet_ids))
    return call(tweets.stub().SetRemotePins, request, tweets.SERVICE).has_changed


def get_uris(tweet_ids: Collection[int]) -> dict[int, str]:
    """Maps the remote posts among the ids, also deleted ones, to their ids on their own servers."""
    responses = call_batches(
        tweets.stub().FindRemoteTweets,
        lambda ids: pb.FindRemoteTweetsReq(ids=map(str, ids)),
        tweet_ids,
        tweets.SERVICE,
    )
    return {int(post.id): post.uri for response in responses for post in response.posts}


def find_users_with_content(user_ids: Collection[int]) -> set[int]:
    """Returns the users who have a tweet, repost, like, vote or chat, or whom a draft needs."""
    responses = call_batches(
        tweets.stub().FindUsersWithContent,
        lambda ids: pb.FindUsersWithContentReq(user_ids=map(str, ids)),
        user_ids,
        tweets.SERVICE,
    )
    return {int(id) for response in responses for id in response.ids}
