"""The fields of requests, which are validated, and of responses, for the OpenAPI schema."""

from typing import Any, get_args

from django.core.validators import EmailValidator
from rest_framework import serializers

from accounts.models import MAX_REASON_LENGTH, EmailState
from accounts.passwords import MAX_LENGTH as MAX_PASSWORD_LENGTH
from accounts.passwords import MAX_UNNORMALIZED_LENGTH, normalize_password
from accounts.passwords import MIN_LENGTH as MIN_PASSWORD_LENGTH
from accounts.profiles import MAX_FIELD_NAME_LENGTH, MAX_FIELD_VALUE_LENGTH, MAX_PROFILE_FIELDS
from accounts.usernames import MAX_LENGTH, PLACEHOLDER_DOMAIN, is_reserved, is_username
from common.http.lookups import CommaListField, IdsField
from common.http.pagination import LimitField, PageQuery
from common.http.serializers import (
    CountField,
    FlagField,
    IdField,
    ListField,
    OptionField,
    StrictSerializer,
    TextField,
)
from common.ids import MAX_USERNAME_DIGITS
from grpc_services.clients.accounts import ProfileField
from grpc_services.constants import USERNAME_PATTERN, MessagesFrom
from hydration.shapes import (
    ID,
    TIME,
    USER_EXAMPLE,
    AuthorSerializer,
    Field,
    ShapeSerializer,
    UserSerializer,
)

MAX_MUTE_SECONDS = 10 * 365 * 24 * 3600

FOLLOW = (
    Field("id", ID, "907313290001137664"),
    Field("follower_id", ID, "907313235001589760"),
    Field("following_id", ID, USER_EXAMPLE["id"]),
    Field("created_at", TIME, "2026-11-20T09:30:14.000Z"),
)

_is_email = EmailValidator("is not an e-mail address")


class EmailField(TextField):
    """Accepts ASCII only: databases disagree on the lower case of other letters."""

    def to_internal_value(self, data: Any) -> str:
        text = super().to_internal_value(data)
        if not text.isascii() or text.lower().endswith(PLACEHOLDER_DOMAIN):
            raise serializers.ValidationError("is not an e-mail address", code="invalid")
        _is_email(text)
        return text


class UsernameField(TextField):
    def to_internal_value(self, data: Any) -> str:
        text = super().to_internal_value(data)
        if is_reserved(text):
            raise serializers.ValidationError("is reserved", code="invalid")
        if not is_username(text):
            raise serializers.ValidationError(
                f"must have 1 to {MAX_LENGTH} letters a-z, digits, '_', '-' or '.', begin and end "
                f"with a letter, digit or '_', and have at most {MAX_USERNAME_DIGITS} characters "
                "if all are digits",
                code="invalid",
            )
        return text


class PasswordField(TextField):
    """Does not trim: white space is part of a password.

    Accepts every password that an account may have: earlier versions measured it as typed.
    """

    def __init__(self, *, max_length: int = MAX_UNNORMALIZED_LENGTH, **kwargs: Any) -> None:
        super().__init__(trim_whitespace=False, max_length=max_length, write_only=True, **kwargs)


class NewPasswordField(PasswordField):
    def __init__(self) -> None:
        super().__init__(min_length=MIN_PASSWORD_LENGTH, max_length=MAX_PASSWORD_LENGTH)

    def run_validators(self, value: str) -> None:
        """Measures the composed form, which is hashed."""
        super().run_validators(normalize_password(value))


class RegisterBody(StrictSerializer):
    email = EmailField(max_length=254)
    username = UsernameField(max_length=MAX_LENGTH)
    password = NewPasswordField()
    reason = TextField(
        max_length=MAX_REASON_LENGTH,
        required=False,
        allow_blank=True,
        help_text="why you want to join; needed where registration is by approval",
    )
    invitation = TextField(
        max_length=100,
        required=False,
        allow_blank=True,
        help_text="the value of `invitation` in an invitation's link",
    )


class LoginBody(StrictSerializer):
    email = TextField(max_length=254, help_text="the account's e-mail address, or its username")
    password = PasswordField()


class RefreshBody(StrictSerializer):
    refresh = TextField()


class PasswordBody(StrictSerializer):
    password = PasswordField()
    new_password = NewPasswordField()


class ForgotBody(StrictSerializer):
    email = EmailField(max_length=254)


class ResetBody(StrictSerializer):
    link = TextField(help_text="the value of `link` in the mailed address")
    new_password = NewPasswordField()


class EmailBody(StrictSerializer):
    email = EmailField(max_length=254)
    password = PasswordField()


class LinkBody(StrictSerializer):
    link = TextField(help_text="the value of `link` in the mailed address")


class DeleteAccountBody(StrictSerializer):
    password = PasswordField()


class ProfileFieldBody(StrictSerializer):
    name = TextField(max_length=MAX_FIELD_NAME_LENGTH)
    value = TextField(max_length=MAX_FIELD_VALUE_LENGTH, allow_blank=True)

    def to_internal_value(self, data: Any) -> ProfileField:
        return ProfileField(**super().to_internal_value(data))


class ProfileBody(StrictSerializer):
    display_name = TextField(
        max_length=50,
        allow_blank=True,
        required=False,
        help_text="if empty, the username is shown",
    )
    bio = TextField(max_length=160, allow_blank=True, required=False)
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
    bot = FlagField(required=False, help_text="a program writes the tweets")
    messages_from = OptionField(
        get_args(MessagesFrom),
        required=False,
        help_text="the users who may start a chat with you: everyone, or those whom you follow",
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


class FollowBody(StrictSerializer):
    following_id = TextField()


class MuteBody(StrictSerializer):
    duration = CountField(
        min_value=1,
        max_value=MAX_MUTE_SECONDS,
        required=False,
        help_text="in seconds; without it, the mute lasts for ever",
        error_messages={
            "min_value": "must be 1 second or more; leave it out to mute for ever",
            "max_value": "must be ten years or less, in seconds; leave it out to mute for ever",
        },
    )
    notifications = FlagField(
        required=False, help_text="also hides the user's notifications; true by default"
    )


class NoteBody(StrictSerializer):
    note = TextField(max_length=2000, allow_blank=True, help_text="empty removes the note")


class SuspendedQuery(serializers.Serializer[Any]):
    with_suspended = OptionField(
        ["true", "false"],
        default="false",
        help_text="`true` includes suspended accounts, with empty profiles; it needs a token",
    )


class OwnPeopleQuery(SuspendedQuery, PageQuery):
    pass


class UserAnswer(serializers.Serializer[Any]):
    user = UserSerializer()


class SuspensionAnswer(serializers.Serializer[Any]):
    token = serializers.CharField(help_text="for `/suspension/actions`; valid for an hour")


class TokensAnswer(serializers.Serializer[Any]):
    token = serializers.CharField(help_text="a bearer token, valid for 15 minutes")
    refresh = serializers.CharField(help_text="gets a new pair of tokens; valid for 14 days")


class SessionAnswer(TokensAnswer):
    user = UserSerializer()


class ApplicationAnswer(serializers.Serializer[Any]):
    awaits_approval = serializers.BooleanField()


class EmailAnswer(serializers.Serializer[Any]):
    email = serializers.CharField(allow_null=True, help_text="null if its owner released it")
    email_state = serializers.ChoiceField(
        EmailState.values, help_text="the site trusts `confirmed` and `assumed` addresses"
    )
    new_email = serializers.CharField(allow_null=True, help_text="waits for its confirmation")


class SiteQuery(serializers.Serializer[Any]):
    invitation = TextField(max_length=100, required=False, allow_blank=True)


class WaitingAnswer(serializers.Serializer[Any]):
    reports = serializers.IntegerField(help_text="the accounts with an open report")
    appeals = serializers.IntegerField()
    applications = serializers.IntegerField()


class SiteAnswer(serializers.Serializer[Any]):
    registration = serializers.ChoiceField(["open", "approval", "closed"])
    sends_email = serializers.BooleanField()
    pages = serializers.DictField(
        child=serializers.CharField(),
        help_text="the plain texts `rules`, `privacy` and `contact`, as far as they are written",
    )
    is_demo = serializers.BooleanField(help_text="whether the front page offers alice's log-in")
    is_invited = serializers.BooleanField(
        required=False, help_text="only with `invitation`: whether that admits somebody now"
    )


class UsersAnswer(serializers.Serializer[Any]):
    users = UserSerializer(many=True)
    next = serializers.CharField(
        allow_null=True, help_text="the cursor of the next page; null on the last page"
    )


class SuggestionsQuery(serializers.Serializer[Any]):
    limit = LimitField()


class PeopleQuery(serializers.Serializer[Any]):
    q = TextField(max_length=50, help_text="beginnings of words of a username or display name")
    limit = LimitField()
    following = OptionField(
        ["true", "false"], default="false", help_text="`true` finds only users whom you follow"
    )


class FoundUsersAnswer(serializers.Serializer[Any]):
    users = UserSerializer(many=True)


class UserLookupQuery(serializers.Serializer[Any]):
    ids = IdsField(required=False, help_text="up to 100, separated by commas")
    usernames = CommaListField(
        USERNAME_PATTERN,
        "usernames",
        required=False,
        help_text="up to 100 in any case, between commas",
    )


class UserLookupAnswer(serializers.Serializer[Any]):
    users = AuthorSerializer(many=True)


class SuggestionSerializer(serializers.Serializer[Any]):
    user = UserSerializer()
    friends = AuthorSerializer(
        many=True, help_text="up to three whom you follow and who follow the user"
    )
    num_friends = serializers.IntegerField(help_text="of those whom you followed last")


class SuggestionsAnswer(serializers.Serializer[Any]):
    suggestions = SuggestionSerializer(many=True)


class TagSerializer(serializers.Serializer[Any]):
    tag = serializers.CharField(help_text="without its sign, case and accents")
    following = serializers.BooleanField()


class FollowedTagSerializer(TagSerializer):
    name = serializers.CharField(help_text="as you wrote it")


class TagsAnswer(serializers.Serializer[Any]):
    tags = FollowedTagSerializer(many=True)


class FollowSerializer(ShapeSerializer):
    shape = FOLLOW


class FollowAnswer(serializers.Serializer[Any]):
    message = serializers.CharField()
    follow = FollowSerializer(allow_null=True, help_text="null if a locked account must accept it")


class FollowOfSerializer(FollowSerializer):
    user = UserSerializer(help_text="the follower or the followed user, whichever is not you")


class FollowsAnswer(serializers.Serializer[Any]):
    result = FollowOfSerializer(many=True)
    next = serializers.CharField(
        allow_null=True, help_text="the cursor of the next page; null on the last page"
    )


class HelloAnswer(serializers.Serializer[Any]):
    message = serializers.CharField()
