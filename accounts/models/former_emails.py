"""The e-mail addresses that accounts had until recently. Anybody may register with them."""

from typing import ClassVar

from django.db import models
from django.db.models.functions import Lower
from django.utils import timezone


class FormerEmail(models.Model):
    """A trusted address that was replaced. See `accounts.services.reclaiming`."""

    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField(db_index=True)
    email = models.CharField(max_length=254)
    replaced_at = models.DateTimeField(default=timezone.now, db_index=True)
    # true if the mailbox can take the account back
    has_link = models.BooleanField()

    class Meta:
        indexes: ClassVar = [models.Index(Lower("email"), name="accounts_formeremail_email")]

    def __str__(self) -> str:
        return f"a former address of {self.user_id}"
