"""The requests and responses about lists of people."""

from typing import Any

from django.utils.translation import gettext_lazy
from rest_framework import serializers

from accounts.serializers.users import OwnPeopleQuery
from common.http.pagination import MAX_LIMIT, PageQuery
from common.http.serializers import (
    FlagField,
    LineField,
    StrictSerializer,
)
from common.ids import ID_PATTERN
from grpc_services.domain.constants import MAX_LIST_NAME_LENGTH
from hydration.fields import COUNT, FLAG, ID, TEXT, Field, ShapeSerializer

_EXCLUSIVE_HELP = "your feed leaves out the tweets and reposts of its members"
LIST = (
    Field("id", ID, "945678901234567890"),
    Field("name", TEXT, "Neighbours"),
    Field("exclusive", FLAG, False, _EXCLUSIVE_HELP),
    Field("num_members", COUNT, 0),
)


class ListBody(StrictSerializer):
    name = LineField(max_length=MAX_LIST_NAME_LENGTH)
    exclusive = FlagField(required=False, help_text=_EXCLUSIVE_HELP)


class ListChangesBody(StrictSerializer):
    name = LineField(max_length=MAX_LIST_NAME_LENGTH, required=False)
    exclusive = FlagField(required=False, help_text=_EXCLUSIVE_HELP)


class ListsQuery(PageQuery):
    member_id = serializers.RegexField(
        f"^{ID_PATTERN}$",
        required=False,
        error_messages={"invalid": gettext_lazy("is not an id")},
        help_text="only the lists with this user",
    )


class MembersQuery(OwnPeopleQuery):
    # Only programs get this error.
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
