"""The tweets of which a moderator has notified everybody, or a leader their group."""

from typing import ClassVar

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy

from common.ids import new_id


class Broadcast(models.Model):
    """It stays after all members are notified, so that only reminders repeat a tweet."""

    id = models.BigIntegerField(primary_key=True, default=new_id)
    tweet_id = models.BigIntegerField(db_index=True)
    # A reminder skips the members who have answered the tweet's poll.
    is_reminder = models.BooleanField(default=False)
    # the tweet's author
    user_id = models.BigIntegerField(db_index=True)
    # the tweet's group, whose members alone are notified
    group_id = models.BigIntegerField(null=True)
    created_at = models.DateTimeField(default=timezone.now, db_index=True)
    # The members up to this id are done. It is null once all are.
    cursor = models.BigIntegerField(null=True, default=0)

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(
                fields=["tweet_id"],
                condition=models.Q(is_reminder=False),
                name="accounts_broadcast_first_once",
            )
        ]
        indexes: ClassVar = [
            models.Index(
                fields=["id"],
                condition=models.Q(cursor__isnull=False),
                name="accounts_broadcast_unfinished",
            )
        ]

    def __str__(self) -> str:
        return f"broadcast of {self.tweet_id}"


class BroadcastTurn(models.Model):
    """The only row says when the next mail of any broadcast or digest may be sent."""

    id = models.SmallIntegerField(primary_key=True)
    next_at = models.DateTimeField()

    def __str__(self) -> str:
        return f"next mail at {self.next_at:%F %T}"


class Digest(models.Model):
    """The day on which a member's last weekly digest was queued."""

    user_id = models.BigIntegerField(primary_key=True)
    queued_on = models.DateField()

    class Meta:
        verbose_name = verbose_name_plural = gettext_lazy("weekly digest")

    def __str__(self) -> str:
        return f"last digest of {self.user_id}"
