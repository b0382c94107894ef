"""The requests and responses about second factors."""

from typing import Any

from rest_framework import serializers

from accounts.models import MAX_PASSKEY_NAME_LENGTH
from accounts.serializers.sessions import MAX_CODE_LENGTH, MAX_CREDENTIAL_LENGTH, SessionAnswer
from common.http.serializers import LineField, StrictSerializer, TextField


class FirstCodeBody(StrictSerializer):
    code = TextField(max_length=MAX_CODE_LENGTH, help_text="the code that the app displays now")


class PasskeyBody(StrictSerializer):
    passkey = TextField(max_length=MAX_CREDENTIAL_LENGTH)


class PasskeyNameBody(StrictSerializer):
    name = LineField(max_length=MAX_PASSKEY_NAME_LENGTH, required=False, allow_blank=True)


class NewPasskeyBody(PasskeyBody, PasskeyNameBody):
    pass


class PasskeySerializer(serializers.Serializer[Any]):
    id = serializers.CharField()
    name = serializers.CharField()
    host = serializers.CharField(help_text="the only host at which it works")
    created_at = serializers.DateTimeField()
    used_at = serializers.DateTimeField(allow_null=True)


class FactorsAnswer(serializers.Serializer[Any]):
    two_factor = serializers.BooleanField(help_text="whether every log-in needs a second factor")
    authenticator = serializers.BooleanField(help_text="whether an authenticator app is set up")
    passkeys = PasskeySerializer(many=True)
    num_recovery_codes = serializers.IntegerField(help_text="the number of unused codes")
    admin_needs_factor = serializers.BooleanField(
        help_text="true for a moderator who cannot open the admin without a factor"
    )
    confirmed = serializers.BooleanField(help_text="whether this session may change factors now")


class AuthenticatorKeyAnswer(serializers.Serializer[Any]):
    key = serializers.CharField(help_text="the secret key, in base 32")
    link = serializers.CharField(help_text="an `otpauth:` URI with the key, for a QR code")


class RecoveryCodesAnswer(serializers.Serializer[Any]):
    recovery_codes = serializers.ListField(
        child=serializers.CharField(), help_text="no later response contains them"
    )


class ActivationAnswer(RecoveryCodesAnswer):
    session = SessionAnswer(
        allow_null=True,
        help_text="replaces all sessions; if two-step log-in was already on, it is null and "
        "`recovery_codes` is empty",
    )
