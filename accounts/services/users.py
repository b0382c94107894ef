"""Profiles and deletion."""

from collections.abc import Mapping
from typing import Any, Unpack, cast

from django.utils import timezone

from accounts import permissions
from accounts.models import Alert, FormerUsername, QueuedMail, User
from accounts.profiles import Profile, check_profile, dump_fields, is_kept
from accounts.services.admission import withdraw_invitations
from accounts.services.pictures import PICTURES, claim_picture
from accounts.services.revocations import revoke
from accounts.services.sessions import check_own_password
from common.db import atomic
from common.errors import NotFound
from common.http.revocation import of_user
from common.privacy import check_known_everywhere
from hydration.invalidate import Change, drop_after_commit, withhold_user
from messaging import outbox
from messaging.events import UserDeleted, UserUpdated


def update_profile(*, user_id: int, by_staff: bool = False, **changes: Unpack[Profile]) -> User:
    """Publishes an event only if something changes.

    Forms send the whole profile, so a text that stays as it is may be older than the rules.
    Unlocking accepts the open requests: see `accounts.services.requests`.
    """
    stored: dict[str, Any] = {**changes}
    if "fields" in changes:
        stored["fields"] = dump_fields(changes["fields"])
    for purpose in PICTURES:
        if (media_id := stored.pop(f"{purpose}_id", None)) is not None:
            stored[purpose] = claim_picture(media_id, user_id=user_id, purpose=purpose)
    with atomic("accounts"):
        user: User | None = User.objects.lock(user_id).get(user_id)
        permissions.edit_profile.check(user, by_staff=by_staff)
        assert user is not None  # refused by the rule
        changed = {name for name in stored if getattr(user, name) != stored[name]}
        sent: Mapping[str, Any] = changes
        new = {
            name: sent[name]
            for name in changed & sent.keys()
            if not is_kept(getattr(user, name), sent[name])
        }
        check_profile(**cast(Profile, new))
        if "locked" in changed:
            if changes["locked"]:
                check_known_everywhere()
                withhold_user(user_id)  # it decides who may see the next tweet
            stored["unlocking"] = not changes["locked"]
        if changed:
            User.objects.filter(id=user_id).update(**stored)
            for name, value in stored.items():
                setattr(user, name, value)
            drop_after_commit("accounts", Change(users=[user_id]))
            outbox.publish(
                UserUpdated(id=user.id, username=user.username, display_name=user.shown_name),
                service="accounts",
            )
    return user


def delete_account(*, user_id: int, password: str, address: str) -> None:
    """The owner deletes the account, after confirming with the password."""
    check_own_password(user_id=user_id, password=password, address=address)
    delete_user(user_id=user_id)


def delete_user(*, user_id: int) -> None:
    """Deletes the row, which ends the account and frees its e-mail address at once.

    Tweets' worker handles the event and deletes the rest in batches: what the account wrote, and
    through `remove_relations` its follows. Until then, lists of follows skip the account, and the
    counters of its followers and followed users still count its follows.
    """
    with atomic("accounts"):
        user = User.objects.only("id", "username").lock(user_id).get(user_id)
        if user is None:
            raise NotFound(f"no user {user_id}")
        former = FormerUsername.of(user.username)
        FormerUsername.objects.bulk_create([former], ignore_conflicts=True)
        User.objects.filter(id=user_id).delete()
        QueuedMail.objects.filter(user_id=user_id).delete()
        Alert.objects.filter(user_id=user_id).delete()
        withdraw_invitations(user)
        outbox.publish(UserDeleted(id=user_id, at=timezone.now()), service="accounts")
        revoke(of_user(user_id))
        drop_after_commit("accounts", Change(users=[user_id]))
