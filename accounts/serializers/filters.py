"""The requests and responses about muted words."""

from typing import Any, get_args

from django.utils.translation import gettext_lazy
from rest_framework import serializers

from accounts.models.owned import MAX_PHRASE_LENGTH
from common.http.serializers import (
    CountField,
    FlagField,
    IdField,
    LineField,
    ListField,
    OptionField,
    StrictSerializer,
    TextField,
)
from grpc_services.clients.filters import CONTEXTS, MAX_FILTERS, Action
from hydration.fields import FLAG, ID, TEXT, TIME, Field, Kind, ShapeSerializer

# Mastodon for Android lets users pick any date, and sends the duration as a 32-bit number.
_MAX_DURATION_SECONDS = 2**31 - 1

_CONTEXTS = Kind(
    list,
    lambda **options: serializers.ListField(child=serializers.ChoiceField(CONTEXTS), **options),
)
FILTER = (
    Field("id", ID, "934567890123456789"),
    Field("phrase", TEXT, "world cup"),
    Field("whole_word", FLAG, True),
    Field("contexts", _CONTEXTS, list(CONTEXTS)),
    Field("action", TEXT, "warn", "hide or warn"),
    Field("until", TIME, None, "null means for ever", is_nullable=True),
)


class FilterBody(StrictSerializer):
    phrase = LineField(max_length=MAX_PHRASE_LENGTH, help_text="case and accents do not matter")
    whole_word = FlagField(
        required=False, help_text="true at first; false also finds it inside longer words"
    )
    contexts = ListField(
        child=OptionField(CONTEXTS),
        required=False,
        min_length=1,
        max_length=len(CONTEXTS),
        error_messages={"min_length": gettext_lazy("must name at least one place")},
        help_text="all at first; `home` includes lists, `public` hashtags, quotes and search",
    )
    action = OptionField(
        get_args(Action), required=False, help_text="`hide` at first; `warn` sets `filtered`"
    )
    duration = CountField(
        min_value=0,
        max_value=_MAX_DURATION_SECONDS,
        required=False,
        help_text="in seconds from now; 0 means for ever, as at first",
    )


class FilterChangesBody(FilterBody):
    phrase = LineField(max_length=MAX_PHRASE_LENGTH, required=False)


class PhraseBody(StrictSerializer):
    id = IdField(required=False)
    phrase = LineField(max_length=MAX_PHRASE_LENGTH, required=False)
    whole_word = FlagField(required=False)
    delete = FlagField(required=False)


class FilterGroupIdBody(StrictSerializer):
    group_id = TextField()


class FilterGroupBody(FilterBody):
    group_id = TextField(required=False)
    title = LineField(max_length=MAX_PHRASE_LENGTH, required=False)
    phrases = ListField(child=PhraseBody(), required=False, max_length=2 * MAX_FILTERS)
    phrase = whole_word = None  # type: ignore[assignment]  # DRF's way to remove a field


class FilterSerializer(ShapeSerializer):
    shape = FILTER


class FilterAnswer(serializers.Serializer[Any]):
    filter = FilterSerializer()


class FiltersAnswer(serializers.Serializer[Any]):
    filters = FilterSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the next page's cursor")
