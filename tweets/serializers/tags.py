"""The queries and responses about hashtags and trends."""

from typing import Any

from rest_framework import serializers

from common.http.pagination import LimitField
from common.http.serializers import (
    IdField,
    ListField,
    TextField,
)
from grpc_services.clients.accounts import MAX_TAGS
from tweets.serializers.listings import TagsField


class TrendSerializer(serializers.Serializer[Any]):
    tag = serializers.CharField()
    name = serializers.CharField(help_text="as most people write it")
    num_authors = serializers.IntegerField(help_text="who used it lately")


class TrendsAnswer(serializers.Serializer[Any]):
    trends = TrendSerializer(many=True)


class TagsQuery(serializers.Serializer[Any]):
    q = TextField(max_length=100, help_text="the beginning of a hashtag")
    limit = LimitField()


class TagNamesQuery(serializers.Serializer[Any]):
    q = TextField(
        max_length=100_000, help_text="hashtags without signs, between spaces; the first 100 count"
    )


class TagNamesAnswer(serializers.Serializer[Any]):
    names = serializers.ListField(
        child=serializers.CharField(), help_text="each hashtag as most people write it"
    )


class FoundTagsAnswer(TagNamesAnswer):
    tags = serializers.ListField(
        child=serializers.CharField(), help_text="without signs, case and accents"
    )


class TagUsesQuery(serializers.Serializer[Any]):
    user_id = IdField()
    tags = TagsField("")


class TagHistoriesQuery(serializers.Serializer[Any]):
    tags = ListField(child=TextField(trim_whitespace=False), max_length=MAX_TAGS)
