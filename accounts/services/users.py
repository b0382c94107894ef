"""Updates profiles and deletes accounts."""

from collections.abc import Mapping
from functools import partial
from typing import Any, Unpack, cast

from django.conf import settings
from django.contrib.admin.models import LogEntry
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions
from accounts.models import (
    NOT_SHARING,
    Alert,
    FormerUsername,
    Identity,
    LastUnreadMail,
    Move,
    QueuedMail,
    User,
)
from accounts.models.folded_names import fold_name
from accounts.models.profile_words import SOURCE_COLUMNS, join_profile_words
from accounts.profiles import Profile, check_profile, dump_fields, is_unchanged
from accounts.services.admission import withdraw_invitations
from accounts.services.auth.revocations import revoke
from accounts.services.auth.sessions import check_own_password
from accounts.services.mailing import warn_other_administrators
from accounts.services.profile_images import PROFILE_IMAGES, claim_profile_image
from accounts.services.roles import require_other_administrator
from accounts.services.user_updates import announce_update
from common.database.transactions import alias, atomic, on_commit
from common.errors import Invalid, NotFound
from common.http.revocation import user_member
from common.ids import new_id
from grpc_services.domain.constants import POLICY_CHOICES
from hydration.invalidate import Change, drop_after_commit, withhold_user
from messaging import outbox, wakeup
from messaging.events import UserDeleted


def update_profile(*, user_id: int, by_staff: bool = False, **changes: Unpack[Profile]) -> User:
    """Updates the profile, and publishes an event if something changes.

    Forms send the whole profile, and unchanged texts are not validated, because they may predate
    the current rules. Unlocking an account accepts its pending follow requests: see
    `accounts.services.relations.follow_requests`.
    """
    columns: dict[str, Any] = {**changes}
    federates = columns.pop("federates", None)
    if federates and not settings.FEDERATES:
        raise Invalid.of_field("federates", _("this site does not share with other servers"))
    if "fields" in changes:
        columns["fields"] = dump_fields(changes["fields"])
    for purpose in PROFILE_IMAGES:
        if (media_id := columns.pop(f"{purpose}_id", None)) is not None:
            columns[purpose] = claim_profile_image(media_id, user_id=user_id, purpose=purpose)
    with atomic("accounts"):
        user: User | None = User.objects.lock(user_id).get(user_id)
        permissions.edit_profile.check(user, by_staff=by_staff)
        assert user is not None  # the permission check has raised otherwise
        if federates is not None:
            if not federates:
                columns["federates_from"] = NOT_SHARING
            else:
                columns["federates_from"] = user.sharing_start_id if user.is_sharing else new_id()
        changed_names = {name for name in columns if getattr(user, name) != columns[name]}
        inputs: Mapping[str, Any] = changes
        new_values = {
            name: inputs[name]
            for name in changed_names & inputs.keys()
            if not is_unchanged(getattr(user, name), inputs[name])
        }
        check_profile(**cast(Profile, new_values))
        if "display_name" in changed_names:
            columns["folded_name"] = fold_name(columns["display_name"])
        if not changed_names.isdisjoint(SOURCE_COLUMNS):
            texts = (columns.get(name, getattr(user, name)) for name in SOURCE_COLUMNS)
            columns["profile_words"] = join_profile_words(*texts)
        if "locked" in changed_names:
            if changes["locked"]:
                # The cached `locked` flag decides who may see the user's next tweet, so it must not
                # be stale.
                withhold_user(user_id)
            else:  # for `accept_open_requests`; other writes of this table make no work
                on_commit("accounts", partial(wakeup.wake, alias("accounts"), User._meta.db_table))
            columns["unlocking"] = not changes["locked"]
        if not changed_names.isdisjoint(POLICY_CHOICES):
            withhold_user(user_id)  # the next tweet takes its defaults from the cache
        if changed_names:
            User.objects.filter(id=user_id).update(**columns)
            for name, value in columns.items():
                setattr(user, name, value)
            announce_update(user)
    return user


def delete_account(*, user_id: int, password: str | None, ip_address: str, family: str) -> None:
    """Deletes the account at its owner's request, after checking the password."""
    user = check_own_password(
        user_id=user_id, password=password, ip_address=ip_address, family=family, can_lock_out=True
    )
    pending_move = Move.objects.filter(user_id=user_id, is_pending=True)
    permissions.delete_after_move.check(is_moving=bool(user.moved_to_id and pending_move.exists()))
    delete_user(user_id=user_id)


def delete_user(*, user_id: int) -> None:
    """Deletes the row, which ends the account and frees its e-mail address at once.

    The tweets service's worker handles the event and deletes the rest in batches: the account's
    content, and through `remove_relations` its follows. Until then, lists of follows skip the
    account, and the counters of its followers and followed users still count its follows.
    """
    with atomic("accounts"):
        user = User.objects.lock(user_id).get(user_id)
        if user is None:
            raise NotFound(_("no user %(id)s") % {"id": user_id})
        require_other_administrator(user)
        if user.is_administrator:
            warn_other_administrators(user, is_administrator=False)
        if not user.is_remote:
            former = FormerUsername.of(user.username)
            FormerUsername.objects.bulk_create([former], ignore_conflicts=True)
            revoke(user_member(user_id))
        User.objects.filter(id=user_id).delete()
        QueuedMail.objects.filter(user_id=user_id).delete()
        Alert.objects.filter(user_id=user_id).delete()
        forget_private_rows(user_id)
        withdraw_invitations(user)
        outbox.publish(UserDeleted(id=user_id, at=timezone.now()), service="accounts")
        drop_after_commit("accounts", Change(users=[user_id]))


def forget_private_rows(user_id: int) -> None:
    """Clears a deleted account's rows. The audit uses it for those that earlier versions left."""
    LastUnreadMail.objects.filter(user_id=user_id).delete()
    Identity.objects.filter(user_id=user_id).delete()
    FormerUsername.objects.filter(user_id=user_id).update(
        user_id=None, username="", replaced_at=None
    )
    # The admin's history repeats the username, and its reasons may describe the person.
    LogEntry.objects.filter(
        content_type__app_label="accounts", content_type__model="user", object_id=str(user_id)
    ).delete()
