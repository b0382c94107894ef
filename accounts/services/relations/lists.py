"""Writes lists of people.

Members are not notified, and lists have no fan-out. So only the writes of an exclusive list publish
an event, because they change what the owner's Home shows.
"""

from collections.abc import Iterator
from contextlib import contextmanager

from django.utils.translation import gettext as _

from accounts import permissions, selectors
from accounts.models import ListMember, PeopleList
from accounts.services.filters import publish_filters_changed
from accounts.services.owned import create_once, locked_owner
from accounts.services.relations.pairs import locked_pair
from common.database.transactions import with_new_id
from common.errors import Conflict
from grpc_services.clients.lists import MAX_MEMBERS
from grpc_services.domain.constants import MAX_LISTS


def create_list(
    *, user_id: int, name: str, exclusive: bool = False, key: str | None = None
) -> PeopleList:
    def admit(row: PeopleList) -> None:
        num_lists = PeopleList.objects.filter(user_id=user_id).count()
        permissions.make_one_more_list.check(num_lists=num_lists, limit=MAX_LISTS)
        _check_name(row)

    row = PeopleList(user_id=user_id, name=name, exclusive=exclusive)
    return create_once(row, key=key, request=[name, exclusive] if exclusive else name, admit=admit)


def update_list(
    *, user_id: int, list_id: int, name: str | None = None, exclusive: bool | None = None
) -> PeopleList:
    with locked_owner(user_id):
        row = selectors.get_list(list_id, user_id=user_id)
        if name is not None:
            row.name = name
            _check_name(row)
        if exclusive is not None and exclusive != row.exclusive:
            row.exclusive = exclusive
            publish_filters_changed([user_id])
        row.save(update_fields=["name", "exclusive"])
    return row


def delete_list(*, user_id: int, list_id: int) -> None:
    with locked_owner(user_id):
        row = selectors.get_list(list_id, user_id=user_id)
        row.delete()
        if ListMember.objects.filter(list_id=list_id).delete()[0] and row.exclusive:
            publish_filters_changed([user_id])


def add_member(*, user_id: int, list_id: int, target_id: int) -> None:
    """Adds the target to the list. Idempotent."""

    def write(id: int) -> None:
        with _locked_member(user_id, target_id):
            row = selectors.get_list(list_id, user_id=user_id)
            members = ListMember.objects.filter(list_id=list_id)
            if members.filter(target_id=target_id).exists():
                return
            permissions.add_one_more_member.check(num_members=members.count(), limit=MAX_MEMBERS)
            members.create(id=id, list_id=list_id, user_id=user_id, target_id=target_id)
            if row.exclusive:
                publish_filters_changed([user_id])

    with_new_id(write, model=ListMember)


def remove_member(*, user_id: int, list_id: int, target_id: int) -> None:
    """Removes the target from the list. Idempotent."""
    with locked_owner(user_id):
        row = selectors.get_list(list_id, user_id=user_id)
        members = ListMember.objects.filter(list_id=list_id, target_id=target_id)
        if members.delete()[0] and row.exclusive:
            publish_filters_changed([user_id])


@contextmanager
def _locked_member(user_id: int, target_id: int) -> Iterator[None]:
    """Locks both users, and checks that the user may add the target to a list.

    Users may add themselves, and anybody whom they are allowed to follow.
    """
    if user_id == target_id:
        with locked_owner(user_id):
            yield
    else:
        with locked_pair(user_id, target_id) as pair:
            permissions.follow.check(blocking=pair.relation.blocking)
            yield


def _check_name(row: PeopleList) -> None:
    if PeopleList.objects.filter(user_id=row.user_id, name=row.name).exclude(id=row.id).exists():
        raise Conflict.of_field("name", _("is the name of another of your lists; choose another"))
