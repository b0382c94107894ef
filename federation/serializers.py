from typing import Any

from rest_framework import serializers

from common.http.serializers import IdField, StrictSerializer, TextField
from federation.protocol import uris


class LookupBody(StrictSerializer):
    query = TextField(
        max_length=uris.MAX_URL_BYTES, help_text="a handle, or the URL of a profile or a post"
    )


class LookupResponse(serializers.Serializer[Any]):
    lookup_id = serializers.CharField()
    user_id = serializers.CharField(
        allow_null=True, help_text="the person, or the post's author; null until it is done"
    )
    tweet_id = serializers.CharField(allow_null=True, help_text="only for a post")


class CheckBody(StrictSerializer):
    user_id = IdField()


class LookupQuery(serializers.Serializer[Any]):
    lookup_id = IdField()


class FillBody(StrictSerializer):
    subject_id = IdField()
    is_post = serializers.BooleanField()


class FillQuery(serializers.Serializer[Any]):
    subject_id = IdField()
