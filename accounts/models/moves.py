"""Moves of accounts to other accounts."""

from typing import ClassVar

from django.db import models
from django.db.models import Q


class Move(models.Model):
    """A user's latest verified move, and its progress. The notice is `User.moved_to_id`."""

    user_id = models.BigIntegerField(primary_key=True)
    target_id = models.BigIntegerField(db_index=True)
    # the target's id for other servers; only if a local user has moved
    target_uri = models.TextField(blank=True, default="")
    moved_at = models.DateTimeField()
    # the relations of the users up to this id have moved
    after_id = models.BigIntegerField(default=0)
    is_pending = models.BooleanField(default=True)

    class Meta:
        indexes: ClassVar = [
            models.Index(
                fields=["moved_at"], condition=Q(is_pending=True), name="accounts_move_pending"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.user_id} moves to {self.target_id}"
