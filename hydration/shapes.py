"""The shapes of users and tweets in responses: one list of fields for each.

Each list defines a shape's JSON, its serializer for the OpenAPI schema, and an example. A field's
value is the attribute of the same name in the gRPC client's dataclass. Nothing here does I/O.
"""

from functools import partial
from typing import Any, ClassVar, get_args

from rest_framework import serializers

from common import file_urls
from common.times import format_time
from grpc_services.attributes import ATTRIBUTES
from grpc_services.clients.accounts import Relation, User
from grpc_services.clients.tweets import PUBLIC, Tweet, Visibility
from grpc_services.domain.constants import EVERYONE, POLICY_CHOICES, UNRESTRICTED
from grpc_services.domain.link_previews import as_card
from hydration.fields import (
    COUNT,
    DAY,
    FLAG,
    ID,
    NUMBER,
    TEXT,
    TEXT_OR_EMPTY,
    TEXTS,
    TIME,
    Field,
    Kind,
    ShapeSerializer,
    example,
    list_of,
    serialize_shape,
)

Json = dict[str, Any]


_PATH_HELP = "a path on this site; it may change"
_MESSAGE_HELP = "only with the visibility `mentioned`"
_SIGNED_IN_HELP = "only for a logged-in viewer"
_DEFAULT_HELP = "the default for the author's new tweets, unless it is `everyone`"
_IMAGE_URL = Kind(partial(file_urls.for_reader, is_public=True), serializers.CharField)


# Users

AUTHOR = (
    Field("id", ID, "912345678901234567"),
    Field("username", TEXT, "alice"),
    Field("display_name", TEXT, "Alice"),
    Field("locked", FLAG, False, "approves followers"),
    Field("avatar_url", _IMAGE_URL, None, _PATH_HELP, is_nullable=True),
)
PROFILE_FIELD = (Field("name", TEXT, "pronouns"), Field("value", TEXT_OR_EMPTY, "she"))


class ProfileFieldSerializer(ShapeSerializer):
    shape = PROFILE_FIELD


USER = (
    *AUTHOR,
    Field("header_url", _IMAGE_URL, None, _PATH_HELP, is_nullable=True),
    Field("bio", TEXT_OR_EMPTY, "Bakes bread, reads maps."),
    Field("website", TEXT_OR_EMPTY, "https://example.com"),
    Field("location", TEXT_OR_EMPTY, "Reykjavik"),
    Field("fields", list_of(PROFILE_FIELD, ProfileFieldSerializer), [example(PROFILE_FIELD)]),
    Field("bot", FLAG, False),
    Field("num_tweets", COUNT, 12),
    Field("num_followers", COUNT, 3),
    Field("num_following", COUNT, 5),
    Field("hides_follows", FLAG, False, "only the user sees its followers and whom it follows"),
    Field("hides_from_search", FLAG, False, "only the user finds its tweets by search"),
    Field("last_tweeted_on", DAY, "2026-11-23", "in UTC; messages do not count", is_nullable=True),
    Field("created_at", TIME, "2026-11-01T08:00:00.000Z"),
)
FOLLOWS = (
    Field("following", FLAG, help_text=_SIGNED_IN_HELP, is_optional=True),
    Field("followed_by", FLAG, help_text=_SIGNED_IN_HELP, is_optional=True),
)
RELATION = (
    Field("following", FLAG, False, "you follow the user"),
    Field("followed_by", FLAG, True, "the user follows you"),
    Field("requested", FLAG, False, "you ask to follow the user"),
    Field("requested_by", FLAG, False, "the user asks to follow you"),
    Field("notifies", FLAG, False, "you are notified of the user's new tweets"),
    Field("shows_reposts", FLAG, True, "false if you hide the user's reposts"),
    Field("blocking", FLAG, False, "you block the user"),
    Field("muting", FLAG, False, "you mute the user"),
    Field("muted_until", TIME, None, "null if you mute the user for ever", is_nullable=True),
)

AUTHOR_EXAMPLE = example(AUTHOR)
USER_EXAMPLE = example(USER)
RELATION_EXAMPLE = example(RELATION)


class AuthorSerializer(ShapeSerializer):
    shape = AUTHOR
    reply_policy = serializers.CharField(required=False, help_text=_DEFAULT_HELP)
    quote_policy = serializers.CharField(required=False, help_text=_DEFAULT_HELP)
    hides_from_search = serializers.BooleanField(
        required=False, help_text="only if other people's searches leave the author's tweets out"
    )
    limited = serializers.BooleanField(
        required=False, help_text="only if moderators keep the author out of public lists"
    )


class RelationSerializer(ShapeSerializer):
    shape = RELATION
    note = serializers.CharField(
        required=False, allow_blank=True, help_text="only in a profile: your private note"
    )
    domain_blocking = serializers.BooleanField(
        required=False, help_text="only for a person on another server: you block their domain"
    )
    hides_notifications = serializers.BooleanField(
        required=False, help_text="only in the profile of a user whom you mute"
    )


class UserSerializer(ShapeSerializer):
    shape = (*USER, *FOLLOWS)
    relation = RelationSerializer(required=False, help_text=_SIGNED_IN_HELP)
    email = serializers.EmailField(required=False, help_text="only for the user itself")
    messages_from = serializers.CharField(required=False, help_text="only for the user itself")
    left = serializers.BooleanField(
        required=False, help_text="only if the user has left the site; their tweets stay"
    )
    moved_to_id = serializers.CharField(
        required=False, help_text="only if the user has moved: the id of the new account"
    )
    renamed_at = serializers.DateTimeField(
        required=False, help_text="only for 30 days after a change of the username"
    )
    reply_policy = serializers.CharField(required=False, help_text="only for the user itself")
    quote_policy = serializers.CharField(required=False, help_text="only for the user itself")
    federates = serializers.BooleanField(
        required=False,
        allow_null=True,
        help_text="only for the user itself, if the site federates; null until the user decides",
    )
    url = serializers.CharField(
        required=False, help_text="only for a person on another server: their page there"
    )
    moderator = serializers.BooleanField(required=False, help_text="only for a moderator itself")
    administrator = serializers.BooleanField(
        required=False, help_text="only for an administrator itself"
    )
    suspended = serializers.BooleanField(
        required=False, help_text="only for a suspended account, whose profile is empty"
    )


def serialize_author(user: User) -> Json:
    """Returns an author's JSON. `limited` must be last, where `hydration.visibility` reads it."""
    defaults = {
        name: policy for name in POLICY_CHOICES if (policy := getattr(user, name)) != EVERYONE
    }
    flags = {name: True for name in ("hides_from_search", "limited") if getattr(user, name)}
    return serialize_shape(AUTHOR, user) | defaults | flags


def serialize_user(user: User, *, relation: Relation | None = None) -> Json:
    data = serialize_shape(USER, user)
    if user.url:
        data["url"] = user.url
    if user.left_at:
        data["left"] = True
    if user.moved_to_id:
        data["moved_to_id"] = str(user.moved_to_id)
    if user.renamed_at:
        data["renamed_at"] = format_time(user.renamed_at)
    if relation is None:
        return data
    facts = serialize_shape(RELATION, relation)
    if "@" in user.username:
        facts["domain_blocking"] = relation.domain_blocking
    return data | serialize_shape(FOLLOWS, relation) | {"relation": facts}


# Tweets

_SPAN = (
    Field("start", COUNT, 0, "in code points"),
    Field("end", COUNT, 6),
)
MENTION = (Field("user_id", ID, AUTHOR_EXAMPLE["id"]), Field("username", TEXT, "alice"), *_SPAN)
HASHTAG = (Field("tag", TEXT, "snow", "without its sign"), *_SPAN)
URL = (Field("url", TEXT, "https://example.com"), *_SPAN)


class MentionSerializer(ShapeSerializer):
    shape = MENTION


class HashtagSerializer(ShapeSerializer):
    shape = HASHTAG


class UrlSerializer(ShapeSerializer):
    shape = URL


ENTITIES = (
    Field("mentions", list_of(MENTION, MentionSerializer), []),
    Field("hashtags", list_of(HASHTAG, HashtagSerializer), []),
    Field("urls", list_of(URL, UrlSerializer), []),
)


class EntitiesSerializer(ShapeSerializer):
    shape = ENTITIES


ENTITIES_KIND = Kind(partial(serialize_shape, ENTITIES), EntitiesSerializer)


class FocalPointSerializer(ShapeSerializer):
    shape = (
        Field("x", NUMBER, help_text="from -1 (left) to 1 (right)"),
        Field("y", NUMBER, help_text="from -1 (bottom) to 1 (top)"),
    )


class AttachmentSerializer(ShapeSerializer):  # describes `Attachment.serialize`
    shape = (
        Field("id", ID),
        Field("kind", TEXT, help_text="image, video, or gif: a video without sound that loops"),
        Field("url", TEXT, help_text=_PATH_HELP),
        Field("preview_url", TEXT, help_text="a small image"),
        Field("width", COUNT),
        Field("height", COUNT),
        Field("blurhash", TEXT_OR_EMPTY),
        Field("alt", TEXT_OR_EMPTY, help_text="the author's description"),
        Field("focus", Kind(None, FocalPointSerializer), help_text="stays visible in a crop"),
        Field("duration", NUMBER, help_text="in seconds; null for an image", is_nullable=True),
    )


ATTACHMENTS = Kind(
    lambda attachments: [attachment.serialize() for attachment in attachments],
    partial(AttachmentSerializer, many=True),
)


LINK_PREVIEW = (
    Field("url", TEXT, help_text="the link in the content, or where it redirects to another host"),
    Field("host", TEXT, help_text="of `url`"),
    Field("title", TEXT),
    Field("description", TEXT_OR_EMPTY),
    Field("image_url", _IMAGE_URL, help_text=_PATH_HELP, is_nullable=True),
    Field("width", COUNT, help_text="of the image, or 0"),
    Field("height", COUNT),
    Field("blurhash", TEXT_OR_EMPTY),
)


class LinkPreviewSerializer(ShapeSerializer):
    shape = LINK_PREVIEW


class PollOptionSerializer(ShapeSerializer):
    shape = (
        Field("text", TEXT),
        Field("num_votes", COUNT, help_text="null while you may not see results", is_nullable=True),
    )


class PollSerializer(ShapeSerializer):  # describes `hydration.polls.serialize_poll`
    shape = (
        Field("options", Kind(None, partial(PollOptionSerializer, many=True))),
        Field("num_voters", COUNT),
        Field("expires_at", TIME),
        Field("endless", FLAG, help_text="only in a remote poll without an end", is_optional=True),
        Field("ended", FLAG),
        Field("multiple", FLAG, help_text="a voter may choose several options"),
        Field("hide_totals", FLAG, help_text="nobody sees results before the end"),
        Field("shows_voters", FLAG, help_text="readers see who chose what, and votes can change"),
        Field("round", COUNT, help_text="how often an edit has reset the votes"),
    )
    choices = serializers.ListField(child=serializers.IntegerField(), help_text="your vote")


_FOREIGN_PARENT_HELP = (
    "only in a reply to a tweet that is not on this site: its {}, or empty if unknown"
)
# The fields that are the same for every viewer, and do not depend on the author's account.
FACTS = (
    Field("id", ID, "923456789012345678"),
    Field("user_id", ID, AUTHOR_EXAMPLE["id"]),
    Field("content", TEXT_OR_EMPTY, "The first snow of the year."),
    Field("parent_id", ID, None, is_nullable=True),
    Field("parent_deleted", FLAG, False),
    Field("num_likes", COUNT, 2),
    Field("num_replies", COUNT, 1),
    Field("num_reposts", COUNT, 0),
    Field("created_at", TIME, "2026-11-23T07:30:00.000Z"),
    Field("visibility", Kind(None, partial(serializers.ChoiceField, get_args(Visibility))), PUBLIC),
    Field("entities", ENTITIES_KIND, example(ENTITIES)),
    Field("parent_user_id", ID, None, "the parent's author", is_nullable=True),
    Field("parent_url", TEXT_OR_EMPTY, None, _FOREIGN_PARENT_HELP.format("URL"), is_nullable=True),
    Field(
        "parent_name", TEXT_OR_EMPTY, None, _FOREIGN_PARENT_HELP.format("author"), is_nullable=True
    ),
    Field("quote_of", ID, None, "the quoted tweet", is_nullable=True),
    Field("num_quotes", COUNT, 0),
    Field("quote_detached", FLAG, False, "the quoted author has taken their tweet out"),
    Field("reply_policy", TEXT, EVERYONE, "counts only in a thread's first tweet"),
    Field("quote_policy", TEXT, EVERYONE),
    Field("imported", FLAG, False, "from an archive, or an old post from another server"),
    Field("edited_at", TIME, None, is_nullable=True),
    Field("content_warning", TEXT_OR_EMPTY, ""),
    Field("sensitive", FLAG, False),
    Field("language", TEXT_OR_EMPTY, "en", "an ISO 639 code, or empty"),
    Field("media", ATTACHMENTS, []),
    Field(
        "link_preview",
        Kind(
            lambda preview: serialize_shape(LINK_PREVIEW, as_card(preview)), LinkPreviewSerializer
        ),
        None,
        "of the first link; it comes a moment after the post",
        is_nullable=True,
    ),
)
_REMOTE_HELP = "only in a post from another server: its {} there"
ORIGIN = (
    Field("url", TEXT, help_text=_REMOTE_HELP.format("page"), is_optional=True),
    Field("uri", TEXT, help_text=_REMOTE_HELP.format("id"), is_optional=True),
)
# The facts that an author sets and can edit, by name.
ATTRIBUTE_FIELDS = {fact.name: fact for fact in FACTS if fact.name in ATTRIBUTES}
MARKS = tuple(
    Field(name, FLAG, False, help_text=_SIGNED_IN_HELP, is_optional=True)
    for name in ("liked", "reposted", "bookmarked", "pinned", "muted")
)
_AUTHOR = Kind(serialize_author, AuthorSerializer)
QUOTED = (
    *FACTS,
    *ORIGIN,
    Field("poll", Kind(None, PollSerializer), None, is_nullable=True),
    Field(
        "author",
        _AUTHOR,
        AUTHOR_EXAMPLE,
        "may be null in your own tweets while accounts is down",
        is_nullable=True,
    ),
    *MARKS,
)


class QuotedSerializer(ShapeSerializer):
    shape = QUOTED


TWEET = (
    *QUOTED,
    Field(
        "quoted",
        Kind(None, QuotedSerializer),
        help_text="only in a quote: the quoted tweet; null if it is unavailable",
        is_nullable=True,
        is_optional=True,
    ),
    Field(
        "filtered",
        TEXTS,
        help_text="your muted words that the tweet has, if any: fold it behind them",
        is_optional=True,
    ),
    Field("entry_id", ID, help_text="only in a repost: its own id", is_optional=True),
    Field("reposted_by", _AUTHOR, is_nullable=True, is_optional=True),
    Field("private_repost", FLAG, help_text="only in a repost for followers", is_optional=True),
    Field("recipient_ids", TEXTS, help_text=_MESSAGE_HELP, is_optional=True),
    Field(
        "recipients",
        list_of(AUTHOR, AuthorSerializer),
        help_text=f"{_MESSAGE_HELP}: its recipients, without suspended and deleted ones",
        is_optional=True,
    ),
    Field(
        "conversation_id",
        ID,
        help_text=f"{_MESSAGE_HELP}; null if it has no recipients",
        is_nullable=True,
        is_optional=True,
    ),
)

TWEET_EXAMPLE = example(TWEET)


class TweetSerializer(ShapeSerializer):
    shape: ClassVar[tuple[Field, ...]] = TWEET


def serialize_facts(tweet: Tweet) -> Json:
    facts = serialize_shape((*FACTS, *ORIGIN) if tweet.url else FACTS, tweet)
    if tweet.media and tweet.visibility in UNRESTRICTED:
        facts["media"] = [attachment.serialize(is_public=True) for attachment in tweet.media]
    return facts


def serialize_recipients(message: Tweet) -> Json:
    """Returns the fields that only a direct message has."""
    chat_id = message.chat_id
    return {
        "recipient_ids": list(map(str, message.recipient_ids)),
        "conversation_id": None if chat_id is None else str(chat_id),
    }
