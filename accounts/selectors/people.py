"""Users as one viewer sees them.

Suspended users are left out. With `with_suspended`, they have an empty profile instead, so that the
viewer can still block or remove them.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from typing import Any, Literal

from django.db.models import BigIntegerField, Exists, OuterRef, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from accounts import permissions
from accounts.models import Block, DomainBlock, FollowRequest, Mute, Note, PersonDomain
from accounts.selectors.relations.domain_blocks import has_remote_people
from accounts.selectors.relations.viewer import get_relations
from accounts.selectors.users import (
    find_hidden_users,
    find_suspended_account,
    get_accounts,
    get_user,
    get_users,
)
from common.database.index_order import newest_of
from common.database.queries import find_row
from common.errors import NotFound
from common.http.pagination import Page, cut_page
from common.ids import created_at
from grpc_services.clients.accounts import Relation, User

MAX_COUNTED_REQUESTS = 100


@dataclass(frozen=True, slots=True, kw_only=True)
class Person:
    """A user and the viewer's relation to them, which is None for an anonymous viewer."""

    user: User
    relation: Relation | None
    note: str | None = None  # the viewer's note; None if it was not read
    is_suspended: bool = False


def get_id(name: str, *, with_suspended: bool) -> int:
    """Returns the id of the user with this id or username, ignoring blocks. Raises `NotFound`."""
    return _get_named(name, with_suspended).user.id


def get_person(
    name: str, *, viewer_id: int | None, with_blockers: bool = False, with_suspended: bool = False
) -> Person:
    """Finds a user by id or username. Raises `NotFound`, also for a user who blocks the viewer."""
    person = _get_named(name, with_suspended and viewer_id is not None)
    if viewer_id is None:
        return person
    relation = get_relations(viewer_id, [person.user.id])[person.user.id]
    permissions.see_user.check(blocked_by=relation.blocked_by and not with_blockers)
    return _to_person(person.user, relation, is_suspended=person.is_suspended)


def get_profile(
    name: str, *, viewer_id: int | None, with_blockers: bool = False, with_suspended: bool = False
) -> Person:
    """Works like `get_person`, and adds the viewer's note.

    With `with_blockers`, it also finds users who block the viewer.
    """
    person = get_person(
        name, viewer_id=viewer_id, with_blockers=with_blockers, with_suspended=with_suspended
    )
    if viewer_id is None:
        return person
    note = find_row(Note, user_id=viewer_id, target_id=person.user.id)
    return replace(person, note=note.text if note else "")


def get_people(
    user_ids: Collection[int], *, viewer_id: int | None, with_suspended: bool = False
) -> dict[int, Person]:
    """Returns the existing users by id, each with the viewer's relation. Runs up to 3 queries."""
    users = get_users(user_ids)
    missing = set(user_ids) - users.keys() if with_suspended else ()
    suspended = {row.id: _empty_profile(row.id, row.public_name) for row in get_accounts(missing)}
    users |= suspended
    relations = {} if viewer_id is None else get_relations(viewer_id, users)
    return {
        id: _to_person(user, relations.get(id), is_suspended=id in suspended)
        for id, user in users.items()
    }


def get_profiles(user_ids: Sequence[int], *, viewer_id: int | None) -> list[Person]:
    """Returns the profiles in the given order.

    A user who blocks the viewer is left out, unless the block is mutual.
    """
    people = get_people(user_ids, viewer_id=viewer_id)
    notes = dict(
        Note.objects.filter(user_id=viewer_id or 0, target_id__in=people).values_list(
            "target_id", "text"
        )
    )
    return [
        replace(person, note=None if relation is None else notes.get(person.user.id, ""))
        for person in filter(None, map(people.get, user_ids))
        if (relation := person.relation) is None
        or permissions.see_user.allows(blocked_by=relation.blocked_by and not relation.blocking)
    ]


def count_requests(user_id: int) -> int:
    """Counts the pending follow requests that the user has received from active users.

    Only the newest `MAX_COUNTED_REQUESTS` requests are examined.
    """
    requests = newest_of(FollowRequest.objects.all(), "target_id", user_id)
    ids = list(requests.values_list("user_id", flat=True)[:MAX_COUNTED_REQUESTS])
    # This is a second query because a join would make PostgreSQL scan the whole table of users.
    return len(ids) - len(find_hidden_users(ids).user_ids)


def _get_named(name: str, with_suspended: bool) -> Person:
    try:
        return Person(user=get_user(name), relation=None)
    except NotFound:
        if with_suspended and (row := find_suspended_account(name)):
            return Person(
                user=_empty_profile(row.id, row.public_name), relation=None, is_suspended=True
            )
        raise


def _to_person(user: User, relation: Relation | None, *, is_suspended: bool) -> Person:
    """Builds a `Person`, whose profile is empty if the user blocks the viewer."""
    if relation is not None and relation.blocked_by:
        user = _empty_profile(user.id, user.username)
    return Person(user=user, relation=relation, is_suspended=is_suspended)


def _empty_profile(user_id: int, username: str) -> User:
    return User(
        id=user_id,
        username=username,
        display_name=username,
        bio="",
        num_tweets=0,
        num_followers=0,
        num_following=0,
        created_at=created_at(user_id),
    )


def without_blocked[Rows: QuerySet[Any]](rows: Rows, *, side: str, viewer_id: int | None) -> Rows:
    """Leaves out the rows whose column `side` has a user who blocks the viewer or is blocked."""
    if viewer_id is None:
        return rows
    blocking = Block.objects.filter(user_id=viewer_id, target_id=OuterRef(side))
    blocked = Block.objects.filter(user_id=OuterRef(side), target_id=viewer_id)
    if has_remote_people():
        block = DomainBlock.objects.filter(user_id=viewer_id, domain=OuterRef("domain"))
        domains = PersonDomain.objects.filter(user_id=OuterRef(side)).alias(
            block_id=Subquery(block.values("id"))
        )
        # With NOT EXISTS, PostgreSQL expects to drop every remote person, and ignores the limit.
        blocked_id = Subquery(domains.filter(block_id__isnull=False).values("user_id")[:1])
        rows = rows.exclude(**{side: Coalesce(blocked_id, 0, output_field=BigIntegerField())})
    return rows.filter(~Exists(blocking), ~Exists(blocked))


def list_blocked(
    user_id: int, *, cursor: int | None, limit: int, with_suspended: bool = False
) -> Page[Person]:
    """Returns the users that the user blocks, most recent first."""
    blocks = Block.objects.filter(user_id=user_id)
    return list_side(blocks, "target", user_id, cursor, limit, with_suspended=with_suspended)


def list_muted(
    user_id: int, *, cursor: int | None, limit: int, with_suspended: bool = False
) -> Page[Person]:
    """Returns the users that the user mutes now, most recent first."""
    mutes = Mute.objects.filter(Q(until=None) | Q(until__gt=timezone.now()), user_id=user_id)
    mutes = without_blocked(mutes, side="target_id", viewer_id=user_id)
    return list_side(mutes, "target", user_id, cursor, limit, with_suspended=with_suspended)


def list_requesters(
    user_id: int, *, cursor: int | None, limit: int, with_suspended: bool = False
) -> Page[Person]:
    """Returns the users that ask to follow the user, most recent first."""
    requests = FollowRequest.objects.filter(target_id=user_id)
    return list_side(requests, "user", user_id, cursor, limit, with_suspended=with_suspended)


def list_side(
    rows: QuerySet[Any],
    side: Literal["user", "target"],
    viewer_id: int,
    cursor: int | None,
    limit: int,
    *,
    with_suspended: bool,
) -> Page[Person]:
    """Returns a page of the users in the column `side` of the rows, in at most four queries."""
    if not with_suspended:
        rows = rows.filter(**{f"{side}__suspended_at": None})
    if cursor is not None:
        rows = rows.filter(id__lt=cursor)
    pairs = rows.order_by("-id").values_list("id", f"{side}_id")[: limit + 1]
    page = cut_page(list(pairs), limit, key=lambda pair: pair[0])
    ids = [id for _, id in page.items]
    people = get_people(ids, viewer_id=viewer_id, with_suspended=with_suspended)
    return Page([people[id] for id in ids if id in people], page.next)
