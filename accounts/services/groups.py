"""Creates, changes and deletes groups. `accounts.services.memberships` changes their members."""

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.text import slugify
from django.utils.translation import gettext as _

from accounts import permissions
from accounts.models import MemberGroup, Membership, User
from accounts.selectors.groups import get_access
from accounts.services.memberships import admit, lock_groups, locked_group, remove
from accounts.services.moderation_log import publish_log_entry
from accounts.services.owned import find_earlier, identify_request, locked_owner
from common.database.transactions import atomic
from common.errors import Conflict, Invalid
from common.ids import new_id
from common.limits.counts import MAX_GROUPS
from common.site import profile as site_profile
from common.text.folding import fold
from grpc_services.clients import groups
from grpc_services.domain.constants import MAX_GROUP_SLUG_LENGTH
from messaging import outbox
from messaging.events import GroupClosed

_RESERVED_SLUG = "new"  # /g/new is the page that creates a group


def create_group(
    *,
    user_id: int,
    name: str,
    slug: str = "",
    description: str = "",
    is_closed: bool = True,
    key: str | None = None,
) -> MemberGroup:
    """Creates a group with the user as its leader. The slug comes from the name by default."""
    group = MemberGroup(
        id=new_id(),
        slug=slug or slugify(fold(name).replace("_", " "))[:MAX_GROUP_SLUG_LENGTH].strip("-"),
        name=name,
        description=description,
        is_closed=is_closed,
    )
    identify_request(group, key=key, request=[user_id, name, slug, description, is_closed])
    with locked_owner(user_id):
        lock_groups()
        own_ids = Membership.objects.filter(user_id=user_id).values("group_id")
        if earlier_group := find_earlier(group, among=MemberGroup.objects.filter(id__in=own_ids)):
            return earlier_group
        permissions.create_group.check(
            is_moderator=User.objects.get(id=user_id).is_moderator,
            num_groups=MemberGroup.objects.count(),
            limit=MAX_GROUPS,
        )
        _check_name(group)
        _check_slug(group.slug)
        group.save(force_insert=True)
        admit(group, [user_id], is_leader=True)
    site_profile.invalidate()
    return group


def update_group(
    *,
    group_id: int,
    user_id: int,
    name: str | None = None,
    description: str | None = None,
    is_closed: bool | None = None,
    is_archived: bool | None = None,
    claim: str | None = None,
) -> None:
    with locked_group(group_id, user_id) as access:
        access.check_may_manage()
        group = access.group
        if name is not None:
            group.name = name
            _check_name(group)
        if description is not None:
            group.description = description
        if is_archived is not None:
            group.archived_at = (group.archived_at or timezone.now()) if is_archived else None
        if claim is not None:
            permissions.set_group_claim.check(is_administrator=access.user.is_administrator)
        if claim is not None and claim != group.claim:
            group.claim, detail = claim, f"{group.slug}: {claim}"
            publish_log_entry("set_claim", detail, user_id=None, moderator=access.user.username)
        if is_closed is False:
            permissions.open_group.check(is_closed=group.is_closed)
        group.save()
        if is_closed:
            _close(MemberGroup.objects.filter(id=group_id))


def delete_group(*, group_id: int, user_id: int) -> None:
    """Deletes a group without posts. Nobody can read a post that is written at the same moment."""
    is_administrator = get_access(group_id, user_id=user_id).user.is_administrator
    has_posts = bool(groups.list_post_ids([group_id], before_id=None, limit=1))
    permissions.delete_group.check(is_administrator=is_administrator, has_posts=has_posts)
    with locked_group(group_id, user_id) as access:
        remove(Membership.objects.filter(group_id=group_id))
        access.group.delete()
    site_profile.invalidate()


def close_open_groups() -> None:
    with atomic("accounts"):
        lock_groups()
        _close(MemberGroup.objects.all())


def _close(selected_groups: QuerySet[MemberGroup]) -> None:
    open_groups = selected_groups.filter(is_closed=False)
    if events := [GroupClosed(group_id=group.id, at=timezone.now()) for group in open_groups]:
        open_groups.update(is_closed=True)
        outbox.publish(*events, service="accounts")


def _check_name(group: MemberGroup) -> None:
    """Keeps names apart, because the composer's menu shows nothing else of a group."""
    other_names = MemberGroup.objects.exclude(id=group.id).values_list("name", flat=True)
    if group.name.casefold() in map(str.casefold, other_names):
        raise Conflict.of_field("name", _("is that of another group; choose another"))


def _check_slug(slug: str) -> None:
    if not slug:
        raise Invalid.of_field("slug", _("is required if the name has no Latin letter or digit"))
    if slug == _RESERVED_SLUG or MemberGroup.objects.filter(slug=slug).exists():
        raise Conflict.of_field("slug", _("is taken; choose another"))
