"""Lets an administrator take an account from a thief's single sign-on, and give it to its owner."""

from django.conf import settings
from django.utils.translation import gettext as _

from accounts import permissions, selectors
from accounts.models import Identity, Intervention, User
from accounts.oidc.claims import Claims
from accounts.services.auth.identities import link_identity, remove_identity
from accounts.services.interventions import record_intervention
from accounts.services.mailing import warn_owner
from common.database.transactions import atomic
from common.errors import Conflict, no_such


def check_unlinkable(user: User, *, maker: User) -> None:
    _check_maker(user, maker)
    if not selectors.is_linked(user):
        raise Conflict(_("this account is not linked to single sign-on"))


def unlink_by_staff(*, user_id: int, maker: User) -> None:
    """Its mail does not suggest a password reset, because the mailbox may be the thief's."""
    with atomic("accounts"):
        user: User | None = User.objects.local().lock(user_id).get(user_id)
        if user is None:
            raise no_such("user")
        check_unlinkable(user, maker=maker)
        remove_identity(user, Identity.objects.get(user_id=user_id))
        record_intervention(user, Intervention.UNLINKED_SSO, maker=maker.username)
        warn_owner("unlinked_by_staff", user)


def check_linkable(user: User, *, maker: User) -> None:
    """Allows a link only where a password link cannot help. With one, members link themselves."""
    _check_maker(user, maker)
    if selectors.is_linked(user):
        raise Conflict(_("this account is already linked; unlink it first"))
    if not settings.OIDC_ISSUER or selectors.may_use_password(user):
        raise Conflict(_("this account can have a password; make a password link instead"))


def link_by_staff(*, user_id: int, subject: str, maker: User) -> None:
    with atomic("accounts"):
        user: User | None = User.objects.local().filter(id=user_id).first()
        if user is None:
            raise no_such("user")
        check_linkable(user, maker=maker)
        user = link_identity(user, Claims(settings.OIDC_ISSUER, subject))
        record_intervention(user, Intervention.LINKED_SSO, maker=maker.username)


def _check_maker(user: User, maker: User) -> None:
    permissions.change_identity.check(
        by_administrator=maker.is_administrator, is_own_account=user.id == maker.id
    )
