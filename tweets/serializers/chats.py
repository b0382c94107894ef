"""The requests and responses about chats, which the API calls conversations."""

from typing import Any

from rest_framework import serializers

from common.http.lookups import IdsField
from common.http.pagination import previous_field
from common.http.serializers import (
    FlagField,
    IdField,
    StrictSerializer,
)
from grpc_services.domain.constants import MAX_RECIPIENTS
from hydration.shapes.tweets import TweetSerializer
from hydration.shapes.users import AuthorSerializer
from tweets.serializers.listings import TweetsAnswer


class ReadChatBody(StrictSerializer):
    up_to = IdField(required=False, help_text="the newest tweet that you have read; by default all")


class ChatChangesBody(StrictSerializer):
    muted = FlagField(
        required=False, help_text="a muted one is never unread, and notifies of nothing"
    )
    hidden = FlagField(required=False, help_text="the list leaves it out until its next message")
    unread = FlagField(required=False)


class ChatLookupQuery(serializers.Serializer[Any]):
    ids = IdsField(help_text=f"the other members: up to {MAX_RECIPIENTS}, separated by commas")


class ChatSerializer(serializers.Serializer[Any]):
    id = serializers.CharField()
    users = AuthorSerializer(
        many=True, help_text="the other members, without suspended and deleted ones"
    )
    unread = serializers.BooleanField()
    muted = serializers.BooleanField()
    last_tweet = TweetSerializer(allow_null=True, help_text="not by somebody whom you mute")
    unreachable_ids = serializers.ListField(
        child=serializers.CharField(),
        required=False,
        help_text="not in the list: the members who can't get a message from you now",
    )
    followed_ids = serializers.ListField(
        child=serializers.CharField(),
        required=False,
        help_text="not in the list: the members whom you follow",
    )


# The response with a chat alone, without its messages.
class OneChatAnswer(serializers.Serializer[Any]):
    conversation = ChatSerializer()


class ChatsAnswer(serializers.Serializer[Any]):
    conversations = ChatSerializer(many=True)
    previous = previous_field()
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


# The response with a chat and a page of its messages.
class ChatAnswer(TweetsAnswer):
    conversation = ChatSerializer()


class UnreadChatsAnswer(serializers.Serializer[Any]):
    unread = serializers.IntegerField(help_text="conversations, counted up to 100")
