from dataclasses import replace
from functools import cache
from typing import Any
from zoneinfo import available_timezones

from django.utils.translation import gettext as _
from rest_framework import serializers

from common.http.pagination import LimitField, NumberField
from common.http.query_flags import QueryFlagField
from common.http.serializers import TextField
from hydration.shapes.tweets import FACTS, TWEET, TweetSerializer
from search.cursor import MAX_LENGTH
from search.index import RESULT_WINDOW
from search.parsing.expressions import MAX_DEPTH, MAX_TERMS

MAX_QUERY_LENGTH = 500

_list_zones = cache(available_timezones)


class SearchQuery(serializers.Serializer[Any]):
    q = TextField(
        max_length=MAX_QUERY_LENGTH,
        help_text=(
            'words, "words next to each other", #hashtag, @name, from:name, to:name, '
            "since:2026-01-31, until:2026-03-01, "
            "has:media|image|video|audio|file|link|poll|quote, "
            "is:reply|sensitive, lang:de, in:bookmarks|home; "
            "all must apply, and a minus before one excludes it; `a OR b` needs one of both, and "
            f"brackets group terms. With OR or -(…), a query may have {MAX_TERMS} terms and "
            f"brackets {MAX_DEPTH} deep"
        ),
    )
    sort = serializers.ChoiceField(["top", "newest"], default="top")
    limit = LimitField()
    offset = NumberField(
        default=0,
        min_value=0,
        help_text=f"offset + limit is {RESULT_WINDOW} at most; has no effect beside a cursor",
    )
    cursor = serializers.CharField(
        default=None,
        allow_blank=True,
        max_length=MAX_LENGTH,
        help_text="`next` of the previous page, for the same q and sort; empty for the first page",
    )
    partial = QueryFlagField(  # type: ignore[assignment]  # DRF keeps fields apart
        default=False,
        error_messages=serializers.ChoiceField.default_error_messages,
        help_text="if no tweet has all words, find tweets that have some of them",
    )
    time_zone = TextField(
        required=False,
        help_text="of the days in q, for example Europe/Berlin; by default UTC",
    )

    def validate_time_zone(self, name: str) -> str:
        if name not in _list_zones():
            raise serializers.ValidationError(
                _("is not a time zone; use a name such as Asia/Tokyo")
            )
        return name


class ResultSerializer(TweetSerializer):
    """A tweet. Fields are null while tweets is down, and for foreign documents."""

    shape = tuple(
        replace(field, is_nullable=True) if field in FACTS and field.name != "id" else field
        for field in TWEET
    )
    score = serializers.FloatField(help_text="relevance and freshness; higher is better; 0 by time")


class SearchSerializer(serializers.Serializer[Any]):
    query = serializers.CharField()
    results = ResultSerializer(many=True)
    count = serializers.IntegerField(help_text="number of results on this page")
    total = serializers.IntegerField(
        help_text=f"number of hits in the index, {RESULT_WINDOW} at most"
    )
    limit = serializers.IntegerField()
    offset = serializers.IntegerField()
    next = serializers.CharField(allow_null=True, help_text="cursor of the next page")
    partial = serializers.BooleanField(  # type: ignore[assignment]  # DRF keeps fields apart
        required=False,
        help_text="only with `partial=true`: whether the results have only some of the words",
    )
    has_muted_hits = serializers.BooleanField(
        required=False, help_text="only if your muted words have removed a hit from this page"
    )
    unknown_operators = serializers.ListField(
        child=serializers.CharField(),
        required=False,
        help_text="the terms of q that look like operators, and were searched for as words, if any",
    )
