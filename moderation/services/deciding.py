"""Moderators take, undo and uphold actions, and write notes. The person concerned answers."""

from collections.abc import Collection

from django.utils import timezone

from common.db import atomic
from common.errors import Conflict, Invalid, no_such
from common.ids import MAX_ID, new_id
from grpc_services.clients import enforcement
from moderation import permissions, selectors
from moderation.models import FINAL, ON_TWEETS, Action, Case, Kind, Reason, Snapshot
from moderation.permissions import Moderator
from moderation.services.cases import lock_case, log, open_case, summarize
from moderation.services.enforcing import enforce


def act(
    moderator: Moderator,
    kind: str,
    *,
    user_id: int,
    reason: str = Reason.OTHER,
    explanation: str = "",
    tweet_ids: Collection[int] | None = None,
    seen: int = MAX_ID,
) -> Action:
    """Takes an action and closes the open reports. Its `due_at` is set if the effect is delayed.

    `seen` is an id of the time when the moderator read the case. Later reports stay open, and a
    later action raises `Conflict`. `tweet_ids` are by default those of the reports that it closes.
    """
    username = _check(moderator, kind, user_id)
    with atomic("moderation"):
        case = open_case(user_id, username)
        if later := case.actions.filter(id__gt=seen).first():
            raise Conflict(f"{later.moderator} has just decided on this account; read that first")
        now = timezone.now()
        action = case.actions.create(
            id=new_id(),
            moderator=moderator.username,
            kind=kind,
            reason=reason,
            explanation=explanation,
            tweet_ids=_choose_tweets(case, kind, tweet_ids, seen),
            due_at=now,
        )
        reports = case.reports.filter(closed_at=None, id__lte=seen)
        closed = reports.update(closed_at=now, closed_by=action)
        if kind == Kind.DISMISS and not closed:
            raise Conflict("there is no open report to dismiss")
        summarize(case)
        _log(moderator, kind, action, _describe(action, closed))
    enforce(action)
    return action


def undo(moderator: Moderator, *, user_id: int, action_id: int) -> Action:
    """Lifts the action and opens its reports again. Idempotent."""
    action = _get_action(moderator, user_id, action_id)
    if action.kind in FINAL:
        raise Conflict("a removal cannot be undone")
    with atomic("moderation"):
        lock_case(user_id)
        now = timezone.now()
        if Action.objects.filter(id=action_id, undone_at=None).update(undone_at=now, due_at=now):
            action.reports.update(closed_at=None, closed_by=None)
            summarize(action.case)
            _log(moderator, "undo", action, action.kind)
    action.undone_at = action.due_at = now
    enforce(action)
    return action


def uphold(moderator: Moderator, *, user_id: int, action_id: int) -> None:
    """Keeps an action after its answer, which leaves the queue. Idempotent."""
    action = _get_action(moderator, user_id, action_id)
    with atomic("moderation"):
        lock_case(user_id)
        undecided = Action.objects.filter(id=action_id, upheld_at=None, undone_at=None)
        if undecided.exclude(answered_at=None).update(upheld_at=timezone.now()):
            summarize(action.case)
            _log(moderator, "uphold", action, action.kind)


def write_note(moderator: Moderator, case: Case, text: str) -> None:
    with atomic("moderation"):
        notes = open_case(case.id, case.username).notes
        notes.create(id=new_id(), moderator=moderator.username, text=text)
        log("note", "", moderator=moderator.username, user_id=case.id, notifies=False)


def answer(*, user_id: int, action_id: int, text: str) -> Action:
    """Puts the user's one answer into the queue. Repeating the same text changes nothing."""
    with atomic("moderation"):
        lock_case(user_id)
        action = selectors.told_to(user_id).filter(id=action_id).first()
        if action is None:
            raise no_such("action")
        if action.answer == text:
            return action
        if action.answered_at:
            raise Conflict("you have already answered this decision")
        if action.undone_at:
            raise Conflict("this decision was undone, so it needs no answer")
        action.answer, action.answered_at = text, timezone.now()
        action.save(update_fields=["answer", "answered_at"])
        summarize(action.case)
    return action


def _check(moderator: Moderator, kind: str, user_id: int) -> str:
    """Returns the username."""
    standing = enforcement.get_standings([user_id]).get(user_id)
    of_staff = standing is not None and standing.is_staff
    permissions.decide.check(moderator, kind, user_id=user_id, of_staff=of_staff)
    if standing is None and kind != Kind.DISMISS:
        raise Conflict("this account is deleted; dismiss its reports")
    return standing.username if standing else ""


def _get_action(moderator: Moderator, user_id: int, action_id: int) -> Action:
    action = Action.objects.filter(id=action_id, case=user_id).first()
    if action is None:
        raise no_such("action")
    _check(moderator, action.kind, user_id)
    return action


def _choose_tweets(case: Case, kind: str, chosen: Collection[int] | None, seen: int) -> list[int]:
    """Only reported tweets of this person can be chosen."""
    reported = Snapshot.objects.filter(report__case=case, report__id__lte=seen)
    if chosen is None:
        reported = reported.filter(report__closed_at=None)
    else:
        reported = reported.filter(tweet_id__in=chosen)
    if kind not in ON_TWEETS:
        reported = reported.filter(is_message=False)
    newest = reported.exclude(tweet_id=None).order_by("-tweet_id").values_list("tweet_id")
    ids = [id for (id,) in newest.distinct()[: selectors.MAX_TWEETS + 1] if id]
    if kind in ON_TWEETS and not 0 < len(ids) <= selectors.MAX_TWEETS:
        raise Invalid(f"this action needs 1 to {selectors.MAX_TWEETS:,} reported tweets")
    return ids[: selectors.MAX_TWEETS]


def _describe(action: Action, closed: int) -> str:
    facts = [f"reports closed: {closed}"]
    if action.kind != Kind.DISMISS:
        facts.append(f"reason: {action.reason}")
    if action.kind in ON_TWEETS:
        facts.append(f"tweets: {', '.join(map(str, action.tweet_ids))}")
    return "; ".join(filter(None, [*facts, action.explanation]))


def _log(moderator: Moderator, step: str, action: Action, detail: str) -> None:
    log(
        step,
        f"action {action.id}; {detail}",
        moderator=moderator.username,
        user_id=action.case_id,
        notifies=action.kind != Kind.DISMISS,
    )
