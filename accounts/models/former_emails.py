"""The e-mail addresses that accounts had until recently. Anybody may register with them."""

from typing import ClassVar

from django.db import models
from django.db.models.functions import Lower
from django.utils import timezone


class FormerEmail(models.Model):
    """The trusted address before a change that a thief may have made. See `services.reclaiming`."""

    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField(db_index=True)
    email = models.CharField(max_length=254)
    replaced_at = models.DateTimeField(default=timezone.now, db_index=True)
    # true if the mailbox can take the account back
    has_link = models.BooleanField()
    # true if the address stayed, and the change was a first factor
    is_for_factor = models.BooleanField(default=False, db_default=False)

    class Meta:
        indexes: ClassVar = [models.Index(Lower("email"), name="accounts_formeremail_email")]

    def __str__(self) -> str:
        return f"a former address of {self.user_id}"
