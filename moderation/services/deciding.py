"""Moderators take and undo actions, decide on appeals, and write notes. Users appeal."""

from collections.abc import Collection
from datetime import datetime, timedelta
from itertools import batched

from django.utils import timezone
from django.utils.translation import gettext as _

from common.database.transactions import atomic
from common.errors import Conflict, no_such
from common.ids import MAX_ID, new_id
from grpc_services.clients import enforcement
from grpc_services.clients.calls import MAX_IDS
from messaging.events import ReportsClosed
from messaging.outbox import publish
from moderation import permissions, selectors
from moderation.log_texts import Facts
from moderation.models import (
    ACCOUNT_KINDS,
    OPEN_APPEAL,
    REMOVAL_KINDS,
    TWEET_KINDS,
    Action,
    Case,
    Kind,
    Reason,
)
from moderation.permissions import Moderator
from moderation.services.cases import (
    lock_case,
    log,
    open_case,
    recount_open_reports_and_appeals,
    request_moderators,
)
from moderation.services.enforcing import enforce
from moderation.services.subjects import find_subjects


def take_actions(
    moderator: Moderator,
    *kinds: str,
    user_id: int,
    reason: str = Reason.OTHER,
    explanation: str = "",
    tweet_ids: Collection[int] | None = None,
    seen: int = MAX_ID,
    duration: timedelta | None = None,
) -> list[Action]:
    """Atomically takes one action of each kind. The first action closes the open reports.

    An action's `due_at` is set if its effect is delayed. `seen` is an id generated when the
    moderator read the case. Later reports stay open, and a later action raises `Conflict`.
    `tweet_ids` defaults to the tweets in the reports that are being closed. A suspension or a limit
    ends after `duration`, and other actions ignore it.
    """
    username = _authorize(moderator, *kinds, user_id=user_id)
    subjects = {
        kind: find_subjects(kind, user_id=user_id, selected_ids=tweet_ids, seen=seen)
        for kind in kinds
    }
    actions = []
    with atomic("moderation"):
        case = open_case(user_id, username)
        if later_action := case.actions.filter(id__gt=seen).first():
            raise Conflict(
                _("%(moderator)s has just decided on this account; read that first")
                % {"moderator": later_action.moderator}
            )
        now = timezone.now()
        for kind in kinds:
            action = case.actions.create(
                id=new_id(),
                moderator=moderator.username,
                kind=kind,
                reason=reason,
                explanation=explanation,
                **subjects[kind]._asdict(),
                ends_at=now + duration if duration and kind in ACCOUNT_KINDS else None,
                due_at=now,
            )
            reports = case.reports.filter(closed_at=None, id__lte=seen)
            num_closed = reports.update(closed_at=now, closed_by=action)
            if kind == Kind.DISMISS and not num_closed:
                raise Conflict(_("there is no open report to dismiss"))
            _log(moderator, kind, action, _collect_facts(action, num_closed), explanation)
            _notify_reporters(action)
            actions.append(action)
        recount_open_reports_and_appeals(case)
    for action in actions:
        enforce(action)
    return actions


def undo(moderator: Moderator, *, user_id: int, action_id: int) -> Action:
    """Lifts the action and opens its reports again. Idempotent."""
    action = _get_action(moderator, user_id, action_id)
    if action.kind in REMOVAL_KINDS:
        raise Conflict(_("a removal cannot be undone"))
    with atomic("moderation"):
        lock_case(user_id)
        now = timezone.now()
        if Action.objects.filter(id=action_id, undone_at=None).update(undone_at=now, due_at=now):
            action.reports.update(closed_at=None, closed_by=None)
            recount_open_reports_and_appeals(action.case)
            _log(moderator, "undo", action, {"kind": action.kind})
    action.undone_at = action.due_at = now
    enforce(action)
    return action


def grant(moderator: Moderator, *, user_id: int, action_id: int, response: str = "") -> Action:
    """Grants an appeal, which lifts the action. Its reports stay closed.

    Removed tweets and uploads are not restored, but their author may post or import them again.
    """
    action = _get_action(moderator, user_id, action_id)
    now = timezone.now()
    _close_appeal(moderator, "grant", action, response, undone_at=now, due_at=now)
    enforce(action)
    return action


def uphold(moderator: Moderator, *, user_id: int, action_id: int, response: str = "") -> None:
    """Refuses an appeal, so the action remains in effect."""
    action = _get_action(moderator, user_id, action_id)
    _close_appeal(moderator, "uphold", action, response, upheld_at=timezone.now())


def _close_appeal(
    moderator: Moderator, step: str, action: Action, response: str, **values: datetime
) -> None:
    """Closes the appeal. Repeating a decision changes nothing; reversing it raises `Conflict`."""
    with atomic("moderation"):
        lock_case(action.case_id)
        if Action.objects.filter(OPEN_APPEAL, id=action.id).update(response=response, **values):
            recount_open_reports_and_appeals(action.case)
            _log(moderator, step, action, {"kind": action.kind}, response)
        action.refresh_from_db()
    if action.appealed_at is None:
        raise Conflict(_("this decision has no appeal"))
    if (step == "grant") != bool(action.undone_at):
        raise Conflict(_("another moderator has just decided on this appeal; read that first"))


def write_note(moderator: Moderator, case: Case, text: str) -> None:
    """Repeating the newest note changes nothing, so a form that is sent twice saves one."""
    with atomic("moderation"):
        notes = open_case(case.id, case.username).notes
        newest = notes.order_by("-id").values_list("moderator", "text").first()
        if newest == (moderator.username, text):
            return
        notes.create(id=new_id(), moderator=moderator.username, text=text)
        log("note", "", moderator=moderator.username, user_id=case.id, notifies=False)


def appeal(*, user_id: int, action_id: int, text: str) -> Action:
    """Puts the user's only appeal into the queue. Repeating the same text changes nothing."""
    with atomic("moderation"):
        lock_case(user_id)
        action = selectors.actions_visible_to(user_id).filter(id=action_id).first()
        if action is None:
            raise no_such("action")
        if action.appeal_text == text:
            return action
        if action.appealed_at:
            raise Conflict(_("you have already appealed against this decision"))
        if action.undone_at:
            raise Conflict(_("this decision was undone, so it needs no appeal"))
        action.save_appeal(text)
        recount_open_reports_and_appeals(action.case)
        request_moderators(user_id)
    return action


def _notify_reporters(action: Action) -> None:
    reporters = action.reports.exclude(reporter_id=None).values_list("reporter_id").distinct()
    events = (
        ReportsClosed(id=new_id(), reporter_ids=tuple(ids), at=timezone.now())
        for ids in batched([id for (id,) in reporters if id], MAX_IDS)
    )
    publish(*events, service="moderation")


def _authorize(moderator: Moderator, *kinds: str, user_id: int) -> str:
    """Checks that the moderator may take these actions. Returns the account's username."""
    account_status = enforcement.get_standings([user_id]).get(user_id)
    target_is_staff = account_status is not None and account_status.is_staff
    for kind in kinds:
        permissions.decide.check(moderator, kind, user_id=user_id, target_is_staff=target_is_staff)
    if account_status is None and kinds != (Kind.DISMISS,):
        raise Conflict(_("this account is deleted; dismiss its reports"))
    return account_status.username if account_status else ""


def _get_action(moderator: Moderator, user_id: int, action_id: int) -> Action:
    action = Action.objects.filter(id=action_id, case=user_id).first()
    if action is None:
        raise no_such("action")
    _authorize(moderator, action.kind, user_id=user_id)
    return action


def _collect_facts(action: Action, num_closed: int) -> Facts:
    facts = Facts(num_closed=num_closed)
    if action.kind != Kind.DISMISS:
        facts["reason"] = action.reason
    if action.ends_at:
        facts["ends_at"] = action.ends_at.isoformat()
    if action.kind in TWEET_KINDS:
        facts["tweet_ids"] = action.tweet_ids
    return facts


def _log(moderator: Moderator, step: str, action: Action, facts: Facts, detail: str = "") -> None:
    log(
        step,
        detail,
        facts=facts | {"action_id": action.id},
        moderator=moderator.username,
        user_id=action.case_id,
        notifies=action.kind != Kind.DISMISS,
    )
