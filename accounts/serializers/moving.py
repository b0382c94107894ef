from typing import Any

from rest_framework import serializers

from common.http.serializers import IdField, OwnPasswordField, StrictSerializer


class AliasBody(StrictSerializer):
    user_id = IdField(help_text="an account on another server, from a look-up")


class MoveBody(AliasBody):
    password = OwnPasswordField()


class AliasSerializer(serializers.Serializer[Any]):
    user_id = serializers.CharField()
    username = serializers.CharField(help_text="its handle when the alias was added")
    uri = serializers.CharField(help_text="its id on its own server")


class AliasesResponse(serializers.Serializer[Any]):
    aliases = AliasSerializer(many=True)
