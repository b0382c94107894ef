"""The requests and responses about a user's blocks of domains."""

from typing import Any

from rest_framework import serializers

from common.http.pagination import PageQuery
from common.http.serializers import StrictSerializer, TextField


class DomainBlockBody(StrictSerializer):
    domain = TextField(max_length=2000, help_text="a domain, or a handle or URL at that domain")


class DomainBlocksQuery(PageQuery):
    user_id = TextField(required=False, help_text="lists only the blocks that cover this person")


class DomainBlockSerializer(serializers.Serializer[Any]):
    domain = serializers.CharField(help_text="in lower case and punycode")
    blocking = serializers.BooleanField()


class DomainBlocksAnswer(serializers.Serializer[Any]):
    domains = serializers.ListField(child=serializers.CharField())
    next = serializers.CharField(
        allow_null=True, help_text="the cursor of the next page; null on the last page"
    )
