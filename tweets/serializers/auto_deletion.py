"""The requests and responses about automatic deletion."""

from typing import Any

from rest_framework import serializers

from common.http.query_flags import QueryFlagField
from common.http.serializers import (
    CountField,
    FlagField,
    OwnPasswordField,
    StrictSerializer,
)

_DAYS: dict[str, Any] = {
    "min_value": 7,
    "max_value": 3650,
    "help_text": "the age at which a tweet is deleted",
}
_LIKES: dict[str, Any] = {
    "min_value": 1,
    "max_value": 1_000_000_000,
    "required": False,
    "help_text": "keeps tweets with at least this many likes",
}


class _Choices(StrictSerializer):
    after_days = CountField(**_DAYS)
    keep_pinned = FlagField(default=True)
    keep_bookmarked = FlagField(default=True)
    keep_messages = FlagField(default=True)
    keep_imported = FlagField(default=True)
    keep_media = FlagField(default=False)
    keep_polls = FlagField(default=False)
    keep_reposts = FlagField(default=False)
    keep_from_likes = CountField(allow_null=True, **_LIKES)


class AutoDeletionBody(_Choices):
    password = OwnPasswordField()


class DeletionPreviewQuery(serializers.Serializer[Any]):
    after_days = serializers.IntegerField(**_DAYS)
    keep_pinned = QueryFlagField(required=False)
    keep_bookmarked = QueryFlagField(required=False)
    keep_messages = QueryFlagField(required=False)
    keep_imported = QueryFlagField(required=False)
    keep_media = QueryFlagField(required=False)
    keep_polls = QueryFlagField(required=False)
    keep_reposts = QueryFlagField(required=False)
    keep_from_likes = serializers.IntegerField(**_LIKES)


class AutoDeletionSerializer(_Choices):
    starts_at = serializers.DateTimeField(help_text="nothing is deleted before this time")


class AutoDeletionAnswer(serializers.Serializer[Any]):
    auto_deletion = AutoDeletionSerializer(allow_null=True, help_text="null if it is off")


class DeletionPreviewAnswer(serializers.Serializer[Any]):
    num_tweets = serializers.IntegerField()
    num_reposts = serializers.IntegerField()
    is_more = serializers.BooleanField(help_text="only your oldest 50,000 entries were counted")
