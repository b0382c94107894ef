"""The requests and responses about finding people and following hashtags."""

from typing import Any

from rest_framework import serializers

from common.http.pagination import LimitField
from common.http.query_flags import QueryFlagField
from common.http.serializers import (
    IdField,
    StrictSerializer,
    TextField,
)
from hydration.shapes.users import AuthorSerializer, UserSerializer


class SuggestionsQuery(serializers.Serializer[Any]):
    limit = LimitField()


class PeopleQuery(serializers.Serializer[Any]):
    q = TextField(max_length=50, help_text="beginnings of words of a username or display name")
    limit = LimitField()
    following = QueryFlagField(default=False, help_text="`true` finds only users whom you follow")
    profiles = QueryFlagField(
        default=False, help_text="`true` also searches bios, locations and profile fields"
    )


class FoundUsersAnswer(serializers.Serializer[Any]):
    users = UserSerializer(many=True)


class SuggestionSerializer(serializers.Serializer[Any]):
    user = UserSerializer()
    friends = AuthorSerializer(
        many=True, help_text="up to three whom you follow and who follow the user"
    )
    num_friends = serializers.IntegerField(help_text="of those whom you followed last")


class SuggestionsAnswer(serializers.Serializer[Any]):
    suggestions = SuggestionSerializer(many=True)


class TagSerializer(serializers.Serializer[Any]):
    tag = serializers.CharField(help_text="without its sign, case and accents")
    following = serializers.BooleanField()


class FollowedTagSerializer(TagSerializer):
    name = serializers.CharField(help_text="as you wrote it")


class TagsAnswer(serializers.Serializer[Any]):
    tags = FollowedTagSerializer(many=True)


class DismissalBody(StrictSerializer):
    user_id = IdField()
