"""Enforces actions in the accounts, tweets and media services, and lifts expired actions.

An action commits with `due_at` set. The request calls the other service and then clears `due_at`.
After a crash or an outage, the relay repeats the call.
"""

import logging
from datetime import datetime

from django.db.models import Min, QuerySet
from django.utils import timezone

from common.database.transactions import atomic
from common.errors import OUTAGES, Conflict, Unavailable
from common.languages import in_english
from common.observability.metrics import MODERATION_WAIT
from grpc_services.clients import enforcement
from messaging import periodic
from messaging.watches import Now
from moderation.models import ACCOUNT_KINDS, REMOVAL_KINDS, Action, Case, Kind
from moderation.services import cases

_BATCH_SIZE = 100

log = logging.getLogger(__name__)


def enforce(action: Action) -> None:
    """Applies the action in the other services. During an outage `due_at` stays set. Idempotent."""
    is_undone = action.undone_at is not None
    try:
        with in_english():  # the moderators' log stores a refusal
            _apply(action, is_lifted=action.is_lifted)
    except (Unavailable, *OUTAGES) as error:
        log.warning("action %s waits for a service: %s", action.id, error)
        return
    except Conflict as error:  # two administrators have suspended each other at once
        _undo_refused(action, reason=str(error))
        return
    # An action that was undone during the call stays due.
    Action.objects.filter(id=action.id, undone_at__isnull=not is_undone).update(due_at=None)
    action.due_at = None


def _undo_refused(action: Action, *, reason: str) -> None:
    """Undoes an action that had no effect. A retry could suspend the account months later."""
    now = timezone.now()
    with atomic("moderation"):
        cases.lock_case(action.case_id)
        if Action.objects.filter(id=action.id, undone_at=None).update(undone_at=now, due_at=None):
            action.reports.update(closed_at=None, closed_by=None)
            cases.recount_open_reports_and_appeals(action.case)
            cases.log(
                "undo",
                "",
                facts={"action_id": action.id, "kind": action.kind, "refusal": reason},
                moderator=action.moderator,
                user_id=action.case_id,
                notifies=True,
            )
    action.undone_at, action.due_at = now, None


def _apply(action: Action, *, is_lifted: bool) -> None:
    if action.kind in ACCOUNT_KINDS:
        enforcement.restrict(
            action_id=action.id,
            user_id=action.case_id,
            kind=action.kind,
            is_lifted=is_lifted,
            by_moderator=True,
        )
    elif action.kind == Kind.SENSITIVE:
        enforcement.mark_sensitive(action.tweet_ids, action_id=action.id, is_lifted=is_lifted)
    elif action.kind == Kind.REMOVE_PREVIEW:
        enforcement.ban_links(action.link_keys or (), action_id=action.id, is_lifted=is_lifted)
        if not is_lifted:
            enforcement.remove_previews(action.tweet_ids)
    elif action.kind in REMOVAL_KINDS:
        if action.tweet_ids and not is_lifted:
            enforcement.remove_tweets(action.tweet_ids, user_id=action.case_id)
        elif action.tweet_ids:
            enforcement.allow_import(
                _find_tweets_to_allow_importing(action), user_id=action.case_id
            )
        enforcement.remove_media(action.media_ids or (), is_lifted=is_lifted)


def _find_tweets_to_allow_importing(action: Action) -> set[int]:
    """Returns the action's tweets, except those that another active removal also covers."""
    active_removals = Action.objects.filter(case=action.case_id, kind=Kind.REMOVE, undone_at=None)
    return set(action.tweet_ids).difference(*active_removals.values_list("tweet_ids", flat=True))


def _expired_actions(now: datetime | Now) -> QuerySet[Action]:
    actions = Action.objects.filter(ends_at__isnull=False, has_ended=False)
    return actions.filter(ends_at__lte=now).order_by("ends_at")


@periodic.every(periodic.GAUGE_SECONDS)
@periodic.when(lambda now: Action.objects.exclude(due_at=None).order_by("due_at"), _expired_actions)
def enforce_due_actions() -> None:
    """Retries the due actions, lifts the expired actions, and measures the waiting times."""
    due_actions = Action.objects.exclude(due_at=None)
    # The metric's label "effects" stands for the actions that are not enforced yet.
    _report_age("effects", due_actions.aggregate(oldest=Min("due_at"))["oldest"])
    _report_age("queue", Case.objects.aggregate(oldest=Min("waiting_since"))["oldest"])
    # The order is random, so that actions that keep failing do not starve the others.
    for action in due_actions.order_by("?")[:_BATCH_SIZE]:
        enforce(action)
    # `due_at` marks only the actions that are not enforced yet, so expiry has its own query.
    for action in _expired_actions(timezone.now())[:_BATCH_SIZE]:
        _apply(action, is_lifted=True)
        Action.objects.filter(id=action.id).update(has_ended=True)


def _report_age(label: str, since: datetime | None) -> None:
    MODERATION_WAIT.labels(label).set((timezone.now() - since).total_seconds() if since else 0)
