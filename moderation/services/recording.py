"""Records the actions that staff took on the admin's pages of users, tweets, media and trends."""

from collections.abc import Sequence

from common.database.transactions import atomic
from grpc_services.clients import enforcement
from messaging.events import DomainsModerated, StaffActed, StaffAdministered, TrendModerated
from moderation.log_texts import Facts
from moderation.models import Action, Case, Kind, LogEntry
from moderation.services.cases import lock_case, log, open_case, recount_open_reports_and_appeals
from moderation.services.enforcing import enforce


def record(events: Sequence[StaffActed]) -> None:
    """Logs the actions. Each entry has its event's id, so a repeated event changes nothing."""
    account_statuses = enforcement.get_standings({event.user_id for event in events})
    for event in events:
        with atomic("moderation"):
            lock_case(event.user_id)
            if LogEntry.objects.filter(id=event.id).exists():
                continue
            account_status = account_statuses.get(event.user_id)
            case = open_case(event.user_id, account_status.username) if account_status else None
            is_action = event.kind not in ("rename", "revoke_names")  # these are only logged
            if case and is_action:
                _write_actions(case, event)
            log(
                event.kind,
                ", ".join(map(str, event.subject_ids)),
                id=event.id,
                moderator=event.moderator,
                user_id=event.user_id,
                notifies=case is not None and is_action,
            )
    for action in Action.objects.filter(id__in=[event.id for event in events]).exclude(due_at=None):
        enforce(action)


def record_administration(events: Sequence[StaffAdministered]) -> None:
    """Logs the events. It also opens each member's case, from which the log reads the username."""
    standings = enforcement.get_standings({event.user_id for event in events if event.user_id})
    for user_id, standing in standings.items():
        with atomic("moderation"):
            open_case(user_id, standing.username)
    for event in events:
        facts = Facts(tweet_id=event.tweet_id) if event.tweet_id else Facts()
        if event.new_role:
            facts |= {"old_role": event.old_role, "new_role": event.new_role}
        _log_once(event, event.detail, facts=facts, user_id=event.user_id or 0)


def record_trends(events: Sequence[TrendModerated]) -> None:
    for event in events:
        if event.tweet_id:
            _log_once(event, "", facts={"tweet_id": event.tweet_id})
        else:
            _log_once(event, f"#{event.tag}")


def record_domains(events: Sequence[DomainsModerated]) -> None:
    for event in events:
        _log_once(event, "; ".join(event.rules))


def _log_once(
    event: TrendModerated | DomainsModerated | StaffAdministered,
    detail: str,
    *,
    facts: Facts | None = None,
    user_id: int = 0,
) -> None:
    """Logs a change without notifying anybody."""
    with atomic("moderation"):
        lock_case(user_id)
        if not LogEntry.objects.filter(id=event.id).exists():
            log(
                event.kind,
                detail,
                facts=facts,
                id=event.id,
                moderator=event.moderator,
                user_id=user_id,
                notifies=False,
            )


def _write_actions(case: Case, event: StaffActed) -> None:
    """Gives an action the id of its log entry, which tells readers that it has no reason."""
    if event.kind != "restore":
        values: dict[str, object] = {"moderator": event.moderator, "kind": event.kind}
        texts = dict(zip(map(str, event.subject_ids), event.texts, strict=False))
        if event.kind == Kind.REMOVE:
            values |= {"tweet_ids": event.subject_ids, "media_ids": event.media_ids, "texts": texts}
        elif event.kind == Kind.REMOVE_PREVIEW:
            values |= {"tweet_ids": event.subject_ids, "link_keys": event.link_keys, "texts": texts}
            values["due_at"] = event.at  # `enforce` still has to ban the links
        elif event.kind == Kind.REMOVE_MEDIA:
            values["media_ids"] = event.subject_ids
        case.actions.update_or_create(id=event.id, defaults=values)
        return
    # These are the ids of the suspensions to undo. A restore may arrive before its suspension's
    # event, so create the missing actions.
    for id in event.subject_ids:
        case.actions.get_or_create(id=id, defaults={"kind": Kind.SUSPEND})
    case.actions.filter(id__in=event.subject_ids, undone_at=None).update(undone_at=event.at)
    recount_open_reports_and_appeals(case)
