"""Recipients set their policy, and answer the requests that it causes.

An answer is stored in its request first. One batch of the notifications follows at once, and the
relay handles the rest, so an answer to thousands takes no longer than an answer to a few.
"""

from collections.abc import Collection, Mapping

from django.db.models import Q

from common.db import atomic
from common.errors import no_such
from grpc_services.clients.accounts import Pair
from messaging import periodic
from notifications import requests
from notifications.announcing import announce_unread
from notifications.models import RULES, AcceptedSender, Inbox, Notification, Policy, Request, State
from notifications.policy import get_policy
from notifications.selectors import read_in_chats, read_rows
from notifications.services.writing import Changes, create_inboxes

# Requests, and notifications, that one transaction finishes.
BATCH = 500
# Batches that one call of `finish_requests` takes at most.
_ROUNDS = 20


def change_policy(*, user_id: int, verdicts: Mapping[str, object]) -> Policy:
    """Keeps the rules that `verdicts` does not name."""
    create_inboxes([user_id])
    with atomic("notifications"):
        if not Inbox.objects.lock([user_id]):
            raise no_such("account")
        policy = get_policy(user_id)
        for rule, verdict in verdicts.items():
            setattr(policy, rule, verdict)
        if any(getattr(policy, rule) != "show" for rule in RULES):
            policy.save()
        else:
            Policy.objects.filter(user_id=user_id).delete()
    return policy


def accept_requests(*, user_id: int, ids: Collection[int]) -> int:
    """Shows their notifications, and the actors' later ones. Returns the number of requests."""
    return _answer(user_id, Q(id__in=ids), "accept")


def dismiss_requests(*, user_id: int, ids: Collection[int]) -> int:
    """Drops their notifications. Returns the number of requests."""
    return _answer(user_id, Q(id__in=ids), "dismiss")


def dismiss_all_requests(*, user_id: int, up_to: int) -> int:
    return _answer(user_id, Q(id__lte=up_to), "dismiss")


def forget_acceptances(pairs: Collection[Pair]) -> None:
    """Each pair is a recipient and an actor, to whom the policy then applies again."""
    for user_id, actor_id in pairs:
        AcceptedSender.objects.filter(user_id=user_id, actor_id=actor_id).delete()


@periodic.when(lambda now: requests.answered())
def finish_requests() -> None:
    for _ in range(_ROUNDS):
        request = requests.answered().first()
        if request is None:
            return
        _finish_batch(request.user_id)


def _answer(user_id: int, which: Q, answer: str) -> int:
    with atomic("notifications"):
        Inbox.objects.lock([user_id])
        waiting = Request.objects.filter(which, user_id=user_id, answer="")
        if answer == "accept":
            actor_ids = waiting.values_list("actor_id", flat=True)
            senders = [AcceptedSender(user_id=user_id, actor_id=id) for id in actor_ids]
            AcceptedSender.objects.bulk_create(senders, ignore_conflicts=True)
        number = waiting.update(answer=answer)
    if number:
        _finish_batch(user_id)
    return number


def _finish_batch(user_id: int) -> None:
    with atomic("notifications"):
        changes = Changes([user_id])
        answered = requests.answered().filter(user_id=user_id)
        answers = dict(answered.values_list("actor_id", "answer")[:BATCH])
        held = Notification.objects.filter(
            user_id=user_id, actor_id__in=answers, held_state__isnull=False
        )
        rows = read_rows(held.order_by("actor_id"), limit=BATCH)
        accepted = [row for row in rows if answers[row.actor_id] == "accept"]
        changes.release(accepted)
        changes.mark_read(read_in_chats().filter(id__in=[row.id for row in accepted]))
        changes.update([row for row in rows if answers[row.actor_id] != "accept"], State.DROPPED)
        if len(rows) < BATCH:
            answered.filter(actor_id__in=answers).delete()
        changes.save()
    announce_unread([user_id])
