"""The requests and responses about follows, mutes and notes."""

from typing import Any

from django.utils.translation import gettext_lazy
from rest_framework import serializers

from common.http.serializers import (
    CountField,
    FlagField,
    StrictSerializer,
    TextField,
)
from hydration.fields import ID, TIME, Field, ShapeSerializer
from hydration.shapes.users import USER_EXAMPLE, UserSerializer

MAX_MUTE_SECONDS = 10 * 365 * 24 * 3600

FOLLOW = (
    Field("id", ID, "907313290001137664"),
    Field("follower_id", ID, "907313235001589760"),
    Field("following_id", ID, USER_EXAMPLE["id"]),
    Field("created_at", TIME, "2026-11-20T09:30:14.000Z"),
)


class FollowBody(StrictSerializer):
    following_id = TextField()


class FollowChoicesBody(StrictSerializer):
    notifies = FlagField(required=False, help_text="notifies you of the user's new tweets")
    shows_reposts = FlagField(
        required=False, help_text="shows the user's reposts in your feed and lists"
    )

    needs_one_of = ("notifies", "shows_reposts")


class MuteBody(StrictSerializer):
    duration = CountField(
        min_value=1,
        max_value=MAX_MUTE_SECONDS,
        required=False,
        help_text="in seconds; without it, the mute lasts for ever",
        error_messages={
            "min_value": gettext_lazy("must be 1 second or more; leave it out to mute for ever"),
            "max_value": gettext_lazy(
                "must be ten years or less, in seconds; leave it out to mute for ever"
            ),
        },
    )
    notifications = FlagField(
        required=False, help_text="also hides the user's notifications; true by default"
    )


class NoteBody(StrictSerializer):
    note = TextField(max_length=2000, allow_blank=True, help_text="empty removes the note")


class FollowSerializer(ShapeSerializer):
    shape = FOLLOW


class FollowAnswer(serializers.Serializer[Any]):
    message = serializers.CharField()
    follow = FollowSerializer(allow_null=True, help_text="null if a locked account must accept it")


class FollowOfSerializer(FollowSerializer):
    user = UserSerializer(help_text="the follower or the followed user, whichever is not you")


class FollowsAnswer(serializers.Serializer[Any]):
    result = FollowOfSerializer(many=True)
    next = serializers.CharField(
        allow_null=True, help_text="the cursor of the next page; null on the last page"
    )
