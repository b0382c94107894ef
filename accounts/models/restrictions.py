"""Moderators' restrictions of accounts."""

from django.db import models

LIMIT, SUSPEND = "limit", "suspend"


class Restriction(models.Model):
    """One reason why an account is limited or suspended."""

    # the id of the action in the moderation service
    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField(db_index=True)
    # LIMIT or SUSPEND
    kind = models.CharField(max_length=7)
    # a lifted restriction keeps its row, so that a delayed call cannot impose it again
    is_lifted = models.BooleanField(default=False)

    def __str__(self) -> str:
        return f"{self.kind} {self.user_id}"


class SuspendedFollower(models.Model):
    """A remote person whom moderators have suspended, while their follows are being removed."""

    user_id = models.BigIntegerField(primary_key=True)

    def __str__(self) -> str:
        return f"follows of {self.user_id}"
