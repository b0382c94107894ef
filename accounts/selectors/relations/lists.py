"""Reads of lists of people. They omit deleted members and, by default, suspended members."""

from collections.abc import Collection

from django.db.models import Count, QuerySet

from accounts import permissions
from accounts.models import ListMember, PeopleList
from accounts.selectors.people import Person, list_side
from common.http.pagination import Page, cut_page
from common.ids import MAX_ID


def get_list(list_id: int, *, user_id: int) -> PeopleList:
    """Returns one of the user's lists, or raises `NotFound`."""
    row = PeopleList.objects.filter(id=list_id).first()
    permissions.use_list.check(user_id=user_id, owner_id=row.user_id if row else None)
    assert row is not None  # the permission check has raised otherwise
    return row


def list_lists(
    user_id: int, *, member_id: int | None, cursor: int | None, limit: int
) -> Page[PeopleList]:
    """Returns the user's lists, newest first. `member_id` selects the lists with that member."""
    rows = PeopleList.objects.filter(user_id=user_id, id__lt=cursor or MAX_ID)
    if member_id is not None:
        memberships = ListMember.objects.filter(user_id=user_id, target_id=member_id)
        rows = rows.filter(id__in=memberships.values("list_id"))
    return cut_page(list(rows.order_by("-id")[: limit + 1]), limit, key=lambda row: row.id)


def count_members(list_ids: Collection[int]) -> dict[int, int]:
    """Returns the number of members by list id. Empty lists are left out."""
    return dict(_members(list_ids).values_list("list_id").annotate(Count("id")))


def get_member_ids(list_id: int, *, user_id: int) -> list[int]:
    get_list(list_id, user_id=user_id)
    return list(_members([list_id]).values_list("target_id", flat=True))


def list_members(
    list_id: int,
    *,
    user_id: int,
    among: Collection[int] | None,
    cursor: int | None,
    limit: int,
    with_suspended: bool = False,
) -> Page[Person]:
    """Returns a page of the list's members, most recently added first.

    `cursor` is a row's id, or a member's user id, by which Mastodon's apps page. A user is older
    than their row, so the id of a removed member repeats nobody, but may skip members.
    """
    get_list(list_id, user_id=user_id)
    rows = ListMember.objects.filter(list_id=list_id)
    if cursor is not None:
        cursor = rows.filter(target_id=cursor).values_list("id", flat=True).first() or cursor
    if among is not None:
        rows = rows.filter(target_id__in=among)
    return list_side(rows, "target", user_id, cursor, limit, with_suspended=with_suspended)


def _members(list_ids: Collection[int]) -> QuerySet[ListMember]:
    return ListMember.objects.filter(list_id__in=list_ids, target__suspended_at=None)
