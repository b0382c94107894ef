"""Makes every change of a group's members, and publishes it.

One lock orders all these changes. Its holder never locks a user afterwards, so a transaction that
has locked a user can take it without a deadlock.
"""

import logging
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions
from accounts.models import Block, Invitation, MemberGroup, Membership, User
from accounts.selectors.groups import Access, get_access, select_managed
from accounts.services.moderation_log import publish_log_entry
from common.database.transactions import atomic, lock
from common.errors import Invalid, no_such
from common.ids import new_id, new_ids
from common.limits.counts import MAX_GROUP_MEMBERS
from messaging import outbox
from messaging.events import GroupMembersChanged

log = logging.getLogger(__name__)


def lock_groups() -> None:
    lock("accounts", "groups")


@contextmanager
def locked_group(group_id: int, user_id: int) -> Iterator[Access]:
    """Opens a transaction in which neither the group nor its members change otherwise."""
    with atomic("accounts"):
        lock_groups()
        yield get_access(group_id, user_id=user_id)


def join(*, group_id: int, user_id: int) -> None:
    """Joins an open group. Idempotent."""
    with locked_group(group_id, user_id) as access:
        if not access.membership:
            permissions.join_group.check(is_closed=access.group.is_closed)
            admit(access.group, [user_id])


def leave(*, group_id: int, user_id: int) -> None:
    """Ends the user's membership. Idempotent."""
    with locked_group(group_id, user_id):
        remove(Membership.objects.filter(group_id=group_id, user_id=user_id))


def change_membership(
    *, group_id: int, user_id: int, notifies: bool | None = None, read_up_to: int | None = None
) -> None:
    """Switches the bell, or moves the read position forward. It never moves into the future."""
    memberships = Membership.objects.filter(group_id=group_id, user_id=user_id)
    if not get_access(group_id, user_id=user_id).membership:
        raise no_such("member")
    if notifies is not None:
        memberships.update(notifies=notifies)
    if read_up_to is not None:
        position = min(read_up_to, new_id())
        memberships.filter(read_up_to__lt=position).update(read_up_to=position)


def add_members(*, group_id: int, user_id: int, usernames: Sequence[str]) -> int:
    """Adds all of the people or none. Returns the number of those who were no members yet."""
    with locked_group(group_id, user_id) as access:
        access.check_may_manage()
        ids = _resolve(usernames, access)
        # A leader's choice outlasts the claim.
        Membership.objects.filter(group_id=group_id, user_id__in=ids).update(is_from_claim=False)
        new_member_ids = admit(access.group, ids)
        _log_additions(access, new_member_ids)
    return len(new_member_ids)


def remove_member(*, group_id: int, user_id: int, target_id: int) -> None:
    """Removes a member or a leader. Idempotent.

    The invitation that admitted them loses the group, or they could return with a new account.
    """
    with locked_group(group_id, user_id) as access:
        access.check_may_manage()
        remove(Membership.objects.filter(group_id=group_id, user_id=target_id))
        invitation_ids = User.objects.filter(id=target_id).values("invitation_id")
        Invitation.groups.through.objects.filter(
            membergroup_id=group_id, invitation_id__in=invitation_ids
        ).delete()


def set_leader(*, group_id: int, user_id: int, target_id: int, is_leader: bool | None) -> None:
    with locked_group(group_id, user_id) as access:
        access.check_may_manage()
        membership = Membership.objects.filter(group_id=group_id, user_id=target_id)
        if not membership.exists():
            raise no_such("member")
        if is_leader:  # a leader stays when their log-in at the provider expires
            membership.update(is_leader=True, is_from_claim=False)
        elif is_leader is not None:
            membership.update(is_leader=False)


# The functions below run in their caller's transaction.


def admit(group: MemberGroup, user_ids: Collection[int], **flags: bool) -> list[int]:
    """Adds the users who are no members yet, and returns them. The caller holds the lock."""
    member_ids = set(Membership.objects.filter(group=group).values_list("user_id", flat=True))
    new_member_ids = [id for id in user_ids if id not in member_ids]
    if not new_member_ids:
        return []
    permissions.grow_group.check(
        is_archived=bool(group.archived_at),
        num_members=len(member_ids) + len(new_member_ids),
        limit=MAX_GROUP_MEMBERS,
    )
    # Ids grow with the time, so the earlier posts count as read.
    Membership.objects.bulk_create(
        Membership(id=id, group=group, user_id=user_id, read_up_to=id, **flags)
        for id, user_id in zip(new_ids(len(new_member_ids)), new_member_ids, strict=True)
    )
    _publish({group.id: new_member_ids})
    return new_member_ids


def remove(memberships: QuerySet[Membership]) -> None:
    lock_groups()
    user_ids: dict[int, list[int]] = {}
    for group_id, user_id in memberships.values_list("group_id", "user_id"):
        user_ids.setdefault(group_id, []).append(user_id)
    if user_ids:
        memberships.delete()
        _publish(user_ids)


def admit_invited(user: User, invitation: Invitation) -> None:
    """Adds a new account to those of the invitation's groups that its maker still manages."""
    group_ids = list(invitation.groups.values_list("id", flat=True))
    if not group_ids or not (maker := User.objects.members().named(invitation.created_by).first()):
        return
    lock_groups()
    for group in select_managed(maker).filter(id__in=group_ids):
        if _try_to_admit(group, user):
            _log_additions(get_access(group.id, user_id=maker.id), [user.id])


def expire_claims(user: User) -> None:
    """Ends the memberships that claims began, until the locked user logs in again.

    Those in archived groups stay, because that log-in could end them, but not restore them.
    """
    remove(Membership.objects.filter(user_id=user.id, is_from_claim=True, group__archived_at=None))


def follow_claims(user: User, claims: Collection[str]) -> None:
    """Adds the locked user to the groups of these claims, and ends what other claims began."""
    memberships = Membership.objects.filter(user_id=user.id)
    lost = memberships.filter(is_from_claim=True).exclude(group__claim__in=claims)
    gained = MemberGroup.objects.filter(claim__in=claims, archived_at=None).exclude(
        id__in=memberships.values("group_id")
    )
    if lost.exists() or gained.exists():  # most log-ins change nothing, and need no lock
        remove(lost)
        for group in gained:
            _try_to_admit(group, user, is_from_claim=True)


def _try_to_admit(group: MemberGroup, user: User, **flags: bool) -> bool:
    """Skips a full group, which must not stop a registration or a log-in."""
    try:
        return bool(admit(group, [user.id], **flags))
    except Invalid as error:
        log.warning("user %s was not added to the group %s: %s", user.id, group.slug, error)
        return False


def _resolve(usernames: Sequence[str], access: Access) -> list[int]:
    """Returns the users' ids. The error gives no reason for a name, which would reveal a block."""
    names = {name.removeprefix("@").lower(): name for name in usernames}
    blocks = Block.objects.filter(target_id=access.user.id)
    members = Membership.objects.filter(group=access.group)
    users = User.objects.local().named_any(names)
    addable_users = users.members().exclude(id__in=blocks.values("user_id"))
    rows = (addable_users | users.filter(id__in=members.values("user_id"))).only("username")
    ids = {user.username.lower(): user.id for user in rows}
    if refused_names := [typed for name, typed in names.items() if name not in ids]:
        problem = _("has names that are unknown here, or that you cannot add: %(names)s")
        raise Invalid.of_field("usernames", problem % {"names": ", ".join(refused_names)})
    return [ids[name] for name in names]


def _log_additions(access: Access, user_ids: Collection[int]) -> None:
    """Logs what an administrator does without being a leader, because it may open the group."""
    for user_id in () if access.is_leader else user_ids:
        publish_log_entry(
            "add_to_group", access.group.slug, user_id=user_id, moderator=access.user.username
        )


def _publish(user_ids_by_group: dict[int, list[int]]) -> None:
    events = (
        GroupMembersChanged(group_id=group_id, user_ids=tuple(user_ids), at=timezone.now())
        for group_id, user_ids in user_ids_by_group.items()
    )
    outbox.publish(*events, service="accounts")
