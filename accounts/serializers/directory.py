"""The requests for the directory of a members-only site."""

from typing import Any

from django.utils.translation import gettext_lazy
from rest_framework import serializers

from accounts.selectors.directory import ORDERS
from common.http.pagination import LimitField, NumberField
from common.http.serializers import IdField, OptionField, TextField
from grpc_services.domain.constants import USERNAME_PATTERN

MAX_OFFSET = 10_000


class DirectoryQuery(serializers.Serializer[Any]):
    limit = LimitField()
    cursor = serializers.RegexField(
        f"^({USERNAME_PATTERN})?$",
        required=False,
        allow_blank=True,
        trim_whitespace=False,
        error_messages={"invalid": gettext_lazy("is not a valid cursor")},
        help_text="`next` of the previous page; empty for the first page",
    )


class NamedDirectoryQuery(serializers.Serializer[Any]):
    limit = LimitField()
    cursor = serializers.CharField(
        required=False, allow_blank=True, trim_whitespace=False, max_length=500
    )


class DirectorySearchQuery(serializers.Serializer[Any]):
    q = TextField(max_length=50)


class OrderedDirectoryQuery(serializers.Serializer[Any]):
    order = OptionField(list(ORDERS))
    offset = NumberField(min_value=0, max_value=MAX_OFFSET)
    limit = LimitField()


class CandidatesQuery(NamedDirectoryQuery):
    group_id = IdField()
