"""Invitations, and the e-mail domains that cannot register."""

import secrets
from datetime import datetime, timedelta

from django.core.validators import DomainNameValidator, MinValueValidator
from django.db import models
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from accounts.models.member_groups import MemberGroup
from accounts.models.owned import Keyed
from accounts.usernames import MAX_LENGTH


def new_code() -> str:
    return secrets.token_urlsafe(16)


def in_a_week() -> datetime:
    return timezone.now() + timedelta(days=7)


class Invitation(Keyed):
    """A link that admits users at once, even if registration is closed or needs approval."""

    code = models.CharField(max_length=32, unique=True, default=new_code, editable=False)
    note = models.CharField(
        pgettext_lazy("field", "Note"),
        max_length=100,
        blank=True,
        help_text=gettext_lazy("Only moderators read it."),
    )
    max_uses = models.PositiveSmallIntegerField(
        gettext_lazy("People it admits"), default=1, validators=[MinValueValidator(1)]
    )
    num_uses = models.PositiveSmallIntegerField(
        gettext_lazy("People admitted"), default=0, editable=False
    )
    expires_at = models.DateTimeField(gettext_lazy("Valid until"), default=in_a_week)
    # the username of the staff member who created the invitation
    created_by = models.CharField(gettext_lazy("Created by"), max_length=MAX_LENGTH, editable=False)
    groups = models.ManyToManyField(
        MemberGroup,
        blank=True,
        related_name="+",
        verbose_name=gettext_lazy("Groups"),
        help_text=gettext_lazy(
            "New members join these groups, and can read their earlier posts. Only you see the "
            "link of such an invitation."
        ),
    )

    class Meta:
        verbose_name = gettext_lazy("invitation")
        verbose_name_plural = gettext_lazy("invitations")

    def __str__(self) -> str:
        return self.note or _("invitation %(id)s") % {"id": self.pk}


class RefusedDomain(models.Model):
    # in lower case
    name = models.CharField(
        gettext_lazy("Domain"),
        max_length=253,
        unique=True,
        validators=[DomainNameValidator(accept_idna=False)],
        help_text=gettext_lazy(
            "For example spam.example. Its subdomains are refused, too. Accounts that have such an "
            "address keep it."
        ),
    )

    class Meta:
        verbose_name = gettext_lazy("refused e-mail domain")
        verbose_name_plural = gettext_lazy("refused e-mail domains")

    def __str__(self) -> str:
        return self.name
