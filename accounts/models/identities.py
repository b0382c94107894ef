"""The links between accounts and people at the provider of single sign-on."""

from typing import ClassVar

from django.db import models
from django.utils import timezone


class Identity(models.Model):
    """A row whose user is gone counts as unknown. Versions before 0.5.0 left such rows behind."""

    user_id = models.BigIntegerField(primary_key=True)
    # without a final slash
    issuer = models.TextField()
    # the provider's permanent id of the person
    subject = models.TextField()
    # when an existing account was linked; null if it began with the identity, or before 0.7.0
    linked_at = models.DateTimeField(null=True)
    # when the provider last vouched for the person
    logged_in_at = models.DateTimeField(default=timezone.now)
    # true from when we ended the sessions and took back the role, until the next log-in
    is_expired = models.BooleanField(default=False)
    # Whether OIDC_MODERATORS gave `is_staff`, and the group. It takes back only what it gave.
    gave_staff = models.BooleanField(default=False)
    gave_group = models.BooleanField(default=False)

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["issuer", "subject"], name="accounts_identity_unique"),
        ]
        indexes: ClassVar = [
            models.Index(
                fields=["logged_in_at"],
                condition=models.Q(is_expired=False),
                name="accounts_identity_unexpired",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.subject} at {self.issuer}"
