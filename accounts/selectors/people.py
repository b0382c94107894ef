"""Users as one viewer sees them. Suspended users appear nowhere."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from typing import Any, Literal, TypeVar

from django.db.models import Exists, Model, OuterRef, Q, QuerySet
from django.utils import timezone

from accounts import permissions
from accounts.models import Block, FollowRequest, Mute, Note
from accounts.selectors.relations import get_relations
from accounts.selectors.users import get_user, get_users
from common.http.pagination import Page, cut
from common.ids import created_at
from grpc_services.clients.accounts import Relation, User

Row = TypeVar("Row", bound=Model)


@dataclass(frozen=True, slots=True, kw_only=True)
class Person:
    """A user and the viewer's relation to them, which is None for an anonymous viewer."""

    user: User
    relation: Relation | None
    note: str | None = None  # the viewer's; None if it was not read


def get_person(name: str, *, viewer_id: int | None, was_defence: bool = False) -> Person:
    """Finds by id or by username. Raises `NotFound`, also for a user who blocks the viewer."""
    user = get_user(name)
    if viewer_id is None:
        return Person(user=user, relation=None)
    relation = get_relations(viewer_id, [user.id])[user.id]
    permissions.meet.check(blocked_by=relation.blocked_by and not was_defence)
    return _as_met(user, relation)


def get_profile(name: str, *, viewer_id: int | None, was_defence: bool = False) -> Person:
    """As `get_person`, with the viewer's note. `was_defence` finds their blockers, too."""
    person = get_person(name, viewer_id=viewer_id, was_defence=was_defence)
    if viewer_id is None:
        return person
    notes = Note.objects.filter(user_id=viewer_id, target_id=person.user.id)
    return replace(person, note=notes.values_list("text", flat=True).first() or "")


def get_people(user_ids: Collection[int], *, viewer_id: int | None) -> dict[int, Person]:
    """The users that exist, by id, with the viewer's relation to each: two queries."""
    users = get_users(user_ids)
    relations = {} if viewer_id is None else get_relations(viewer_id, users)
    return {id: _as_met(user, relations.get(id)) for id, user in users.items()}


def _as_met(user: User, relation: Relation | None) -> Person:
    """A user who blocks the viewer has an empty profile."""
    if relation is not None and relation.blocked_by:
        user = User(
            id=user.id,
            username=user.username,
            display_name=user.username,
            bio="",
            num_tweets=0,
            num_followers=0,
            num_following=0,
            created_at=created_at(user.id),
        )
    return Person(user=user, relation=relation)


def without_blocked(rows: QuerySet[Row], *, listed: str, viewer_id: int | None) -> QuerySet[Row]:
    """Leaves out the rows whose column `listed` has a user who blocks the viewer or is blocked."""
    if viewer_id is None:
        return rows
    blocking = Block.objects.filter(user_id=viewer_id, target_id=OuterRef(listed))
    blocked = Block.objects.filter(user_id=OuterRef(listed), target_id=viewer_id)
    return rows.filter(~Exists(blocking), ~Exists(blocked))


def list_blocked(user_id: int, *, cursor: int | None, limit: int) -> Page[Person]:
    """The users that the user blocks, the last one first."""
    return list_side(Block.objects.filter(user_id=user_id), "target", user_id, cursor, limit)


def list_muted(user_id: int, *, cursor: int | None, limit: int) -> Page[Person]:
    """The users that the user mutes now, the last one first."""
    mutes = Mute.objects.filter(Q(until=None) | Q(until__gt=timezone.now()), user_id=user_id)
    mutes = without_blocked(mutes, listed="target_id", viewer_id=user_id)
    return list_side(mutes, "target", user_id, cursor, limit)


def list_requesters(user_id: int, *, cursor: int | None, limit: int) -> Page[Person]:
    """The users that ask to follow the user, the last one first."""
    return list_side(
        FollowRequest.objects.filter(target_id=user_id), "user", user_id, cursor, limit
    )


def list_side(
    rows: QuerySet[Any],
    listed: Literal["user", "target"],
    viewer_id: int,
    cursor: int | None,
    limit: int,
) -> Page[Person]:
    """A page of the users on one side of the rows, in three queries."""
    rows = rows.filter(**{f"{listed}__suspended_at": None})
    if cursor is not None:
        rows = rows.filter(id__lt=cursor)
    pairs = rows.order_by("-id").values_list("id", f"{listed}_id")[: limit + 1]
    page = cut(list(pairs), limit, key=lambda pair: pair[0])
    people = get_people([id for _, id in page.items], viewer_id=viewer_id)
    return Page([people[id] for _, id in page.items if id in people], page.next)
