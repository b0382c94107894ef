"""Muted words and lists of people, which only their owner sees.

These tables do not have foreign key constraints: `accounts.models.relations` explains why.
"""

from typing import ClassVar

from django.db import models
from django.db.models import Q

from accounts.models.relations import Directed
from accounts.models.users import User
from grpc_services.domain.constants import MAX_LIST_NAME_LENGTH

MAX_PHRASE_LENGTH = 100


class Keyed(models.Model):
    """The base of rows that a repeated request must not create again."""

    # Both fields are empty if the request that created the row did not have an idempotency key.
    idempotency_key = models.TextField(blank=True, default="")
    request_digest = models.TextField(blank=True, default="")

    class Meta:
        abstract = True


class Owned(Keyed):
    """The base of rows that are limited in number per user. Writers lock the user's row."""

    id = models.BigIntegerField(primary_key=True)
    user = models.ForeignKey(
        User, on_delete=models.DO_NOTHING, related_name="+", db_constraint=False, db_index=False
    )

    class Meta:
        abstract = True
        indexes: ClassVar = [
            models.Index(fields=["user", "-id"], name="%(app_label)s_%(class)s_of"),
        ]


class Filter(Owned):
    """A word or phrase that the user mutes."""

    # as typed
    phrase = models.CharField(max_length=MAX_PHRASE_LENGTH)
    whole_word = models.BooleanField()
    # values of `grpc_services.clients.filters.Context`, separated by spaces
    contexts = models.TextField()
    # hide or warn
    action = models.TextField()
    # when the filter expires; null if it never does
    until = models.DateTimeField(null=True, blank=True)
    # the `FilterGroup` whose contexts, action and expiry the filter shares
    group_id = models.BigIntegerField(null=True, blank=True)

    class Meta(Owned.Meta):
        indexes: ClassVar = [
            *Owned.Meta.indexes,
            # finds expired filters
            models.Index(fields=["until"], condition=~Q(until=None), name="accounts_filter_until"),
        ]

    def __str__(self) -> str:
        return f"filter {self.id} of {self.user_id}"


class FilterGroup(Owned):
    """Muted words that apps show under one title. A group may be empty."""

    title = models.CharField(max_length=MAX_PHRASE_LENGTH)
    # the next three fields have the same meaning as in `Filter`
    contexts = models.TextField()
    action = models.TextField()
    until = models.DateTimeField(null=True, blank=True)

    def __str__(self) -> str:
        return f"group of filters {self.id} of {self.user_id}"


class FeaturedTag(Owned):
    """A hashtag that apps show on the user's profile."""

    # with case and accents folded: see `common.text.folding`
    tag = models.TextField()
    # as typed
    name = models.TextField()

    def __str__(self) -> str:
        return f"#{self.name} of {self.user_id}"


class PeopleList(Owned):
    """A named list of users, whose tweets the owner reads as a separate timeline."""

    name = models.CharField(max_length=MAX_LIST_NAME_LENGTH)
    # The owner's Home leaves out the entries of the members.
    exclusive = models.BooleanField(default=False, db_default=False)

    def __str__(self) -> str:
        return f"list {self.id} of {self.user_id}"


class ListMember(Directed):
    """Records that `target` is on one of `user`'s lists. Users can be on their own lists."""

    list_id = models.BigIntegerField()

    class Meta(Directed.Meta):
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["list_id", "target"], name="accounts_listmember_once"),
        ]
        indexes: ClassVar = [
            *Directed.Meta.indexes,
            models.Index(fields=["target", "user"], name="accounts_listmember_pair"),
        ]
