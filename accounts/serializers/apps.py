"""The requests and responses about third-party apps."""

from typing import Any

from rest_framework import serializers

from accounts.models.apps import MAX_APP_NAME_LENGTH
from accounts.profiles import is_website
from accounts.serializers.sessions import RegisterBody
from common.http.serializers import (
    FlagField,
    LineField,
    ListField,
    OwnPasswordField,
    StrictSerializer,
    TextField,
)
from common.idempotency import MAX_KEY_LENGTH
from common.tokens.scopes import is_scope
from hydration.fields import ID, TEXT, TEXTS, TIME, Field, ShapeSerializer

ALLOWED_APP = (
    Field("id", ID, "956789012345678901"),
    Field("name", TEXT, "Tusky", "chosen by the app itself, and not checked"),
    Field("website", TEXT, "https://tusky.app", is_nullable=True),
    Field("scopes", TEXTS, ["read", "write"]),
    Field("allowed_at", TIME, "2026-11-23T07:30:00.000Z"),
    Field("used_at", TIME, "2026-11-24T09:00:00.000Z", "exact to about an hour"),
)


class AllowedAppSerializer(ShapeSerializer):
    shape = ALLOWED_APP


class AllowedAppsAnswer(serializers.Serializer[Any]):
    apps = AllowedAppSerializer(many=True)


class AppBody(StrictSerializer):
    client_name = LineField(max_length=MAX_APP_NAME_LENGTH)
    website = TextField(max_length=2000, required=False)
    redirect_uris = ListField(child=TextField(max_length=2000), allow_empty=False, max_length=20)
    scopes = TextField(max_length=2000, required=False)

    def validate_website(self, text: str) -> str:
        if not is_website(text):
            # Only programs get this error.
            raise serializers.ValidationError("must be an http or https URL")
        return text


class BotTokenBody(StrictSerializer):
    name = LineField(max_length=MAX_APP_NAME_LENGTH)
    scopes = ListField(child=TextField(max_length=30), allow_empty=False, max_length=40)
    key = TextField(max_length=MAX_KEY_LENGTH)
    password = OwnPasswordField()

    def validate_scopes(self, names: list[str]) -> list[str]:
        if not all(map(is_scope, names)):
            # Only programs get this error.
            raise serializers.ValidationError("must be scopes, such as read")
        return list(dict.fromkeys(names))


class OAuthBody(StrictSerializer):
    """The parameters of a request, which Authlib validates."""

    parameters = serializers.DictField(
        child=TextField(max_length=4000, trim_whitespace=False, allow_blank=True)
    )


class DecisionBody(OAuthBody):
    allow = FlagField()


class TokenRequestBody(OAuthBody):
    authorization = TextField(allow_blank=True)


class AppTokenBody(StrictSerializer):
    token = TextField()


class RegisterByAppBody(RegisterBody, AppTokenBody):
    pass
