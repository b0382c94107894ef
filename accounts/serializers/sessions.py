"""The requests and responses about registration, log-in, passwords and e-mail addresses."""

from typing import Any

from django.conf import settings
from django.core.validators import EmailValidator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from rest_framework import serializers

from accounts.models import MAX_REASON_LENGTH, EmailNotice, EmailState, Intervention, Method
from accounts.passwords import normalize_password
from accounts.usernames import MAX_LENGTH, PLACEHOLDER_DOMAIN, is_reserved, is_username
from common.email_domains import with_ascii_domain
from common.http.serializers import (
    OwnPasswordField,
    StrictSerializer,
    TextField,
)
from common.ids import MAX_USERNAME_DIGITS
from common.limits.passwords import MAX_LENGTH as MAX_PASSWORD_LENGTH
from common.limits.passwords import MAX_UNNORMALIZED_LENGTH
from common.limits.passwords import MIN_LENGTH as MIN_PASSWORD_LENGTH
from hydration.shapes.users import UserSerializer

MAX_CODE_LENGTH = 100
MAX_CREDENTIAL_LENGTH = 30_000

_is_email = EmailValidator(gettext_lazy("is not an e-mail address"))


class EmailField(TextField):
    """An e-mail address. It must be ASCII, since databases lowercase other letters differently.

    An international domain is converted to its ASCII form first.
    """

    def to_internal_value(self, data: Any) -> str:
        text = with_ascii_domain(super().to_internal_value(data))
        if not text.isascii() or text.lower().endswith(PLACEHOLDER_DOMAIN):
            raise serializers.ValidationError(_("is not an e-mail address"), code="invalid")
        _is_email(text)
        return text


class UsernameField(TextField):
    def to_internal_value(self, data: Any) -> str:
        text = super().to_internal_value(data)
        if is_reserved(text):
            raise serializers.ValidationError(_("is reserved"), code="invalid")
        if not is_username(text):
            raise serializers.ValidationError(
                _(
                    "must have 1 to %(limit)s letters a-z, digits, '_', '-' or '.', "
                    "begin and end with a letter, digit or '_', "
                    "and have at most %(digits)s characters if all are digits"
                )
                % {"limit": MAX_LENGTH, "digits": MAX_USERNAME_DIGITS},
                code="invalid",
            )
        return text


class PasswordField(TextField):
    """An existing password. White space is part of a password, so it is not trimmed.

    The length limit is looser than for new passwords, because earlier versions checked the length
    before Unicode normalization, and their passwords must still work.
    """

    def __init__(self, *, max_length: int = MAX_UNNORMALIZED_LENGTH, **kwargs: Any) -> None:
        super().__init__(trim_whitespace=False, max_length=max_length, write_only=True, **kwargs)


class NewPasswordField(PasswordField):
    def __init__(self) -> None:
        super().__init__(min_length=MIN_PASSWORD_LENGTH, max_length=MAX_PASSWORD_LENGTH)

    def run_validators(self, value: str) -> None:
        """Checks the length after Unicode normalization, because that form is hashed."""
        super().run_validators(normalize_password(value))


def _code_field() -> TextField:
    help_text = "a code of the authenticator app, or a recovery code; needed with two-step log-in"
    return TextField(
        max_length=MAX_CODE_LENGTH, required=False, allow_blank=True, help_text=help_text
    )


class ProofBody(StrictSerializer):
    code = _code_field()
    passkey = TextField(
        max_length=MAX_CREDENTIAL_LENGTH,
        required=False,
        allow_blank=True,
        help_text="a passkey's signature instead of `code`; only the site's pages can get one",
    )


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


class CredentialsBody(StrictSerializer):
    email = TextField(max_length=254, help_text="the account's e-mail address, or its username")
    password = PasswordField()


class LoginBody(CredentialsBody):
    code = _code_field()


class PendingLoginBody(StrictSerializer):
    secret = TextField(max_length=100)


class SecondStepBody(PendingLoginBody, ProofBody):
    pass


class ConfirmSessionBody(ProofBody):
    needs_one_of = ("password", "passkey", "code")

    password = PasswordField(
        required=False, help_text="needed without `passkey`, unless the account has none"
    )


class RefreshBody(StrictSerializer):
    refresh = TextField()


class PasswordBody(StrictSerializer):
    password = PasswordField()
    new_password = NewPasswordField()


class ForgotBody(StrictSerializer):
    email = EmailField(max_length=254)


class ResetBody(ProofBody):
    link = TextField(help_text="the value of `link` in the mailed address")
    new_password = NewPasswordField()


class EmailBody(StrictSerializer):
    email = EmailField(max_length=254)
    password = OwnPasswordField()


class LinkBody(StrictSerializer):
    link = TextField(help_text="the value of `link` in the mailed address")


class ReclaimBody(LinkBody):
    new_password = NewPasswordField()


class UsernameBody(StrictSerializer):
    username = UsernameField(max_length=MAX_LENGTH)
    password = OwnPasswordField()


class DeleteAccountBody(StrictSerializer):
    password = OwnPasswordField()


class SuspensionAnswer(serializers.Serializer[Any]):
    token = serializers.CharField(help_text="for `/suspension/actions`; valid for an hour")


class TokensAnswer(serializers.Serializer[Any]):
    token = serializers.CharField(help_text="a bearer token, valid for 15 minutes")
    refresh = serializers.CharField(
        help_text=f"gets a new pair of tokens; valid for {settings.SESSION_DAYS} days"
    )


class PasswordLinkSerializer(serializers.Serializer[Any]):
    maker = serializers.CharField(help_text="the administrator's username at that time")
    made_at = serializers.DateTimeField()


class InterventionSerializer(PasswordLinkSerializer):
    kind = serializers.CharField(help_text=f"one of {', '.join(Intervention.values)}")


class SessionAnswer(TokensAnswer):
    user = UserSerializer()
    password_links = PasswordLinkSerializer(
        many=True, required=False, help_text="only after an administrator has made such a link"
    )
    interventions = InterventionSerializer(
        many=True, required=False, help_text="only after staff have changed the account's access"
    )


class ListedSessionSerializer(serializers.Serializer[Any]):
    id = serializers.CharField()
    device = serializers.CharField(allow_null=True, help_text="as the client described itself")
    method = serializers.CharField(help_text=f"how it began: {', '.join(Method.values)}")
    started_at = serializers.DateTimeField()
    used_at = serializers.DateTimeField(help_text="when its tokens were last refreshed")
    current = serializers.BooleanField(help_text="whether it made this request")


class SessionsAnswer(serializers.Serializer[Any]):
    sessions = ListedSessionSerializer(many=True)
    next = serializers.CharField(
        allow_null=True, help_text="the cursor of the next page; null on the last page"
    )


class ApplicationAnswer(serializers.Serializer[Any]):
    awaits_approval = serializers.BooleanField()


class EmailAnswer(serializers.Serializer[Any]):
    email = serializers.CharField(allow_null=True, help_text="null if its owner released it")
    email_state = serializers.ChoiceField(
        EmailState.values, help_text="the site trusts `confirmed` and `assumed` addresses"
    )
    new_email = serializers.CharField(allow_null=True, help_text="waits for its confirmation")
    notice = serializers.ChoiceField(
        EmailNotice.values,
        required=False,
        help_text="no confirmation link was sent, or an administrator has corrected the address",
    )
