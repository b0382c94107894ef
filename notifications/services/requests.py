"""Changes a recipient's policy, and accepts or dismisses the requests that it causes.

A decision is first stored in the `Request` row. It is applied to one batch of notifications
immediately, and the relay handles the rest. So the response time does not depend on how many
notifications are held.
"""

from collections.abc import Collection, Mapping

from common.database.index_order import newest_of
from common.database.transactions import atomic
from common.errors import no_such
from grpc_services.clients.accounts import Pair
from messaging import periodic
from notifications import requests
from notifications.announcing import announce_unread
from notifications.models import RULES, AcceptedSender, Inbox, Notification, Policy, Request, State
from notifications.policy import get_policy
from notifications.selectors import read_rows, select_already_read_in_chat
from notifications.services.writing import Changes, create_inboxes

# The number of requests, and of notifications, that one transaction finishes.
BATCH_SIZE = 500
# The maximum number of batches per call of `finish_requests`.
_MAX_BATCHES = 20

_DISMISS_THIS_AND_OLDER = "all"  # a stored value of `Request.answer`


def change_policy(*, user_id: int, actions_by_rule: Mapping[str, object]) -> Policy:
    """Updates the user's policy. Rules that are not in `actions_by_rule` keep their values."""
    create_inboxes([user_id])
    with atomic("notifications"):
        if not Inbox.objects.lock([user_id]):
            raise no_such("account")
        policy = get_policy(user_id)
        for rule, action in actions_by_rule.items():
            setattr(policy, rule, action)
        if any(getattr(policy, rule) != "show" for rule in RULES):
            policy.save()
        else:
            Policy.objects.filter(user_id=user_id).delete()
    return policy


def accept_requests(*, user_id: int, ids: Collection[int]) -> int:
    """Shows the actors' held and future notifications. Returns the number of requests."""
    return _decide(user_id, ids, "accept")


def dismiss_requests(*, user_id: int, ids: Collection[int]) -> int:
    """Drops the requests' notifications. Returns the number of requests."""
    return _decide(user_id, ids, "dismiss")


def dismiss_all_requests(*, user_id: int, up_to: int) -> None:
    """Marks only the newest request. `_finish_batch` later dismisses the older requests too."""
    _decide(user_id, _find_undecided(user_id, up_to=up_to, limit=1), _DISMISS_THIS_AND_OLDER)


def forget_acceptances(pairs: Collection[Pair]) -> None:
    """Makes the policy apply again to these pairs of a recipient and an actor."""
    for user_id, actor_id in pairs:
        AcceptedSender.objects.filter(user_id=user_id, actor_id=actor_id).delete()


@periodic.when(lambda now: requests.select_decided())
def finish_requests() -> None:
    for _ in range(_MAX_BATCHES):
        request = requests.select_decided().first()
        if request is None:
            return
        _finish_batch(request.user_id)


def _decide(user_id: int, ids: Collection[int], decision: str) -> int:
    with atomic("notifications"):
        Inbox.objects.lock([user_id])
        open_requests = Request.objects.filter(id__in=ids, user_id=user_id, answer="")
        if decision == "accept":
            actor_ids = open_requests.values_list("actor_id", flat=True)
            senders = [AcceptedSender(user_id=user_id, actor_id=id) for id in actor_ids]
            AcceptedSender.objects.bulk_create(senders, ignore_conflicts=True)
        number = open_requests.update(answer=decision)
    if number:
        _finish_batch(user_id)
    return number


def _finish_batch(user_id: int) -> None:
    with atomic("notifications"):
        changes = Changes(Inbox.objects.lock([user_id]))
        decided_requests = requests.select_decided().filter(user_id=user_id)
        if newest := decided_requests.filter(answer=_DISMISS_THIS_AND_OLDER).last():
            _dismiss_older(newest)
        decisions = dict(
            decided_requests.exclude(answer=_DISMISS_THIS_AND_OLDER).values_list(
                "actor_id", "answer"
            )[:BATCH_SIZE]
        )
        held_rows = Notification.objects.filter(
            user_id=user_id, actor_id__in=decisions, held_state__isnull=False
        )
        rows = read_rows(held_rows.order_by("actor_id"), limit=BATCH_SIZE)
        accepted_rows = [row for row in rows if decisions[row.actor_id] == "accept"]
        changes.release(accepted_rows)
        changes.mark_read(
            select_already_read_in_chat().filter(id__in=[row.id for row in accepted_rows])
        )
        changes.update([row for row in rows if decisions[row.actor_id] != "accept"], State.DROPPED)
        if len(rows) < BATCH_SIZE:
            Request.objects.filter(user_id=user_id, actor_id__in=decisions).delete()
        changes.save()
    announce_unread([user_id])


def _dismiss_older(request: Request) -> None:
    """Dismisses a batch of the older requests. The last batch includes this request."""
    ids = _find_undecided(request.user_id, up_to=request.id, limit=BATCH_SIZE)
    if len(ids) < BATCH_SIZE:
        ids.append(request.id)
    Request.objects.filter(id__in=ids).update(answer="dismiss")


def _find_undecided(user_id: int, *, up_to: int, limit: int) -> list[int]:
    rows = newest_of(Request.objects.filter(answer="", id__lte=up_to), "user_id", user_id)
    return list(rows.values_list("id", flat=True)[:limit])
