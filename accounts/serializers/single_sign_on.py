"""The arguments of the pages' calls for single sign-on."""

from accounts.models import MAX_REASON_LENGTH
from accounts.serializers.sessions import (
    CredentialsBody,
    EmailField,
    LinkBody,
    PendingLoginBody,
    UsernameField,
)
from accounts.usernames import MAX_LENGTH
from common.http.serializers import FlagField, StrictSerializer, TextField

_MAX_PARAMETER_LENGTH = 8192


def _optional_text(max_length: int = _MAX_PARAMETER_LENGTH) -> TextField:
    return TextField(max_length=max_length, required=False, allow_blank=True)


class BeginSsoBody(StrictSerializer):
    is_fresh = FlagField()
    follows_logout = FlagField(required=False)
    next = _optional_text()
    follow = _optional_text()
    invitation = _optional_text(100)


class CallbackBody(StrictSerializer):
    secret = _optional_text(100)
    state = _optional_text()
    code = _optional_text()
    error = _optional_text()
    error_description = _optional_text()


class RegisterIdentityBody(PendingLoginBody):
    email = EmailField(max_length=254)
    username = UsernameField(max_length=MAX_LENGTH)
    reason = _optional_text(MAX_REASON_LENGTH)


class LinkIdentityBody(PendingLoginBody, CredentialsBody):
    pass


class LinkByMailBody(PendingLoginBody, LinkBody):
    pass
