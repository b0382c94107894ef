"""The bodies and queries of requests, and the shapes of responses for the OpenAPI description."""

from typing import Any, get_args

from django.utils.translation import gettext_lazy
from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from common.http.pagination import BoundedQuery, NumberField, PageQuery, previous_field
from common.http.query_flags import QueryFlagField
from common.http.serializers import (
    FlagField,
    IdField,
    ListField,
    OptionField,
    StrictSerializer,
    TextField,
)
from common.ids import ID_PATTERN
from grpc_services.domain.constants import ApiNotificationKind
from hydration.shapes.tweets import TweetSerializer
from hydration.shapes.users import UserSerializer
from notifications import models

KINDS: tuple[ApiNotificationKind, ...] = get_args(ApiNotificationKind)
_KIND_PATTERN = "|".join(KINDS)


@extend_schema_field(
    {
        "type": "string",
        "pattern": f"^({_KIND_PATTERN})(,({_KIND_PATTERN}))*$",
        "description": "only these kinds, separated by commas",
        "example": "mention,reply",
    }
)
class KindsField(serializers.CharField):
    def __init__(self, **kwargs: Any) -> None:
        super().__init__(allow_blank=True, trim_whitespace=False, **kwargs)

    def run_validation(self, data: Any = serializers.empty) -> Any:
        return data if data == "" else super().run_validation(data)

    def to_internal_value(self, data: Any) -> str:
        kinds = set(str(data).split(","))
        if not kinds.issubset(KINDS):
            # Only programs get this error.
            raise serializers.ValidationError(
                f"must be some of {', '.join(KINDS)}, separated by commas", code="invalid"
            )
        return ",".join(sorted(kinds))


class GroupedQuery(serializers.Serializer[Any]):
    grouped = QueryFlagField(
        default=False, help_text="joins the likes of a tweet, its reposts, and the new followers"
    )


class MessagesQuery(serializers.Serializer[Any]):
    messages = QueryFlagField(
        default=True, help_text="`false` leaves out the notifications of direct messages"
    )


class ListQuery(GroupedQuery, MessagesQuery, BoundedQuery):
    kinds = KindsField(required=False, default="")
    actor_id = serializers.RegexField(
        f"^{ID_PATTERN}$",
        required=False,
        error_messages={"invalid": gettext_lazy("is not an id")},
        help_text="only those by this user",
    )
    held = QueryFlagField(
        default=False, help_text="`true` lists those that your policy holds instead, without groups"
    )


class AppListQuery(GroupedQuery, BoundedQuery):
    kinds = KindsField()
    actor_id = IdField(required=False)
    with_held = QueryFlagField(default=False)


class UnreadQuery(GroupedQuery):
    kinds = KindsField()
    limit = NumberField(min_value=1, max_value=1000)
    actor_id = IdField(required=False)
    with_held = QueryFlagField(default=False)


class NotificationQuery(serializers.Serializer[Any]):
    notification_id = TextField()


class GroupQuery(PageQuery):
    kind = OptionField(["like", "repost", "follow"])
    tweet_id = IdField(required=False)


class ReadPositionBody(StrictSerializer):
    up_to = TextField(help_text="the id of the newest notification that you have seen")


class ReadBody(ReadPositionBody):
    messages = FlagField(
        required=False, help_text="`false` leaves the notifications of direct messages unread"
    )


class ReadEachBody(StrictSerializer):
    ids = serializers.ListField(
        child=TextField(), max_length=100, help_text="the notifications that you have seen"
    )


class NotificationSerializer(serializers.Serializer[Any]):
    id = serializers.CharField(help_text="of a group, its newest notification's")
    app_id = serializers.CharField(help_text="its id in Mastodon's API")
    kind = serializers.ChoiceField(KINDS)
    decision = serializers.CharField(
        required=False,
        help_text="in a `moderation` about you: an action's kind, or else `undo`, `restore`, "
        "`grant` or `uphold`",
    )
    about = serializers.CharField(
        required=False, help_text="`report` in a `moderation` that says that yours was handled"
    )
    actors = UserSerializer(many=True, help_text="the newest first, three at most")
    count = serializers.IntegerField(help_text="the number of actors")
    tweet = TweetSerializer(allow_null=True, help_text="null if it is about no tweet")
    created_at = serializers.DateTimeField()
    read = serializers.BooleanField()
    held = serializers.BooleanField(required=False, help_text="only if your policy holds it")


class NotificationsAnswer(serializers.Serializer[Any]):
    notifications = NotificationSerializer(many=True)
    previous = previous_field()
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


class UnreadAnswer(serializers.Serializer[Any]):
    unread = serializers.IntegerField()


def _rule(help_text: str) -> OptionField:
    return OptionField(get_args(models.Verdict), required=False, help_text=help_text)


class NotificationPolicyBody(StrictSerializer):
    not_following = _rule("from users whom you do not follow")
    not_followers = _rule("from users who have not followed you for three days")
    new_accounts = _rule("from accounts under 30 days old that you do not follow")
    messages = _rule("direct messages from users whom you neither follow nor have written to")
    limited_accounts = _rule("from accounts that moderators have hidden and you do not follow")


class NotificationPolicySerializer(serializers.Serializer[Any]):
    def get_fields(self) -> dict[str, Any]:
        return {rule: serializers.ChoiceField(get_args(models.Verdict)) for rule in models.RULES}


class WaitingNotificationsSerializer(serializers.Serializer[Any]):
    requests = serializers.IntegerField(help_text="counted up to 100")
    notifications = serializers.IntegerField(help_text="of these requests")


class NotificationPolicyAnswer(serializers.Serializer[Any]):
    policy = NotificationPolicySerializer()
    waiting = WaitingNotificationsSerializer()


class NotificationRequestSerializer(serializers.Serializer[Any]):
    id = serializers.CharField()
    actor = UserSerializer()
    count = serializers.IntegerField(help_text="of the held notifications, up to 100")
    tweet = TweetSerializer(
        allow_null=True, help_text="the newest that mentions, answers or quotes you"
    )
    created_at = serializers.DateTimeField()
    updated_at = serializers.DateTimeField()


class NotificationRequestAnswer(serializers.Serializer[Any]):
    request = NotificationRequestSerializer()


class NotificationRequestsAnswer(serializers.Serializer[Any]):
    requests = NotificationRequestSerializer(many=True)
    previous = previous_field()
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


class NotificationRequestsBody(StrictSerializer):
    ids = ListField(child=IdField(), max_length=100, help_text="unknown ones are skipped")


class AllNotificationRequestsBody(StrictSerializer):
    up_to = IdField(help_text="the id of the newest request that you have seen")


class AnsweredAnswer(serializers.Serializer[Any]):
    answered = serializers.IntegerField(help_text="the number of requests")


class MailBody(StrictSerializer):
    mentions = FlagField(help_text="includes replies and quotes")
    messages = FlagField()


class MailAnswer(MailBody):
    refusal = serializers.CharField(allow_null=True, help_text="why you cannot get such mail")


class UnsubscribeBody(StrictSerializer):
    link = TextField(max_length=200)
