from typing import Any

from rest_framework import serializers

from common.http.serializers import IdField, StrictSerializer, TextField
from federation.protocol import uris


class LookupBody(StrictSerializer):
    query = TextField(max_length=uris.MAX_URL_BYTES)


class LookupQuery(serializers.Serializer[Any]):
    lookup_id = IdField()
