"""The bodies of requests, and the shapes of responses."""

from typing import Any

from rest_framework import serializers

from common.http.serializers import IdField, ListField, OptionField, StrictSerializer, TextField
from hydration.shapes import ID, TEXT, TEXT_OR_EMPTY, TIME, Field, Kind, ShapeSerializer
from moderation.models import MAX_TEXT, Reason

MAX_REPORTED = 20

_IDS = Kind(
    lambda ids: list(map(str, ids)),
    lambda **options: serializers.ListField(child=serializers.CharField(), **options),
)
REPORT = (
    Field("id", ID, "923456789012345691"),
    Field("reason", TEXT, "spam"),
    Field("text", TEXT_OR_EMPTY, ""),
    Field("created_at", TIME, "2026-11-23T07:31:00.000Z"),
)
ACTION = (
    Field("id", ID, "923456789012345692"),
    Field("kind", TEXT, "warn", "warn, sensitive, limit, suspend, remove or remove_media"),
    Field("reason", TEXT, "spam", "as in a report"),
    Field("explanation", TEXT_OR_EMPTY, "Please post each link once.", "by the moderator"),
    Field("tweet_ids", _IDS, ["923456789012345678"]),
    Field("created_at", TIME, "2026-11-23T08:00:00.000Z"),
    Field("answer", TEXT_OR_EMPTY, "", "yours; empty if you have not answered"),
    Field("upheld_at", TIME, None, "when a moderator kept it after your answer", is_nullable=True),
    Field("undone_at", TIME, None, is_nullable=True),
)


class ReportBody(StrictSerializer):
    needs_one_of = ("user_id", "username")

    user_id = IdField(required=False)
    username = TextField(max_length=30, required=False, help_text="has no effect beside `user_id`")
    reason = OptionField(Reason.values)
    tweet_ids = ListField(
        child=IdField(), max_length=MAX_REPORTED, required=False, help_text="tweets of this user"
    )
    text = TextField(
        max_length=MAX_TEXT, allow_blank=True, required=False, help_text="for moderators only"
    )


class AnswerBody(StrictSerializer):
    text = TextField(max_length=MAX_TEXT)


class SuspendedBody(StrictSerializer):
    token = TextField(help_text="from `POST /users/login/suspended`")


class SuspendedPageBody(SuspendedBody):
    cursor = IdField(required=False, help_text="`next` of the previous page")


class SuspendedAnswerBody(SuspendedBody, AnswerBody):
    pass


class ReportSerializer(ShapeSerializer):
    shape = REPORT


class ActionSerializer(ShapeSerializer):
    shape = ACTION


class ReportAnswer(serializers.Serializer[Any]):
    report = ReportSerializer()


class ActionAnswer(serializers.Serializer[Any]):
    action = ActionSerializer()


class ActionsAnswer(serializers.Serializer[Any]):
    actions = ActionSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")
