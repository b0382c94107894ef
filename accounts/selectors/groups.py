"""Reads groups and their members."""

from collections.abc import Collection, Iterator
from typing import Any, NamedTuple

from django.db.models import Exists, OuterRef, QuerySet

from accounts import permissions
from accounts.models import MemberGroup, Membership, User
from accounts.selectors.people import Person, list_side
from common.database.queries import IN_IDS, fetch, find_row
from common.database.transactions import execute_with_values
from common.errors import no_such
from common.http.pagination import Page
from grpc_services.clients.groups import Group, Reader
from grpc_services.domain.constants import MAX_RECIPIENTS, GroupRole

# `is_leader` is null for somebody who is no member.
_COLUMNS = """
    person.id, person.handle IS NULL, own.id, slug, name, is_closed, archived_at IS NOT NULL, (
        SELECT is_leader FROM accounts_membership WHERE user_id = person.id AND group_id = own.id
    )
"""
_OF_USER_SQL = f"""
SELECT {_COLUMNS} FROM accounts_user person, accounts_membergroup own WHERE person.id = %(user_id)s
"""  # noqa: S608 no user input
_SOME_OF_USER_SQL = f"{_OF_USER_SQL} AND own.id {IN_IDS}"
_OF_READERS_SQL = f"""
WITH asked (user_id, group_id) AS ({{rows}})
SELECT {_COLUMNS} FROM asked
JOIN accounts_user person ON person.id = asked.user_id
JOIN accounts_membergroup own ON own.id = asked.group_id
"""  # noqa: S608 no user input
_OWN_SQL = """
SELECT own.id, slug, name, is_closed, archived_at IS NOT NULL, is_leader, read_up_to
FROM accounts_membership JOIN accounts_membergroup own ON own.id = group_id
WHERE user_id = %(user_id)s
"""
_COUNTS_SQL = f"""
SELECT group_id, count(*) FROM accounts_membership WHERE group_id {IN_IDS} GROUP BY group_id
"""  # noqa: S608 no user input
_LEADERS_SQL = """
SELECT user_id FROM accounts_membership WHERE group_id = %(group_id)s AND is_leader
ORDER BY id LIMIT %(limit)s
"""


class Access(NamedTuple):
    """A group, and what one user is in it."""

    group: MemberGroup
    user: User
    membership: Membership | None

    @property
    def is_leader(self) -> bool:
        return bool(self.membership and self.membership.is_leader)

    @property
    def may_manage(self) -> bool:
        return permissions.manage_group.allows(
            is_leader=self.is_leader, is_administrator=self.user.is_administrator
        )

    def check_may_manage(self) -> None:
        permissions.manage_group.check(
            is_leader=self.is_leader, is_administrator=self.user.is_administrator
        )

    def check_may_read(self) -> None:
        permissions.read_group.check(
            is_closed=self.group.is_closed,
            is_member=bool(self.membership),
            is_local=self.user.handle is None,
        )


def get_access(group_id: int, *, user_id: int) -> Access:
    return _with_user(find_row(MemberGroup, id=group_id), user_id)


def get_access_by_slug(slug: str, *, user_id: int) -> Access:
    return _with_user(find_row(MemberGroup, slug=slug.lower()), user_id)


def _with_user(group: MemberGroup | None, user_id: int) -> Access:
    user = find_row(User, id=user_id)
    permissions.use_account.check(user)
    assert user  # the check has raised otherwise
    if group is None:
        raise no_such("group")
    return Access(group, user, find_row(Membership, user_id=user_id, group_id=group.id))


def role_of(is_leader: bool | None) -> GroupRole | None:
    """Takes None for somebody who is no member."""
    return None if is_leader is None else "leader" if is_leader else "member"


def get_readable_groups(readers: Collection[Reader]) -> dict[Reader, Group]:
    """Uses a prepared statement for a single user, as each page with a group post has."""
    user_ids = {reader.user_id for reader in readers}
    if len(user_ids) == 1:
        ids = [reader.group_id for reader in readers]
        rows = fetch("accounts", _SOME_OF_USER_SQL, user_id=user_ids.pop(), ids=ids)
    else:
        rows = execute_with_values("accounts", _OF_READERS_SQL, readers)
    return {Reader(user_id, group.id): group for user_id, group in _keep_readable(rows)}


def list_readable(user_id: int) -> list[Group]:
    return [group for _, group in _keep_readable(fetch("accounts", _OF_USER_SQL, user_id=user_id))]


def check_readable(group_id: int, *, user_id: int) -> None:
    if not get_readable_groups([Reader(user_id, group_id)]):
        get_access(group_id, user_id=user_id).check_may_read()  # it raises the reason


def _keep_readable(rows: Collection[tuple[Any, ...]]) -> Iterator[tuple[int, Group]]:
    for user_id, is_local, id, slug, name, is_closed, is_archived, is_leader in rows:
        role = role_of(is_leader)
        if permissions.read_group.allows(
            is_closed=bool(is_closed), is_member=bool(role), is_local=bool(is_local)
        ):
            yield user_id, Group(id, slug, name, bool(is_closed), bool(is_archived), role)


def list_own(user_id: int) -> dict[Group, int]:
    """Maps the user's groups to the position up to which the user has read them."""
    rows = fetch("accounts", _OWN_SQL, user_id=user_id)
    return {
        Group(id, slug, name, bool(is_closed), bool(is_archived), role_of(is_leader)): read_up_to
        for id, slug, name, is_closed, is_archived, is_leader, read_up_to in rows
    }


def get_member_ids(group_ids: Collection[int], *, with_bell: bool = False) -> dict[int, list[int]]:
    rows = Membership.objects.filter(
        group_id__in=group_ids, user__suspended_at=None, **({"notifies": True} if with_bell else {})
    )
    member_ids: dict[int, list[int]] = {}
    for group_id, user_id in rows.values_list("group_id", "user_id"):
        member_ids.setdefault(group_id, []).append(user_id)
    return member_ids


def count_members(group_ids: Collection[int]) -> dict[int, int]:
    """Returns the number of members by group, with suspended ones. Empty groups are left out."""
    return dict(fetch("accounts", _COUNTS_SQL, ids=list(group_ids)))


def list_leader_ids(group_id: int) -> list[int]:
    """Returns the first leaders, as many as one chat can have."""
    rows = fetch("accounts", _LEADERS_SQL, group_id=group_id, limit=MAX_RECIPIENTS)
    return [id for (id,) in rows]


def list_members(
    group_id: int, *, user_id: int, cursor: int | None, limit: int
) -> Page[tuple[Person, Membership]]:
    """Returns a page of the members, the newest first.

    It includes suspended and blocked people, so that everybody knows who reads the group.
    `cursor` may also be a member's id, by which Mastodon's apps page.
    """
    access = get_access(group_id, user_id=user_id)
    if not access.may_manage:
        access.check_may_read()
    rows = Membership.objects.filter(group_id=group_id)
    if cursor is not None:
        cursor = rows.filter(user_id=cursor).values_list("id", flat=True).first() or cursor
    page = list_side(rows, "user", user_id, cursor, limit, with_suspended=True)
    listed_rows = rows.filter(user_id__in=[person.user.id for person in page.items])
    by_user = {row.user_id: row for row in listed_rows}
    members = [
        (person, by_user[person.user.id]) for person in page.items if person.user.id in by_user
    ]
    return Page(members, page.next)


def select_managed(user: User) -> QuerySet[MemberGroup]:
    """Selects the groups to which the user can add people."""
    groups = MemberGroup.objects.filter(archived_at=None).order_by("name")
    if permissions.manage_group.allows(is_leader=False, is_administrator=user.is_administrator):
        return groups
    leaders = Membership.objects.filter(group_id=OuterRef("id"), user_id=user.id, is_leader=True)
    return groups.filter(Exists(leaders))


def list_claims() -> list[str]:
    return list(MemberGroup.objects.exclude(claim="").values_list("claim", flat=True).distinct())
