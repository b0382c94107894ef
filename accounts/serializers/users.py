"""The requests and responses about profiles."""

from typing import Any, get_args

from rest_framework import serializers

from common.fediverse.handles import HANDLE_PATTERN
from common.http.lookups import CommaListField, IdsField
from common.http.pagination import PageQuery
from common.http.query_flags import QueryFlagField
from common.http.serializers import (
    FlagField,
    IdField,
    ListField,
    OptionField,
    StrictSerializer,
    TextField,
)
from grpc_services.clients.accounts import ProfileField
from grpc_services.clients.calls import MAX_IDS
from grpc_services.domain.constants import (
    MAX_BIO_LENGTH,
    MAX_DISPLAY_NAME_LENGTH,
    MAX_FIELD_NAME_LENGTH,
    MAX_FIELD_VALUE_LENGTH,
    MAX_PROFILE_FIELDS,
    USERNAME_PATTERN,
    MessagesFrom,
    QuotePolicy,
    ReplyPolicy,
)
from hydration.shapes.users import AuthorSerializer, UserSerializer


class ProfileFieldBody(StrictSerializer):
    name = TextField(max_length=MAX_FIELD_NAME_LENGTH)
    value = TextField(max_length=MAX_FIELD_VALUE_LENGTH, allow_blank=True)

    def to_internal_value(self, data: Any) -> ProfileField:
        return ProfileField(**super().to_internal_value(data))


class ProfileBody(StrictSerializer):
    display_name = TextField(
        max_length=MAX_DISPLAY_NAME_LENGTH,
        allow_blank=True,
        required=False,
        help_text="if empty, the username is shown",
    )
    bio = TextField(max_length=MAX_BIO_LENGTH, allow_blank=True, required=False)
    website = TextField(
        max_length=200, allow_blank=True, required=False, help_text="an http or https URL"
    )
    location = TextField(max_length=30, allow_blank=True, required=False)
    fields = ListField(  # type: ignore[assignment]
        child=ProfileFieldBody(),
        required=False,
        max_length=MAX_PROFILE_FIELDS,
        help_text="lines of the profile, such as pronouns",
    )
    locked = FlagField(
        required=False,
        help_text="approve followers. Unlocking accepts the open requests within seconds.",
    )
    hides_follows = FlagField(
        required=False, help_text="others see neither your followers nor whom you follow"
    )
    hides_from_search = FlagField(
        required=False, help_text="only you find your tweets by search; hashtags still list them"
    )
    bot = FlagField(required=False, help_text="a program writes the tweets")
    federates = FlagField(
        required=False,
        help_text="share your profile and later tweets with other servers, if the site federates",
    )
    messages_from = OptionField(
        get_args(MessagesFrom),
        required=False,
        help_text="the users who may start a chat with you: everyone, or those whom you follow",
    )
    reply_policy = OptionField(
        get_args(ReplyPolicy), required=False, help_text="the default for your new threads"
    )
    quote_policy = OptionField(
        get_args(QuotePolicy), required=False, help_text="the default for your new tweets"
    )
    avatar_id = IdField(
        required=False,
        allow_blank=True,
        help_text="an upload with the purpose avatar; empty removes the picture",
    )
    header_id = IdField(
        required=False,
        allow_blank=True,
        help_text="an upload with the purpose header; empty removes the picture",
    )


class SuspendedQuery(serializers.Serializer[Any]):
    with_suspended = QueryFlagField(
        default=False,
        help_text="`true` includes suspended accounts, with empty profiles; it needs a token",
    )


class OwnPeopleQuery(SuspendedQuery, PageQuery):
    pass


class UserAnswer(serializers.Serializer[Any]):
    user = UserSerializer()


class UsersAnswer(serializers.Serializer[Any]):
    users = UserSerializer(many=True)
    next = serializers.CharField(
        allow_null=True, help_text="the cursor of the next page; null on the last page"
    )


class UserLookupQuery(serializers.Serializer[Any]):
    ids = IdsField(required=False, help_text="up to 100, separated by commas")
    usernames = CommaListField(
        USERNAME_PATTERN,
        "usernames",
        required=False,
        help_text="up to 100 in any case, between commas",
    )
    handles = CommaListField(
        HANDLE_PATTERN,
        "handles",
        required=False,
        help_text="up to 100 known people on other servers, as `name@host`, between commas",
    )


class UserLookupAnswer(serializers.Serializer[Any]):
    users = AuthorSerializer(many=True)

    former_usernames = serializers.DictField(
        child=serializers.CharField(),
        required=False,
        help_text="the user id for each requested name, in lower case, that is a former one",
    )


class ProfilesQuery(serializers.Serializer[Any]):
    ids = ListField(child=IdField(), max_length=MAX_IDS)
