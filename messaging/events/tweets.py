"""Events about tweets, their polls, drafts and media."""

from dataclasses import dataclass
from datetime import datetime

from messaging.events.base import Event


@dataclass(frozen=True, kw_only=True)
class TweetCreated(Event):
    routing_key = "tweet.created"
    id: int
    user_id: int
    content: str
    parent_id: int | None
    created_at: datetime
    parent_user_id: int | None = None
    quote_of: int | None = None
    quote_user_id: int | None = None  # the quoted tweet's author
    visibility: str = "public"  # stored events omit a default, so it must stay
    mentioned_ids: tuple[int, ...] = ()  # for a direct message, its stored recipients
    language: str = ""
    has: tuple[str, ...] = ()  # the kinds of content in it: see `grpc_services.domain.tweet_parts`
    is_sensitive: bool = False  # it is marked as sensitive, or has a content warning
    # its warning, alt texts and poll options; empty for a direct message
    other_texts: tuple[str, ...] = ()
    is_remote: bool = False  # it comes from another server, and `created_at` is its arrival
    has_missing_parent: bool = False  # it replies to a post that it could not join
    group_id: int | None = None


@dataclass(frozen=True, kw_only=True)
class TweetImported(Event):
    routing_key = "tweet.imported"
    user_id: int
    ids: tuple[int, ...]
    counting_ids: tuple[int, ...]  # earlier tweets that these tweets reply to or quote
    at: datetime
    num_messages: int = 0  # the direct messages among `ids`
    is_remote: bool = False  # they are old posts from another server


@dataclass(frozen=True, kw_only=True)
class TweetEdited(Event):
    routing_key = "tweet.edited"
    id: int
    user_id: int
    edited_at: datetime
    changed_tags: tuple[str, ...] = ()  # folded hashtags that were added or removed
    mentioned_ids: tuple[int, ...] = ()  # users whom only the new version mentions
    unmentioned_ids: tuple[int, ...] = ()  # users whom only the previous version mentions
    poll_round: int | None = None  # the poll's new round, if the edit has reset its votes
    changes_question: bool = False  # an open poll has another text or other options
    changed_media_ids: tuple[int, ...] = ()  # uploads that were added or removed


@dataclass(frozen=True, kw_only=True)
class TweetsAmended(Event):
    """These tweets changed without an edit.

    For example, they lost media, were marked as sensitive, or had derived columns backfilled.
    """

    routing_key = "tweet.amended"
    ids: tuple[int, ...]
    at: datetime


@dataclass(frozen=True, kw_only=True)
class ImagesRequested(Event):
    """A remote post has images that the site has not fetched."""

    routing_key = "tweet.images_requested"
    tweet_id: int
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class ImagesChanged(Event):
    """A remote post has gained or lost an image or its link, or has new alt texts."""

    routing_key = "tweet.images_changed"
    tweet_id: int
    media_ids: tuple[int, ...]
    discarded_media_ids: tuple[int, ...]
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TweetDeleted(Event):
    routing_key = "tweet.deleted"
    id: int
    user_id: int
    deleted_at: datetime
    tags: tuple[str, ...] = ()  # folded hashtags; set only for a public tweet
    visibility: str = "public"
    mentioned_ids: tuple[int, ...] = ()  # its recipients
    parent_id: int | None = None
    parent_user_id: int | None = None
    quote_of: int | None = None
    quote_user_id: int | None = None
    deleted_by: str = "author"  # "author" or "moderator"
    # The uploads of all versions of the tweet. None if an older release (format 3) sent the event.
    media_ids: tuple[int, ...] | None = None
    discarded_media_ids: tuple[int, ...] = ()  # uploads that the author will not post again
    is_remote: bool = False  # it came from another server
    group_id: int | None = None


@dataclass(frozen=True, kw_only=True)
class TweetLiked(Event):
    routing_key = "tweet.liked"
    tweet_id: int
    user_id: int
    author_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TweetUnliked(Event):
    routing_key = "tweet.unliked"
    tweet_id: int
    user_id: int
    author_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class PollVoted(Event):
    """A vote was cast, changed or withdrawn, or was removed with the voter's account.

    The event omits the chosen options, which only the tweets service knows. When another server
    reports new numbers for its poll, `user_id` is the poll's author.
    """

    routing_key = "poll.voted"
    tweet_id: int
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class PollEnded(Event):
    routing_key = "poll.ended"
    tweet_id: int
    author_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TweetReposted(Event):
    routing_key = "tweet.reposted"
    id: int  # the repost's entry id
    tweet_id: int
    user_id: int
    author_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TweetUnreposted(Event):
    routing_key = "tweet.unreposted"
    id: int  # the repost's entry id
    tweet_id: int
    user_id: int
    author_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class MediaChanged(Event):
    """Copies of these uploads are outdated: they got new URLs or alt texts, or were removed."""

    routing_key = "media.changed"
    ids: tuple[int, ...]
    user_id: int  # their owner
    purpose: str  # tweet, avatar or header
    at: datetime


@dataclass(frozen=True, kw_only=True)
class LinkChanged(Event):
    """The link that a tweet previews was added, changed or removed, or yielded no preview."""

    routing_key = "tweet.link_changed"
    tweet_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class LinkPreviewed(Event):
    routing_key = "link.previewed"
    tweet_id: int
    preview: str  # see `grpc_services.domain.link_previews`
    at: datetime


@dataclass(frozen=True, kw_only=True)
class PreviewChanged(Event):
    """A tweet got or lost its link preview. That is not an edit."""

    routing_key = "tweet.preview_changed"
    tweet_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TrendModerated(Event):
    """A moderator took a hashtag or a tweet out of the trends, or put it back."""

    routing_key = "trend.moderated"
    id: int  # the id of the log entry
    moderator: str  # a username
    kind: str  # hide_trend or show_trend
    tag: str  # folded; empty for a tweet
    at: datetime
    tweet_id: int | None = None


@dataclass(frozen=True, kw_only=True)
class DraftFailed(Event):
    """A scheduled draft could not be posted when it was due."""

    routing_key = "draft.failed"
    id: int
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class DraftFailureCleared(Event):
    """The author changed, posted or deleted a draft that had failed."""

    routing_key = "draft.failure_cleared"
    id: int
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class MarksChanged(Event):
    """Tells the tweets service that a user's bookmarks, pins or muted threads changed.

    The event does not say which tweet is affected.
    """

    routing_key = "tweets.marks_changed"
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class ChatRead(Event):
    """A member has read a chat's direct messages up to `up_to`, or has sent a later message."""

    routing_key = "chat.read"
    user_id: int
    chat_id: int
    up_to: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class PolicyChanged(Event):
    """The author has changed who may reply to the tweet, or who may quote it."""

    routing_key = "tweet.policy_changed"
    tweet_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class GroupPinChanged(Event):
    """A leader has pinned the tweet in its group, or has unpinned it."""

    routing_key = "tweet.group_pin_changed"
    tweet_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class QuoteDetached(Event):
    """The quoted author has taken their tweet out of this quote."""

    routing_key = "tweet.quote_detached"
    id: int
    user_id: int
    quote_of: int
    quote_user_id: int
    at: datetime
    by_quoter: bool = False  # instead, an edit on another server has dropped the quoted tweet


@dataclass(frozen=True, kw_only=True)
class QuoteAttached(Event):
    """A stored remote post has become a quote, because the quoted author's consent came later."""

    routing_key = "tweet.quote_attached"
    id: int
    user_id: int
    quote_of: int
    quote_user_id: int
    at: datetime
