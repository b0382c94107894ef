"""Invitations, and the e-mail domains that cannot register."""

import secrets
from datetime import datetime, timedelta

from django.core.validators import DomainNameValidator, MinValueValidator
from django.db import models
from django.utils import timezone

from accounts.usernames import MAX_LENGTH


def new_code() -> str:
    return secrets.token_urlsafe(16)


def in_a_week() -> datetime:
    return timezone.now() + timedelta(days=7)


class Invitation(models.Model):
    """A link that admits users at once, even if registration is closed or needs approval."""

    code = models.CharField(max_length=32, unique=True, default=new_code, editable=False)
    note = models.CharField(max_length=100, blank=True, help_text="Only moderators read it.")
    max_uses = models.PositiveSmallIntegerField(
        "people it admits", default=1, validators=[MinValueValidator(1)]
    )
    num_uses = models.PositiveSmallIntegerField("people admitted", default=0, editable=False)
    expires_at = models.DateTimeField("valid until", default=in_a_week)
    # the username of the staff member who created the invitation
    created_by = models.CharField(max_length=MAX_LENGTH, editable=False)

    def __str__(self) -> str:
        return self.note or f"invitation {self.pk}"


class RefusedDomain(models.Model):
    # in lower case
    name = models.CharField(
        "domain",
        max_length=253,
        unique=True,
        validators=[DomainNameValidator(accept_idna=False)],
        help_text="For example spam.example. Its subdomains are refused, too. Accounts that have "
        "such an address keep it.",
    )

    class Meta:
        verbose_name = "refused e-mail domain"

    def __str__(self) -> str:
        return self.name
