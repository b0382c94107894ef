"""Finds the invitations whose creators have lost the right to invite."""

from django.db.models import Exists, OuterRef
from django.db.models.functions import Lower

from accounts.models import User
from accounts.selectors.waiting import APPROVE_PERMISSION


def is_unauthorized() -> Exists:
    """Builds the condition that an invitation's creator has an account, but may not invite."""
    users = User.objects.alias(lower_username=Lower("username"))
    creator = users.filter(lower_username=Lower(OuterRef("created_by")))
    may_invite = User.objects.staff_with(APPROVE_PERMISSION).filter(id=OuterRef("id"))
    return Exists(creator.exclude(Exists(may_invite)))
