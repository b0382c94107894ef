"""Automatic deletion of one's old tweets. No operation has a scope, so apps are refused."""

from typing import Any

from django.utils import timezone

from common.times import format_time
from grpc_services.clients.own_data import check_password
from hydration.shapes import Json
from operations.declaring import SignedIn, operation
from tweets.models import AutoDeletion
from tweets.selectors.auto_deletion import find_start, preview
from tweets.serializers import auto_deletion as serializers
from tweets.services import auto_deletion

_EXAMPLE = {
    "auto_deletion": {
        **AutoDeletion(after_days=90).choices,
        "starts_at": "2026-11-24T07:30:00.000Z",
    }
}


@operation(
    "GET /users/me/auto-deletion",
    response=serializers.AutoDeletionAnswer,
    response_example=_EXAMPLE,
)
def get_auto_deletion(caller: SignedIn) -> Json:
    """Get my rule for deleting old tweets."""
    return _serialize(AutoDeletion.objects.filter(user_id=caller.viewer_id).first())


@operation("GET", internal=True, is_counted=False)
def get_deletion_start(caller: SignedIn) -> Json:
    """Returns when the caller's rule begins to delete, if that is still ahead."""
    starts_at = find_start(caller.viewer_id)
    if starts_at is None or starts_at <= timezone.now():
        return {"starts_at": None}
    return {"starts_at": format_time(starts_at)}


@operation(
    "PUT /users/me/auto-deletion",
    rate="login",
    body=serializers.AutoDeletionBody,
    response=serializers.AutoDeletionAnswer,
    errors=[403],
    request_example={"after_days": 90, "password": "pass123"},
    response_example=_EXAMPLE,
)
def set_auto_deletion(caller: SignedIn, /, password: str | None = None, **choices: Any) -> Json:
    """Delete my old tweets automatically.

    Replaces the whole rule. Deleting begins 24 hours later. An account without a password omits
    it, and needs a confirmed session.
    """
    user_id = caller.viewer_id
    check_password(
        user_id=user_id, password=password, ip_address=caller.address, family=caller.token_family
    )
    return _serialize(auto_deletion.set_rule(user_id=user_id, **choices))


@operation("DELETE /users/me/auto-deletion")
def end_auto_deletion(caller: SignedIn) -> None:
    """Stop deleting my old tweets."""
    auto_deletion.remove_rule(caller.viewer_id)


@operation(
    "GET /users/me/auto-deletion/preview",
    rate="search",
    query=serializers.DeletionPreviewQuery,
    response=serializers.DeletionPreviewAnswer,
    response_example={"num_tweets": 120, "num_reposts": 8, "is_more": False},
)
def preview_auto_deletion(
    caller: SignedIn, /, after_days: int, keep_from_likes: int | None = None, **flags: bool
) -> Json:
    """Count what a rule would delete today."""
    rule = AutoDeletion(
        user_id=caller.viewer_id, after_days=after_days, keep_from_likes=keep_from_likes, **flags
    )
    return preview(rule)._asdict()


def _serialize(rule: AutoDeletion | None) -> Json:
    return {"auto_deletion": rule and {**rule.choices, "starts_at": format_time(rule.starts_at)}}
