"""The shapes of a profile, of a tweet's author, and of a viewer's relation to a user."""

from functools import partial

from rest_framework import serializers

from common import file_urls
from common.times import format_time
from grpc_services.clients import emojis
from grpc_services.clients.accounts import Relation, User
from grpc_services.domain.constants import EVERYONE, POLICY_CHOICES
from hydration.fields import (
    COUNT,
    DAY,
    FLAG,
    ID,
    TEXT,
    TEXT_OR_EMPTY,
    TIME,
    Field,
    Kind,
    ShapeSerializer,
    example,
    list_of,
    serialize_shape,
)
from hydration.shapes import Json

PATH_HELP = "a path on this site; it may change"
SIGNED_IN_HELP = "only for a logged-in viewer"
_DEFAULT_HELP = "the default for the author's new tweets, unless it is `everyone`"
IMAGE_URL = Kind(partial(file_urls.for_reader, is_public=True), serializers.CharField)

AUTHOR = (
    Field("id", ID, "912345678901234567"),
    Field("username", TEXT, "alice"),
    Field("display_name", TEXT, "Alice"),
    Field("locked", FLAG, False, "approves followers"),
    Field("avatar_url", IMAGE_URL, None, PATH_HELP, is_nullable=True),
)
PROFILE_FIELD = (Field("name", TEXT, "pronouns"), Field("value", TEXT_OR_EMPTY, "she"))


class ProfileFieldSerializer(ShapeSerializer):
    shape = PROFILE_FIELD


class EmojiSerializer(ShapeSerializer):
    shape = (
        Field("shortcode", TEXT, help_text="texts have it between two colons"),
        Field("url", TEXT, help_text="a path on this site; show the short code if it gives 404"),
    )


EMOJIS = Field(
    "emojis",
    Kind(emojis.serialize, partial(EmojiSerializer, many=True)),
    help_text="only if the texts have custom emoji of another server",
    is_optional=True,
)
USER = (
    *AUTHOR,
    Field("header_url", IMAGE_URL, None, PATH_HELP, is_nullable=True),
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
    Field("following", FLAG, help_text=SIGNED_IN_HELP, is_optional=True),
    Field("followed_by", FLAG, help_text=SIGNED_IN_HELP, is_optional=True),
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
    shape = (*AUTHOR, EMOJIS)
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
    shape = (*USER, EMOJIS, *FOLLOWS)
    relation = RelationSerializer(required=False, help_text=SIGNED_IN_HELP)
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
    data = serialize_shape(AUTHOR, user)
    if user.emojis and ":" in user.display_name:
        data["emojis"] = [
            emoji
            for emoji in emojis.serialize(user.emojis)
            if f":{emoji['shortcode']}:" in user.display_name
        ]
    return data | defaults | flags


def serialize_user(user: User, *, relation: Relation | None = None) -> Json:
    data = serialize_shape(USER, user)
    if user.url:
        data["url"] = user.url
    if user.emojis:
        data["emojis"] = emojis.serialize(user.emojis)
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
