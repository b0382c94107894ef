"""Moderators' restrictions of accounts."""

from django.db import models

LIMIT, SUSPEND = "limit", "suspend"


class Restriction(models.Model):
    """One reason why an account is limited or suspended."""

    # moderation's id of the action
    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField(db_index=True)
    # LIMIT or SUSPEND
    kind = models.CharField(max_length=7)
    # the row stays, so that a late call cannot impose it again
    is_lifted = models.BooleanField(default=False)

    def __str__(self) -> str:
        return f"{self.kind} {self.user_id}"
