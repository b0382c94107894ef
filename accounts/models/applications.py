"""Registrations that wait for approval."""

from typing import ClassVar

from django.db import models
from django.db.models.functions import Lower
from django.utils import timezone
from django.utils.translation import gettext_lazy, pgettext_lazy

from accounts.usernames import MAX_LENGTH
from common.languages import MAX_CODE_LENGTH

MAX_REASON_LENGTH = 500


class Application(models.Model):
    """A request for an account. It is not a `User`, so no page or service can show it."""

    # In lower case. It is not unique, so that an application with somebody else's address cannot
    # prevent the real owner from applying.
    email = models.EmailField(gettext_lazy("Email"), max_length=254, db_index=True)
    username = models.CharField(gettext_lazy("Username"), max_length=MAX_LENGTH)
    # hashed
    password = models.CharField(max_length=128)
    reason = models.CharField(gettext_lazy("Reason"), max_length=MAX_REASON_LENGTH)
    created_at = models.DateTimeField(
        gettext_lazy("Created at"), default=timezone.now, db_index=True
    )
    # the future `Identity` of an applicant who came by single sign-on; otherwise empty
    issuer = models.TextField(blank=True, default="", db_default="")
    subject = models.TextField(blank=True, default="", db_default="")
    # true if the provider has verified `email`
    is_email_verified = models.BooleanField(default=False, db_default=False)
    # the language of the sign-up page; empty for other clients, and on a site with one language
    page_language = models.CharField(
        max_length=MAX_CODE_LENGTH, blank=True, default="", db_default=""
    )

    class Meta:
        verbose_name = pgettext_lazy("request to join", "application")
        verbose_name_plural = pgettext_lazy("request to join", "applications")
        constraints: ClassVar = [
            models.UniqueConstraint(Lower("username"), name="accounts_application_username_unique"),
        ]
        indexes: ClassVar = [models.Index(fields=["subject"], name="accounts_application_subject")]

    def __str__(self) -> str:
        return self.username

    @classmethod
    def select_named(cls, username: str) -> models.QuerySet[Application]:
        return cls.objects.alias(name=Lower("username")).filter(name=username.lower())
