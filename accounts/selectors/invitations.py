"""Finds the invitations that are open, or whose creators have lost the right to invite."""

from django.db.models import Exists, F, OuterRef, Q
from django.db.models.functions import Lower
from django.utils import timezone

from accounts.models import User
from accounts.selectors.waiting import APPROVE_PERMISSION


def is_open() -> Q:
    """Builds the condition that an invitation has neither expired nor been used up."""
    return Q(expires_at__gt=timezone.now(), num_uses__lt=F("max_uses"))


def is_unauthorized() -> Exists:
    """Builds the condition that an invitation's creator has an account, but may not invite."""
    users = User.objects.alias(lower_username=Lower("username"))
    creator = users.filter(lower_username=Lower(OuterRef("created_by")))
    may_invite = User.objects.staff_with(APPROVE_PERMISSION).filter(id=OuterRef("id"))
    return Exists(creator.exclude(Exists(may_invite)))
