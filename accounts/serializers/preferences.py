"""The requests about a user's preferences, reading position and featured hashtags."""

from typing import Any

from rest_framework import serializers

from common.http.serializers import (
    FlagField,
    IdField,
    LanguageField,
    OptionField,
    StrictSerializer,
    TextField,
)
from common.languages import MAX_CODE_LENGTH
from grpc_services.domain.constants import VISIBILITIES


class PreferencesBody(StrictSerializer):
    visibility = OptionField(VISIBILITIES, required=False)
    sensitive = FlagField(required=False)
    language = LanguageField(required=False, allow_blank=True)
    page_language = TextField(max_length=MAX_CODE_LENGTH, required=False)
    discoverable = FlagField(required=False)
    mails_broadcasts = FlagField(required=False)
    mails_digest = FlagField(required=False)


class UnsubscribeBody(StrictSerializer):
    link = TextField(max_length=200)


class PositionBody(StrictSerializer):
    entry_id = IdField()


class FeaturedTagBody(StrictSerializer):
    name = TextField(max_length=100)


class FeaturedTagsQuery(serializers.Serializer[Any]):
    user_id = IdField()
