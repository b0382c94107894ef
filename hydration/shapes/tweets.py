"""The shapes of a tweet, and of its entities, attachments, link preview and poll."""

from functools import partial
from typing import ClassVar, get_args

from rest_framework import serializers

from grpc_services.attributes import ATTRIBUTES
from grpc_services.clients.groups import Group
from grpc_services.clients.tweets import PUBLIC, StoredVisibility, Tweet
from grpc_services.domain.audiences import UNRESTRICTED
from grpc_services.domain.constants import EVERYONE, GroupRole
from grpc_services.domain.link_previews import as_card
from hydration.fields import (
    COUNT,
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
    one_of,
    serialize_shape,
)
from hydration.shapes import Json
from hydration.shapes.users import (
    AUTHOR,
    AUTHOR_EXAMPLE,
    EMOJIS,
    IMAGE_URL,
    PATH_HELP,
    SIGNED_IN_HELP,
    AuthorSerializer,
    serialize_author,
)

_MESSAGE_HELP = "only with the visibility `mentioned`"
_GROUP_HELP = "only with the visibility `group`"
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


_KIND_HELP = "image, video, gif (a video without sound that loops), audio, or file (a document)"


class AttachmentSerializer(ShapeSerializer):  # describes `Attachment.serialize`
    shape = (
        Field("id", ID),
        Field("kind", TEXT, help_text=_KIND_HELP),
        Field("url", TEXT, help_text=f"{PATH_HELP}; for a document, a page that needs a log-in"),
        Field("preview_url", TEXT, help_text="a small image; an icon for a document or sound"),
        Field("width", COUNT),
        Field("height", COUNT),
        Field("blurhash", TEXT_OR_EMPTY),
        Field("alt", TEXT_OR_EMPTY, help_text="the author's description"),
        Field("focus", Kind(None, FocalPointSerializer), help_text="stays visible in a crop"),
        Field("duration", NUMBER, help_text="in seconds, of a video or sound", is_nullable=True),
        Field("name", TEXT_OR_EMPTY, help_text="of a document or sound, with its extension"),
        Field("size", COUNT, help_text="in bytes, of a document", is_nullable=True),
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
    Field("image_url", IMAGE_URL, help_text=PATH_HELP, is_nullable=True),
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


GROUP_SUMMARY = (
    Field("id", ID, "956789012345678901"),
    Field("slug", TEXT, "juniors", "names it in URLs, searches and apps, and never changes"),
    Field("name", TEXT, "Juniors"),
    Field("is_closed", FLAG, True, "only its members read it; otherwise every account does"),
    Field("role", one_of(*get_args(GroupRole)), "member", "yours, if any", is_nullable=True),
)


class GroupSummarySerializer(ShapeSerializer):
    shape = GROUP_SUMMARY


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
    Field("visibility", one_of(*get_args(StoredVisibility)), PUBLIC),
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
    Field(name, FLAG, False, help_text=SIGNED_IN_HELP, is_optional=True)
    for name in ("liked", "reposted", "bookmarked", "pinned", "muted")
)
_AUTHOR = Kind(serialize_author, AuthorSerializer)
QUOTED = (
    *FACTS,
    *ORIGIN,
    EMOJIS,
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
    Field("group_id", ID, help_text=_GROUP_HELP, is_optional=True),
    Field("pinned_in_group", FLAG, help_text=_GROUP_HELP, is_optional=True),
    Field(
        "group",
        Kind(None, GroupSummarySerializer),
        help_text=f"{_GROUP_HELP}; may be null after a write while accounts is down",
        is_nullable=True,
        is_optional=True,
    ),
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
    if tweet.emojis:
        facts |= serialize_shape([EMOJIS], tweet)
    if tweet.media and tweet.visibility in UNRESTRICTED:
        facts["media"] = [attachment.serialize(is_public=True) for attachment in tweet.media]
    return facts


def serialize_group_facts(tweet: Tweet) -> Json:
    """Returns the fields of a group post that are the same for every viewer."""
    return {"group_id": str(tweet.group_id), "pinned_in_group": bool(tweet.pinned_in_group_at)}


def serialize_group(group: Group | None) -> Json | None:
    return None if group is None else serialize_shape(GROUP_SUMMARY, group)


def serialize_recipients(message: Tweet) -> Json:
    """Returns the fields that only a direct message has."""
    chat_id = message.chat_id
    return {
        "recipient_ids": list(map(str, message.recipient_ids)),
        "conversation_id": None if chat_id is None else str(chat_id),
    }
