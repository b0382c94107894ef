from collections.abc import Collection
from typing import ClassVar

from django.db import models
from django.db.models import F, Q
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from grpc_services.domain.constants import EVERYONE, FOLLOWERS, GROUP, MENTIONED, PUBLIC
from grpc_services.domain.recipients import load as load_recipients

_POSTED = Q(imported=False)
LOCAL_REPLY = Q(root_id__isnull=False, url="")
IN_GROUP = Q(group_id__isnull=False)
GROUP_PIN = Q(pinned_in_group_at__isnull=False)

# The condition of each profile tab and its partial index: see `tweets.selectors.profiles`.
TABS = {
    "tweets": Q(parent_id__isnull=True, parent_url__isnull=True),
    "replies": Q(parent_id__isnull=False) | Q(parent_url__isnull=False),
    "media": ~Q(media=""),
}
_TAB_INDEXES = {
    "tweets": "tweets_tweet_tab_of_tweets",
    "replies": "tweets_tweet_tab_of_replies",
    "media": "tweets_tweet_media_tab",
}
FOLLOWERS_ONLY_WITH_RECIPIENTS = Q(visibility=FOLLOWERS) & (
    ~Q(mentions="") | Q(parent_id__isnull=False)
)
# Direct messages without stored recipients, which may be addressed only to their author.
MAY_BE_SELF_MESSAGE = Q(visibility=MENTIONED) & (Q(recipients__isnull=True) | Q(recipients="[]"))


class TweetQuerySet(models.QuerySet["Tweet"]):
    def tweets(self) -> TweetQuerySet:
        """Excludes reposts."""
        return self.filter(repost_of=None)

    def reposts(self) -> TweetQuerySet:
        return self.filter(repost_of__isnull=False)

    def lock(self, ids: Collection[int]) -> dict[int, Tweet]:
        """Returns the existing tweets (no reposts), locked until the transaction ends.

        All callers lock in the same order, so they cannot deadlock.
        """
        rows = self.tweets().filter(id__in=ids).order_by("-id")
        return {tweet.id: tweet for tweet in rows.select_for_update(no_key=True)}


class Tweet(models.Model):
    """An entry of a timeline: a tweet, or a user's repost of one."""

    id = models.BigIntegerField(gettext_lazy("Id"), primary_key=True)
    # the author's or reposter's id in the accounts service; no foreign key crosses services
    user_id = models.BigIntegerField(gettext_lazy("User id"))
    # empty in a repost, and in some tweets with attachments
    content = models.TextField(gettext_lazy("Content"), blank=True)
    # who may see the tweet: see `grpc_services.domain.audiences`
    visibility = models.CharField(max_length=9, default=PUBLIC, db_default=PUBLIC)
    # the group's id in the accounts service; a thread lies wholly in one group, or in none
    group_id = models.BigIntegerField(null=True, blank=True)
    pinned_in_group_at = models.DateTimeField(null=True, blank=True)
    # the accounts that the content mentions, as JSON: see `tweets.text.entities`
    mentions = models.TextField(blank=True, default="", db_default="")
    # the explicit recipients of a direct message, as JSON: see `grpc_services.domain.recipients`
    recipients = models.TextField(null=True, blank=True)  # noqa: DJ001 null is not an empty list
    # True if the recipients were copied from the thread's previous post. An edit that mentions
    # somebody replaces them. Null is treated as false.
    inherits_recipients = models.BooleanField(null=True, blank=True)
    # copies of its attachments, as JSON: see `grpc_services.clients.media`
    media = models.TextField(blank=True, default="", db_default="")
    # its poll with the numbers of votes, as JSON: see `grpc_services.clients.polls`
    poll = models.TextField(blank=True, default="", db_default="")
    # a copy of its link's preview, as JSON: see `grpc_services.domain.link_previews`
    link_preview = models.TextField(blank=True, default="", db_default="")
    # true if the author or a moderator declined or removed the preview; it is never fetched again
    is_preview_removed = models.BooleanField(default=False, db_default=False)
    # hides the content until the reader asks for it
    content_warning = models.CharField(
        gettext_lazy("Content warning"), max_length=100, blank=True, default="", db_default=""
    )
    sensitive = models.BooleanField(default=False, db_default=False)
    # an ISO 639 code that the author chose, or empty
    language = models.CharField(max_length=3, blank=True, default="", db_default="")
    # when the author last changed the tweet
    edited_at = models.DateTimeField(null=True, blank=True)
    # the tweet that this one replies to; no foreign key, since a reply outlives its parent
    parent_id = models.BigIntegerField(gettext_lazy("Parent id"), null=True, blank=True)
    # the parent's author
    parent_user_id = models.BigIntegerField(null=True, blank=True)
    # Both are set in a reply whose parent is not on this site. Empty means unknown.
    parent_url = models.TextField(gettext_lazy("Parent url"), null=True, blank=True)  # noqa: DJ001 null in all other tweets
    parent_name = models.TextField(null=True, blank=True)  # noqa: DJ001 as above
    # the first tweet of a reply's thread
    root_id = models.BigIntegerField(null=True, blank=True)
    # the tweet that this one quotes; no foreign key, since a quote outlives the quoted tweet
    quote_of = models.BigIntegerField(null=True, blank=True)
    # the quoted tweet's author
    quote_user_id = models.BigIntegerField(null=True, blank=True)
    # true if the quoted author has taken their tweet out, which clears the two columns above
    quote_detached = models.BooleanField(default=False, db_default=False)
    # true if this remote post for followers came in a request to the quoted author, who may read it
    is_quote_requested = models.BooleanField(default=False, db_default=False)
    # see `tweets.rules.policies`; the reply policy counts only in a thread's first tweet
    reply_policy = models.CharField(max_length=9, default=EVERYONE, db_default=EVERYONE)
    quote_policy = models.CharField(max_length=9, default=EVERYONE, db_default=EVERYONE)
    # The tweet that a repost shows, or null if this is not a repost. There is no foreign key
    # constraint, because the worker deletes a popular tweet's reposts after the tweet.
    repost_of = models.ForeignKey(
        "self",
        null=True,
        blank=True,
        on_delete=models.DO_NOTHING,
        db_constraint=False,
        db_index=False,
        related_name="reposts",
    )
    # each counter is updated in the transaction that writes the like, reply, repost or quote
    num_likes = models.BigIntegerField(default=0)
    num_replies = models.BigIntegerField(default=0)
    num_reposts = models.BigIntegerField(default=0)
    num_quotes = models.BigIntegerField(default=0, db_default=0)
    # the greatest id of any reply, deleted or not; the next reply gets a greater id
    last_reply_id = models.BigIntegerField(null=True, blank=True)
    # true if the tweet comes from an archive (`tweets.services.importing`), or was over a day old
    # when it came from another server
    imported = models.BooleanField(default=False, db_default=False)
    # a remote post's page and id on its own server; both are empty in a local tweet
    url = models.TextField(blank=True, default="", db_default="")
    uri = models.TextField(blank=True, default="", db_default="")
    # a remote post's custom emoji: see `grpc_services.clients.emojis`
    emojis = models.TextField(blank=True, default="", db_default="")
    # the timestamp in the id, except for remote posts and for imports that predate the range of ids
    created_at = models.DateTimeField()

    objects = TweetQuerySet.as_manager()

    class Meta:
        verbose_name = pgettext_lazy("noun", "post")
        verbose_name_plural = pgettext_lazy("noun", "posts")
        constraints: ClassVar = [
            models.UniqueConstraint(
                fields=["user_id", "repost_of"],
                condition=Q(repost_of__isnull=False),
                name="tweets_tweet_one_repost",
            ),
            models.CheckConstraint(
                condition=Q(num_likes__gte=0, num_replies__gte=0, num_reposts__gte=0),
                name="tweets_tweet_counters_not_negative",
            ),
            models.CheckConstraint(
                condition=Q(repost_of=None) | Q(content="", parent_id=None),
                name="tweets_tweet_repost_is_bare",
            ),
            # A direct message stores its readers either as recipients or as mentions.
            models.CheckConstraint(
                condition=Q(recipients__isnull=True) | Q(mentions=""),
                name="tweets_tweet_addressed_has_no_mentions",
            ),
            models.CheckConstraint(
                condition=Q(visibility=GROUP, group_id__isnull=False)
                | (~Q(visibility=GROUP) & Q(group_id__isnull=True)),
                name="tweets_tweet_group_is_named",
            ),
        ]
        indexes: ClassVar = [
            models.Index(fields=["user_id", "-id"], name="tweets_tweet_by_author"),
            # With these indexes, timelines skip imported tweets, and `/public` also remote posts.
            models.Index(
                fields=["user_id", "-id"], condition=_POSTED, name="tweets_tweet_posted_by"
            ),
            models.Index(fields=["-id"], condition=_POSTED, name="tweets_tweet_posted"),
            models.Index(
                fields=["-id"],
                condition=_POSTED & Q(url="", repost_of=None),
                name="tweets_tweet_local",
            ),
            models.Index(
                fields=["parent_id", "id"],
                condition=Q(parent_id__isnull=False),
                name="tweets_tweet_replies",
            ),
            models.Index(
                fields=["repost_of", "-id"],
                condition=Q(repost_of__isnull=False),
                name="tweets_tweet_newest_reposts",
            ),
            models.Index(
                fields=["quote_of", "-id"],
                condition=Q(quote_of__isnull=False),
                name="tweets_tweet_quotes",
            ),
            models.Index(
                fields=["root_id"], condition=LOCAL_REPLY, name="tweets_tweet_local_replies"
            ),
            models.Index(
                fields=["root_id", "user_id", "id"],
                condition=Q(parent_user_id=F("user_id")),
                name="tweets_tweet_parts",
            ),
            models.Index(
                fields=["user_id", "-id"], condition=~Q(media=""), name="tweets_tweet_with_media"
            ),
            *(
                models.Index(
                    fields=["user_id", "visibility", "-id"],
                    condition=condition,
                    name=_TAB_INDEXES[tab],
                )
                for tab, condition in TABS.items()
            ),
            models.Index(
                fields=["user_id", "-id"],
                condition=FOLLOWERS_ONLY_WITH_RECIPIENTS,
                name="tweets_tweet_addressing",
            ),
            models.Index(
                fields=["user_id", "-id"], condition=MAY_BE_SELF_MESSAGE, name="tweets_tweet_notes"
            ),
            models.Index(fields=["group_id", "-id"], condition=IN_GROUP, name="tweets_tweet_group"),
            models.Index(fields=["group_id"], condition=GROUP_PIN, name="tweets_tweet_group_pins"),
        ]

    def __str__(self) -> str:
        if self.repost_of_id:
            return f"repost of {self.repost_of_id}"
        return self.content[:50] or _("post %(id)s") % {"id": self.id}

    @property
    def addressed_ids(self) -> tuple[int, ...] | None:
        return load_recipients(self.recipients)


class Gap(models.Model):
    """A placeholder for a deleted reply that has replies. It holds their thread together."""

    # All three fields are copied from the deleted reply.
    id = models.BigIntegerField(primary_key=True)
    parent_id = models.BigIntegerField(db_index=True)
    root_id = models.BigIntegerField()

    class Meta:
        indexes: ClassVar = [models.Index(fields=["root_id", "id"], name="tweets_gap_of_thread")]

    def __str__(self) -> str:
        return f"gap below {self.parent_id}"


class Like(models.Model):
    """A user likes a tweet."""

    id = models.BigAutoField(gettext_lazy("Id"), primary_key=True)
    # no foreign key constraint, because the worker deletes a popular tweet's likes after the tweet
    tweet = models.ForeignKey(
        Tweet,
        on_delete=models.DO_NOTHING,
        db_constraint=False,
        db_index=False,
        related_name="likes",
    )
    # the user's id in the accounts service
    user_id = models.BigIntegerField(gettext_lazy("User id"))
    created_at = models.DateTimeField(gettext_lazy("Created at"), default=timezone.now)

    class Meta:
        verbose_name = pgettext_lazy("noun", "like")
        verbose_name_plural = pgettext_lazy("noun", "likes")
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["user_id", "tweet"], name="tweets_like_once"),
        ]
        indexes: ClassVar = [
            models.Index(fields=["tweet", "-id"], name="tweets_like_of_tweet"),
            models.Index(fields=["user_id", "-id"], name="tweets_like_of_user"),
        ]

    def __str__(self) -> str:
        return _("%(user)s likes %(post)s") % {"user": self.user_id, "post": self.tweet_id}


class TweetVersion(models.Model):
    """A tweet as it was before an edit."""

    id = models.BigAutoField(primary_key=True)
    tweet_id = models.BigIntegerField()
    content = models.TextField()
    mentions = models.TextField(blank=True)
    recipients = models.TextField(null=True, blank=True)  # noqa: DJ001 as in `Tweet`
    content_warning = models.CharField(max_length=100, blank=True)
    sensitive = models.BooleanField(default=False, db_default=False)
    language = models.CharField(max_length=3, blank=True, default="", db_default="")
    # one option per line
    poll_options = models.TextField(blank=True, default="", db_default="")
    # The id and the alt text of each attachment. Null means that the version has the tweet's
    # current attachments.
    descriptions = models.JSONField(null=True, blank=True)
    # when this version was posted
    written_at = models.DateTimeField()

    class Meta:
        indexes: ClassVar = [models.Index(fields=["tweet_id", "id"], name="tweets_version_of")]

    def __str__(self) -> str:
        return self.content[:50]


class TweetTag(models.Model):
    """A public tweet has a hashtag."""

    id = models.BigAutoField(primary_key=True)
    # with case and accents folded: see `common.text.folding`
    tag = models.TextField()
    tweet_id = models.BigIntegerField()
    # true for a post from another server
    is_remote = models.BooleanField(default=False, db_default=False)
    # a copy of `Tweet.imported`
    imported = models.BooleanField(default=False, db_default=False)

    class Meta:
        constraints: ClassVar = [
            # also serves a tag's page, newest first
            models.UniqueConstraint(fields=["tag", "tweet_id"], name="tweets_tag_once"),
        ]
        indexes: ClassVar = [
            models.Index(fields=["tweet_id"], name="tweets_tag_of_tweet"),
            models.Index(fields=["tag", "tweet_id"], condition=_POSTED, name="tweets_tag_posted"),
            # With these indexes, a tag's page and the trends skip the tweets of the other origin.
            models.Index(
                fields=["tag", "tweet_id"], condition=Q(is_remote=False), name="tweets_tag_local"
            ),
            models.Index(
                fields=["tag", "tweet_id"], condition=Q(is_remote=True), name="tweets_tag_remote"
            ),
            models.Index(
                fields=["tweet_id"],
                condition=_POSTED & Q(is_remote=False),
                name="tweets_tag_trending",
            ),
        ]

    def __str__(self) -> str:
        return f"#{self.tag}"


class TweetMedia(models.Model):
    """Links an upload to the only tweet that may use it, in any of that tweet's versions."""

    # the upload's id in the media service
    media_id = models.BigIntegerField(primary_key=True)
    tweet_id = models.BigIntegerField(db_index=True)

    def __str__(self) -> str:
        return f"{self.media_id} in {self.tweet_id}"


class IdempotencyKey(models.Model):
    """The key that a tweet or reply was posted with, written in the tweet's transaction."""

    id = models.BigAutoField(primary_key=True)
    # the sender's id in the accounts service
    user_id = models.BigIntegerField()
    # chosen by the client
    key = models.CharField(max_length=255)
    # SHA-256 of the request: the same key with another request is an error
    request_hash = models.CharField(max_length=64)
    # the new tweet, which may have been deleted since
    tweet_id = models.BigIntegerField()
    # the tweet it replies to
    parent_id = models.BigIntegerField(null=True, blank=True)
    # the defaults that the server chose, such as the visibility, as JSON: see
    # `tweets.services.posting`
    decided = models.TextField(blank=True, default="", db_default="")
    created_at = models.DateTimeField(default=timezone.now, db_index=True)

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["user_id", "key"], name="tweets_idempotencykey_once"),
        ]

    def __str__(self) -> str:
        return self.key


class Completion(models.Model):
    """The progress of the backfill: see `tweets.services.backfill`."""

    # the version of the data that tweets store; a new version restarts the backfill
    version = models.IntegerField(primary_key=True)
    # the tweets from this id on have been backfilled; 0 once all have
    first_id = models.BigIntegerField()
    # the end of the working process's lease, after which another process may take over
    claimed_until = models.DateTimeField()

    def __str__(self) -> str:
        return f"version {self.version}"
