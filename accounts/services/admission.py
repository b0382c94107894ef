"""Checks invitations and e-mail domains."""

from django.db.models import F, QuerySet
from django.utils.translation import gettext as _

from accounts.models import Invitation, RefusedDomain, User
from accounts.selectors.invitations import is_open, is_unauthorized
from common.errors import Invalid


def is_valid_invitation(code: str) -> bool:
    """Returns whether the code belongs to an invitation that is still valid."""
    return bool(code) and _usable(code).exists()


def names_groups(code: str) -> bool:
    """Returns whether the invitation is valid, and adds people to a group."""
    return bool(code) and _usable(code).filter(groups__isnull=False).exists()


def check_invitation(code: str) -> None:
    if not is_valid_invitation(code):
        raise _invalid_invitation_error()


def use_invitation(code: str) -> Invitation:
    """Records one use of the invitation.

    Call it in the transaction that creates the account.
    """
    if not _usable(code).update(num_uses=F("num_uses") + 1):
        raise _invalid_invitation_error()
    return Invitation.objects.get(code=code)


def withdraw_admitting_invitation(user: User) -> None:
    """Deletes the invitation that admitted the user, if they could join again with it."""
    if user.invitation_id:
        Invitation.objects.filter(is_open(), id=user.invitation_id, note=user.invitation).delete()


def withdraw_invitations(user: User) -> None:
    """Deletes a suspended or deleted moderator's invitations, so that they admit nobody else."""
    Invitation.objects.filter(created_by=user.username).delete()


def withdraw_unauthorized_invitations() -> int:
    """Deletes the invitations of users who have lost the right to invite.

    Otherwise the invitations would become valid again if their creator regained that right.
    Returns the number of those that were still open.
    """
    invitations = Invitation.objects.filter(is_unauthorized())
    num_open = invitations.filter(is_open()).count()
    invitations.delete()
    return num_open


def check_domain(email: str) -> None:
    labels = email.rpartition("@")[2].lower().split(".")
    domains = [".".join(labels[start:]) for start in range(len(labels))]
    if RefusedDomain.objects.filter(name__in=domains).exists():
        raise Invalid.of_field("email", _("is from a provider that this site refuses; use another"))


def _usable(code: str) -> QuerySet[Invitation]:
    """Selects the invitation if it is valid.

    It also checks the creator, because an operator can change privileges outside the admin.
    """
    invitation = Invitation.objects.filter(code=code).exclude(is_unauthorized())
    return invitation.filter(is_open())


def _invalid_invitation_error() -> Invalid:
    return Invalid.of_field("invitation", _("has expired or is used up; ask for a new one"))
