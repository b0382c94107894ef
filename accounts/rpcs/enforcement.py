"""The calls by which moderation reads and restricts accounts."""

from collections.abc import Collection

from accounts import selectors, services
from accounts.models import LIMIT, SUSPEND
from grpc_services.clients import enforcement
from grpc_services.requests import check_option

enforcement.alert_moderators.implement(services.alert_of_cases)


@enforcement.get_standings.implement
def get_standings(user_ids: Collection[int]) -> dict[int, enforcement.Standing]:
    return {
        row.id: enforcement.Standing(
            username=row.public_name,
            is_staff=row.has_privileges,
            is_suspended=not row.is_active,
            is_limited=row.limited,
            is_unconfirmed=not row.has_trusted_email,
        )
        for row in selectors.get_accounts(user_ids)
    }


@enforcement.find_user_ids.implement
def find_user_ids(usernames: Collection[str]) -> dict[str, int]:
    return {row.public_name.lower(): row.id for row in selectors.get_accounts_named(usernames)}


@enforcement.restrict.implement
def restrict(
    *, action_id: int, user_id: int, kind: str, is_lifted: bool, by_moderator: bool = False
) -> None:
    check_option("kind", kind, (LIMIT, SUSPEND))
    services.restrict(
        action_id=action_id,
        user_id=user_id,
        kind=kind,
        is_lifted=is_lifted,
        by_moderator=by_moderator,
    )
