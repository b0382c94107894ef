"""Event handlers that log staff actions, alert moderators, and clean up after deleted accounts."""

from collections.abc import Sequence

from grpc_services.clients import enforcement
from messaging.events import (
    DomainsModerated,
    ModerationRequested,
    StaffActed,
    StaffAdministered,
    TrendModerated,
    UserDeleted,
    UserUpdated,
)
from messaging.worker import Handler, Worker
from moderation.services import pruning, recording
from moderation.services.cases import refresh_usernames


def forget_users(events: Sequence[UserDeleted]) -> None:
    for event in events:
        pruning.forget_user(event.id)


def rename_cases(events: Sequence[UserUpdated]) -> None:
    refresh_usernames({event.id for event in events})


def alert_moderators(events: Sequence[ModerationRequested]) -> None:
    enforcement.alert_moderators({event.user_id for event in events})


HANDLERS: dict[str, Handler] = {
    DomainsModerated.routing_key: recording.record_domains,
    ModerationRequested.routing_key: alert_moderators,
    StaffActed.routing_key: recording.record,
    StaffAdministered.routing_key: recording.record_administration,
    TrendModerated.routing_key: recording.record_trends,
    UserDeleted.routing_key: forget_users,
    UserUpdated.routing_key: rename_cases,
}

WORKER = Worker(queue="moderation", handlers=HANDLERS)
