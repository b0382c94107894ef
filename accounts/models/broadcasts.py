"""The tweets of which a moderator has notified everybody, or a leader their group."""

from typing import ClassVar

from django.db import models
from django.utils import timezone


class Broadcast(models.Model):
    """It stays after all members are notified, so that no tweet goes to them twice."""

    tweet_id = models.BigIntegerField(primary_key=True)
    # the tweet's author
    user_id = models.BigIntegerField(db_index=True)
    # the tweet's group, whose members alone are notified
    group_id = models.BigIntegerField(null=True)
    created_at = models.DateTimeField(default=timezone.now, db_index=True)
    # The members up to this id are done. It is null once all are.
    cursor = models.BigIntegerField(null=True, default=0)

    class Meta:
        indexes: ClassVar = [
            models.Index(
                fields=["tweet_id"],
                condition=models.Q(cursor__isnull=False),
                name="accounts_broadcast_unfinished",
            )
        ]

    def __str__(self) -> str:
        return f"broadcast of {self.tweet_id}"


class BroadcastTurn(models.Model):
    """The only row says when the next mail of any broadcast may be sent."""

    id = models.SmallIntegerField(primary_key=True)
    next_at = models.DateTimeField()

    def __str__(self) -> str:
        return f"next mail at {self.next_at:%F %T}"
