"""The requests and responses about threads and drafts."""

from typing import Any, get_args

from django.utils.translation import gettext_lazy
from rest_framework import serializers

from common.http.pagination import PageQuery
from common.http.query_flags import QueryFlagField
from common.http.serializers import (
    IdField,
    ListField,
    OptionField,
    StrictSerializer,
    TextField,
)
from common.text.length import MAX_CHARACTERS, MAX_THREAD_POSTS
from common.times import format_time, parse_time
from grpc_services.clients.tweets import Visibility
from hydration.shapes.tweets import AttachmentSerializer, TweetSerializer
from tweets.serializers.tweets import PostBody, group_field, recipients_field

_PARTS_HELP = "the tweets in their order; errors name a part's field as `parts[0].content`"
_REPLY_TO_HELP = "the id of the tweet that the first part answers"
_VISIBILITY_HELP = "of all parts, as in `POST /tweet`"
_TIME_HELP = "a time with its zone within two years, such as 2027-03-01T09:00:00+01:00"


class TimeField(TextField):
    """Normalizes a time to text in UTC, with milliseconds."""

    default_error_messages = {  # noqa: RUF012
        "invalid": gettext_lazy("must be a time with its zone, such as 2027-03-01T09:00:00Z")
    }

    def to_internal_value(self, data: Any) -> str:
        text = super().to_internal_value(data)
        try:
            return format_time(parse_time(text))
        except ValueError:
            self.fail("invalid")


class PartBody(PostBody):
    """One tweet of a thread or a draft."""

    content = TextField(
        default="",
        allow_blank=True,
        max_length=MAX_CHARACTERS,
        help_text="as in `POST /tweet`; a draft without a time may have a longer text, or none",
    )
    quote_of = IdField(required=False, help_text="the id of the tweet to quote")
    key = TextField(
        required=False,
        max_length=64,
        help_text="a draft stores it, so that you can recognize the part; the tweet does not",
    )
    visibility = None  # type: ignore[assignment]  # DRF's way to remove a field
    recipient_ids = None  # type: ignore[assignment]
    group_id = None  # type: ignore[assignment]


def _parts_field(*, required: bool) -> ListField:
    return ListField(
        child=PartBody(),
        required=required,
        min_length=1,
        max_length=MAX_THREAD_POSTS,
        error_messages={
            "required": gettext_lazy("is required"),
            "min_length": gettext_lazy("must not be empty"),
        },
        help_text=_PARTS_HELP,
    )


class ThreadBody(StrictSerializer):
    parts = _parts_field(required=True)
    reply_to = IdField(required=False, help_text=_REPLY_TO_HELP)
    visibility = OptionField(get_args(Visibility), required=False, help_text=_VISIBILITY_HELP)
    recipient_ids = recipients_field()
    group_id = group_field()

    def to_internal_value(self, data: Any) -> Any:
        """Validates the body, and flattens the errors of posts to keys like `parts[1].content`.

        `tweets.services.threads.errors_of_post` produces the same keys.
        """
        try:
            return super().to_internal_value(data)
        except serializers.ValidationError as error:
            errors: Any = error.detail
            if isinstance(errors.get("parts"), dict):
                for index, post_errors in errors.pop("parts").items():
                    if isinstance(post_errors, dict):
                        errors |= {
                            f"parts[{index}].{name}": post_errors[name] for name in post_errors
                        }
                    else:
                        errors[f"parts[{index}]"] = post_errors
            raise


class ScheduleBody(ThreadBody):
    scheduled_at = TimeField(help_text=_TIME_HELP)
    widest_visibility = OptionField(
        get_args(Visibility), required=False, help_text="narrows the default `visibility`"
    )


class DraftChangesBody(ThreadBody):
    parts = _parts_field(required=False)
    reply_to = IdField(
        required=False, allow_blank=True, help_text=f"{_REPLY_TO_HELP}; empty for none"
    )
    visibility = OptionField(
        ["usual", *get_args(Visibility)],
        required=False,
        help_text=f"{_VISIBILITY_HELP}; `usual` takes back a choice",
    )
    recipient_ids = recipients_field(may_be_empty=True)
    group_id = group_field(may_be_empty=True)
    scheduled_at = TimeField(
        required=False, allow_blank=True, help_text=f"{_TIME_HELP}; empty for none"
    )


class ScheduledQuery(PageQuery):
    simple = QueryFlagField(
        default=False, help_text="`true` leaves out threads, and drafts with `recipient_ids`"
    )


class DraftSerializer(serializers.Serializer[Any]):
    id = serializers.CharField()
    parts = PartBody(many=True)
    reply_to = serializers.CharField(allow_null=True)
    visibility = serializers.CharField(allow_null=True, help_text="null for the default")
    widest_visibility = serializers.CharField(
        allow_null=True,
        help_text="if you chose no visibility: the draft gets the narrower of this and the default",
    )
    recipient_ids = serializers.ListField(child=serializers.CharField(), allow_null=True)
    group_id = serializers.CharField(allow_null=True, help_text="also for a reply in a group")
    media = AttachmentSerializer(many=True, help_text="of all parts; empty while media is down")
    scheduled_at = serializers.DateTimeField(allow_null=True)
    failure = serializers.CharField(allow_null=True, help_text="why it was not posted at its time")
    updated_at = serializers.DateTimeField()


class DraftAnswer(serializers.Serializer[Any]):
    draft = DraftSerializer()


class DraftsAnswer(serializers.Serializer[Any]):
    drafts = DraftSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


class ScheduledAnswer(serializers.Serializer[Any]):
    scheduled = DraftSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


class PostedAnswer(serializers.Serializer[Any]):
    message = serializers.CharField()
    tweets = TweetSerializer(many=True, help_text="the first part first")
