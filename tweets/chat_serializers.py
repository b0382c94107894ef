"""The bodies and answers of the operations on chats, which the API calls conversations."""

from typing import Any

from rest_framework import serializers

from common.http.serializers import IdField, StrictSerializer
from hydration.shapes import AuthorSerializer, TweetSerializer
from tweets.serializers import TweetsAnswer


class ReadChatBody(StrictSerializer):
    up_to = IdField(required=False, help_text="the newest tweet that you have read; by default all")


class ChatSerializer(serializers.Serializer[Any]):
    id = serializers.CharField()
    users = AuthorSerializer(many=True, help_text="the others who take part")
    unread = serializers.BooleanField()
    last_tweet = TweetSerializer(allow_null=True, help_text="not by somebody whom you mute")


class ChatsAnswer(serializers.Serializer[Any]):
    conversations = ChatSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


class ChatAnswer(TweetsAnswer):
    conversation = ChatSerializer()


class UnreadChatsAnswer(serializers.Serializer[Any]):
    unread = serializers.IntegerField(help_text="conversations, counted up to 100")
