from typing import Any

from rest_framework import serializers

from common.http.serializers import TextField
from live.topics import DEFAULT_TOPICS, MAX_WATCHED_TWEETS


class EventsQuery(serializers.Serializer[Any]):
    subscribe = TextField(
        default=",".join(DEFAULT_TOPICS),
        help_text="subscriptions with commas between: home, notifications, public, tag:NAME, "
        "tweet:ID",
    )
    watch = serializers.CharField(
        default="",
        allow_blank=True,
        help_text=f"ids of tweets that you show, {MAX_WATCHED_TWEETS} at most",
    )
