"""Groups of members, such as a team or a committee. The tweets service has their posts.

These tables do not have foreign key constraints: `accounts.models.relations` explains why.
"""

from typing import ClassVar

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy

from accounts.models.owned import Keyed
from accounts.models.users import User
from grpc_services.domain.constants import (
    MAX_GROUP_DESCRIPTION_LENGTH,
    MAX_GROUP_NAME_LENGTH,
    MAX_GROUP_SLUG_LENGTH,
)

MAX_CLAIM_LENGTH = 300


class MemberGroup(Keyed):
    """Every account sees its name, description and leaders."""

    id = models.BigIntegerField(primary_key=True)
    # It never changes, because apps keep it in the texts of drafts.
    slug = models.CharField(max_length=MAX_GROUP_SLUG_LENGTH, unique=True)
    name = models.CharField(max_length=MAX_GROUP_NAME_LENGTH)
    description = models.CharField(max_length=MAX_GROUP_DESCRIPTION_LENGTH, blank=True)
    # Only the members read a closed group. It never opens, because that would publish its history.
    is_closed = models.BooleanField(default=True)
    archived_at = models.DateTimeField(null=True, blank=True)
    # `name=value`: single sign-on makes people with this claim members
    claim = models.CharField(max_length=MAX_CLAIM_LENGTH, blank=True)

    class Meta:
        default_permissions = ()  # `accounts.group_permissions` has the rules
        verbose_name = gettext_lazy("group")
        verbose_name_plural = gettext_lazy("groups")

    def __str__(self) -> str:
        return self.name


class Membership(models.Model):
    id = models.BigIntegerField(primary_key=True)
    group = models.ForeignKey(
        MemberGroup, models.DO_NOTHING, related_name="+", db_constraint=False, db_index=False
    )
    user = models.ForeignKey(
        User, models.DO_NOTHING, related_name="+", db_constraint=False, db_index=False
    )
    is_leader = models.BooleanField(default=False)
    # the bell: each first post in the group notifies the member
    notifies = models.BooleanField(default=True)
    # A post above this id is unread.
    read_up_to = models.BigIntegerField()
    # The group's claim made this membership, which ends when the person loses the claim.
    is_from_claim = models.BooleanField(default=False)

    class Meta:
        default_permissions = ()
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["user", "group"], name="accounts_membership_once"),
        ]
        indexes: ClassVar = [
            models.Index(fields=["group", "-id"], name="accounts_membership_of"),
            models.Index(fields=["group"], condition=Q(is_leader=True), name="accounts_leaders_of"),
        ]

    def __str__(self) -> str:
        return f"{self.user_id} in {self.group_id}"
