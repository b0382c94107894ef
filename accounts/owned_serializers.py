"""Requests and responses about muted words and lists."""

from typing import Any, get_args

from rest_framework import serializers

from accounts.models.owned import MAX_LIST_NAME_LENGTH, MAX_PHRASE_LENGTH
from accounts.serializers import MAX_MUTE_SECONDS, OwnPeopleQuery
from common.http.pagination import MAX_LIMIT, PageQuery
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
from common.ids import ID_PATTERN
from grpc_services.clients.filters import CONTEXTS, MAX_FILTERS, Action
from hydration.shapes import COUNT, FLAG, ID, TEXT, TIME, Field, Kind, ShapeSerializer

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
LIST = (
    Field("id", ID, "945678901234567890"),
    Field("name", TEXT, "Neighbours"),
    Field("num_members", COUNT, 0),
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
        error_messages={"min_length": "must name at least one place"},
        help_text="all at first; `home` includes lists, `public` hashtags, quotes and search",
    )
    action = OptionField(
        get_args(Action), required=False, help_text="`hide` at first; `warn` sets `filtered`"
    )
    duration = CountField(
        min_value=0,
        max_value=MAX_MUTE_SECONDS,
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


class ListBody(StrictSerializer):
    name = LineField(max_length=MAX_LIST_NAME_LENGTH)


class ListChangesBody(StrictSerializer):
    name = LineField(max_length=MAX_LIST_NAME_LENGTH, required=False)


class ListsQuery(PageQuery):
    member_id = serializers.RegexField(
        f"^{ID_PATTERN}$",
        required=False,
        error_messages={"invalid": "is not an id"},
        help_text="only the lists with this user",
    )


class MembersQuery(OwnPeopleQuery):
    among = serializers.RegexField(
        f"^{ID_PATTERN}(,{ID_PATTERN}){{0,{MAX_LIMIT - 1}}}$",
        required=False,
        error_messages={"invalid": f"must be up to {MAX_LIMIT} ids, separated by commas"},
        help_text="only these users: ids, separated by commas",
    )


class PeopleListSerializer(ShapeSerializer):
    shape = LIST


class ListAnswer(serializers.Serializer[Any]):
    list = PeopleListSerializer()


class ListsAnswer(serializers.Serializer[Any]):
    lists = PeopleListSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the next page's cursor")
