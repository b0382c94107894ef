"""The bodies of requests, and the shapes of responses."""

from collections.abc import Iterable
from functools import partial
from typing import Any

from rest_framework import serializers

from common.fediverse.handles import MAX_HANDLE_LENGTH
from common.http.serializers import (
    FlagField,
    IdField,
    ListField,
    OptionField,
    StrictSerializer,
    TextField,
)
from grpc_services.domain.constants import MAX_REPORTED_TWEETS
from hydration.fields import (
    FLAG,
    ID,
    TEXT,
    TEXT_OR_EMPTY,
    TIME,
    Field,
    Kind,
    ShapeSerializer,
    serialize_shape,
)
from moderation.models import MAX_TEXT_LENGTH, Reason, Report

_IDS = Kind(
    lambda ids: list(map(str, ids)),
    lambda **options: serializers.ListField(child=serializers.CharField(), **options),
)
REPORT = (
    Field("id", ID, "923456789012345691"),
    Field("reason", TEXT, "spam"),
    Field("text", TEXT_OR_EMPTY, ""),
    Field("created_at", TIME, "2026-11-23T07:31:00.000Z"),
    Field(
        "forwarded",
        FLAG,
        help_text="only in a report that goes to another server, too",
        is_optional=True,
    ),
)
OWN_REPORT = (
    *REPORT,
    Field("username", TEXT, "bob", "of the reported user"),
    Field("closed_at", TIME, None, "when moderators handled it", is_nullable=True),
)


def serialize_report(shape: Iterable[Field], report: Report) -> dict[str, Any]:
    data = serialize_shape(shape, report)
    if not report.forwarded:
        del data["forwarded"]
    return data


class RemovedTweetSerializer(ShapeSerializer):
    shape = (Field("id", ID), Field("text", TEXT_OR_EMPTY))


_REMOVED_TWEETS = Kind(
    lambda pairs: [{"id": id, "text": text} for id, text in pairs],
    partial(RemovedTweetSerializer, many=True),
)
ACTION = (
    Field("id", ID, "923456789012345692"),
    Field(
        "kind",
        TEXT,
        "warn",
        "warn, sensitive, limit, suspend, remove, remove_media or remove_preview",
    ),
    Field("reason", TEXT, "spam", "as in a report"),
    Field("has_reason", FLAG, True, "false if the moderator chose none; `reason` is then `other`"),
    Field("explanation", TEXT_OR_EMPTY, "Please post each link once.", "by the moderator"),
    Field("tweet_ids", _IDS, ["923456789012345678"]),
    Field("created_at", TIME, "2026-11-23T08:00:00.000Z"),
    Field("answer", TEXT_OR_EMPTY, "", "yours; empty if you have not answered"),
    Field("upheld_at", TIME, None, "when a moderator kept it after your answer", is_nullable=True),
    Field("undone_at", TIME, None, is_nullable=True),
    Field("response", TEXT_OR_EMPTY, "", "the moderator's sentence on your appeal"),
    Field("ends_at", TIME, None, "when a suspension or a limit ends", is_nullable=True),
    Field("removed_tweets", _REMOVED_TWEETS, [], "the texts of the first 100"),
)


class ReportBody(StrictSerializer):
    needs_one_of = ("user_id", "username")

    user_id = IdField(required=False)
    username = TextField(
        max_length=MAX_HANDLE_LENGTH, required=False, help_text="has no effect beside `user_id`"
    )
    reason = OptionField(Reason.values)
    tweet_ids = ListField(
        child=IdField(),
        max_length=MAX_REPORTED_TWEETS,
        required=False,
        help_text="tweets of this user",
    )
    text = TextField(
        max_length=MAX_TEXT_LENGTH,
        allow_blank=True,
        required=False,
        help_text="for moderators only",
    )
    forward = FlagField(
        required=False,
        help_text="also sends the report to a remote person's server, without your name",
    )


class AnswerBody(StrictSerializer):
    text = TextField(max_length=MAX_TEXT_LENGTH)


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


class OwnReportSerializer(ShapeSerializer):
    shape = OWN_REPORT


class ReportsAnswer(serializers.Serializer[Any]):
    reports = OwnReportSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


class ActionAnswer(serializers.Serializer[Any]):
    action = ActionSerializer()


class ActionsAnswer(serializers.Serializer[Any]):
    actions = ActionSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")
