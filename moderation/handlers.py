"""The queue `moderation` logs staff's actions in other services, and forgets deleted accounts."""

from collections.abc import Sequence

from messaging.events import StaffActed, UserDeleted
from messaging.worker import Handler, Worker
from moderation.services import pruning, recording


def forget_users(events: Sequence[UserDeleted]) -> None:
    for event in events:
        pruning.forget_user(event.id)


HANDLERS: dict[str, Handler] = {
    StaffActed.routing_key: recording.record,
    UserDeleted.routing_key: forget_users,
}

WORKER = Worker(queue="moderation", handlers=HANDLERS)
