"""Links accounts to the provider, and keeps their role, groups and sessions in step with it.

An identity changes only while its user's row is locked.
"""

import logging

from django.contrib.auth.models import Group
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import selectors
from accounts.models import Application, Identity, User
from accounts.oidc.claims import Claims
from accounts.selectors.auth.identities import has_user
from accounts.selectors.roles import MEMBER, MODERATOR
from accounts.services.admission import withdraw_unauthorized_invitations
from accounts.services.auth.revocations import end_all_sessions
from accounts.services.mailing import warn_owner
from accounts.services.memberships import expire_claims, follow_claims
from accounts.services.moderation_log import publish_log_entry
from common.database.transactions import atomic, lock
from common.errors import Conflict, Unauthenticated
from common.permissions import MODERATORS_GROUP
from messaging import periodic

log = logging.getLogger(__name__)

_BATCH_SIZE = 100


def reserve_identity(claims: Claims) -> None:
    """Keeps others from using the identity during this transaction. Call it before other locks."""
    lock("accounts", f"identity {claims.issuer} {claims.subject}")
    selectors.select_identity(claims).filter(~has_user()).delete()
    owner_ids = selectors.select_identity(claims).values("user_id")
    if owner := User.objects.filter(id__in=owner_ids).first():
        raise Conflict(
            _("this person already has the linked account @%(name)s") % {"name": owner.username}
        )


def add_identity(user: User, claims: Claims) -> None:
    """Stores an identity that the caller has reserved, and withdraws its application."""
    selectors.select_application(claims).delete()
    identity = Identity(user_id=user.id, issuer=claims.issuer, subject=claims.subject)
    _renew(user, identity, claims)


def link_identity(verified_user: User, claims: Claims, *, replaces: bool = False) -> User:
    """Links an existing account, and ends its sessions. Only the operator `replaces` a link."""
    with atomic("accounts"):
        reserve_identity(claims)
        user: User | None = User.objects.lock(verified_user.id).get(verified_user.id)
        if user is None or user.session_epoch != verified_user.session_epoch:
            raise Unauthenticated(_("the account has just changed; log in again"))
        if earlier := Identity.objects.filter(user_id=user.id).first():
            if not replaces:
                raise Conflict(_("this account is already linked; ask the site's operator"))
            _take_back_role(user, earlier)
            earlier.delete()
        add_identity(user, claims)
        Identity.objects.filter(user_id=user.id).update(linked_at=timezone.now())
        user.new_email = ""  # as after a new password
        end_all_sessions(user, "new_email")
        warn_owner("linked", user)
    return user


def record_provider_login(claims: Claims, *, is_admitted: bool) -> User | None:
    """Renews the identity, or expires it at once. Returns its user, or None if it is unknown."""
    identities = selectors.select_identity(claims)
    with atomic("accounts"):
        users = User.objects.lock(*identities.values_list("user_id", flat=True))
        identity = identities.filter(user_id__in=users).first()
        if identity is None:
            return None
        user: User = users[identity.user_id]
        if is_admitted:
            _renew(user, identity, claims)
        elif not identity.is_expired:
            _expire(user, identity)
    return user


@periodic.when(selectors.select_due_identities)
def expire_identities() -> None:
    """Ends the sessions of a batch of people who have not been to the provider for too long."""
    due_identities = selectors.select_due_identities(timezone.now())
    for user_id in due_identities.values_list("user_id", flat=True)[:_BATCH_SIZE]:
        with atomic("accounts"):
            user = User.objects.lock(user_id).get(user_id)
            if user is None:
                Identity.objects.filter(user_id=user_id).delete()
            elif identity := due_identities.filter(user_id=user_id).first():
                _expire(user, identity)


def unlink_identity(*, user_id: int) -> bool:
    """Removes the link, the role that it gave, and the sessions. Returns whether there was one."""
    with atomic("accounts"):
        user = User.objects.lock(user_id).get(user_id)
        identity = Identity.objects.filter(user_id=user_id).first()
        if user is None or identity is None:
            return False
        if user.is_active and not identity.is_expired:  # do not invite back people who have left
            warn_owner("unlinked", user)
        remove_identity(user, identity)
    return True


def remove_identity(user: User, identity: Identity) -> None:
    """Takes back the role that it gave, and ends the sessions of the locked user."""
    _expire(user, identity)
    identity.delete()


def move_identity(*, user_id: int, issuer: str) -> None:
    """Changes the issuer and keeps the subject. Raises `Conflict` if that identity is in use."""
    identities = Identity.objects.filter(user_id=user_id).exclude(issuer=issuer)
    with atomic("accounts"):
        if identity := identities.first():
            reserve_identity(Claims(issuer, identity.subject))
            User.objects.lock(user_id)
            identities.filter(subject=identity.subject).update(issuer=issuer)


def move_applications(*, old_issuer: str, issuer: str) -> None:
    Application.objects.filter(issuer=old_issuer).exclude(subject="").update(issuer=issuer)


def _renew(user: User, identity: Identity, claims: Claims) -> None:
    if user.has_usable_password() and not user.is_superuser:
        user.set_unusable_password()
        user.save(update_fields=["password"])
    if claims.is_moderator and not user.has_left:
        _give_role(user, identity)
    else:
        _take_back_role(user, identity)
    follow_claims(user, () if user.has_left else claims.group_claims)
    identity.logged_in_at, identity.is_expired = timezone.now(), False
    identity.save()


def _expire(user: User, identity: Identity) -> None:
    _take_back_role(user, identity)
    end_all_sessions(user)
    expire_claims(user)
    identity.is_expired = True
    identity.save()


def _give_role(user: User, identity: Identity) -> None:
    if user.is_superuser:  # `is_staff` would open the whole admin
        return
    group = Group.objects.filter(name=MODERATORS_GROUP).first()
    if group is None:
        log.warning("OIDC_MODERATORS has no effect, because no group is named %s", MODERATORS_GROUP)
        return
    if not user.groups.contains(group):
        user.groups.add(group)
        identity.gave_group = True
    if not user.is_staff:
        user.is_staff = identity.gave_staff = True
        user.save(update_fields=["is_staff"])
        log.info("single sign-on made user %s a moderator", user.id)
        warn_owner("role_moderator", user)
        _log_role(user, MEMBER, MODERATOR)


def _take_back_role(user: User, identity: Identity) -> None:
    if not (identity.gave_staff or identity.gave_group):
        return
    if identity.gave_group:
        user.groups.remove(*Group.objects.filter(name=MODERATORS_GROUP))
    if identity.gave_staff and not user.is_superuser:
        user.is_staff = False
        user.save(update_fields=["is_staff"])
        _log_role(user, MODERATOR, MEMBER)
    identity.gave_staff = identity.gave_group = False
    withdraw_unauthorized_invitations()
    log.info("single sign-on took back the role of user %s", user.id)


def _log_role(user: User, old: str, new: str) -> None:
    publish_log_entry("set_role", user_id=user.id, moderator="single sign-on", roles=(old, new))
