"""Notices from the administrator to all users."""

from typing import ClassVar

from django.db import models
from django.utils import timezone
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy

from accounts.models.owned import Keyed
from accounts.models.users import User
from common.text.markdown import strip_markup


class AnnouncementQuerySet(models.QuerySet["Announcement"]):
    def started(self) -> AnnouncementQuerySet:
        return self.filter(starts_at__lte=timezone.now())

    def current(self, now: models.Expression | None = None) -> AnnouncementQuerySet:
        moment = now or timezone.now()
        return self.filter(starts_at__lte=moment).exclude(ends_at__lte=moment)


class Announcement(Keyed):
    # in Markdown
    text = models.TextField(gettext_lazy("Text"), max_length=2000)
    starts_at = models.DateTimeField(gettext_lazy("Starts at"), default=timezone.now)
    ends_at = models.DateTimeField(gettext_lazy("Ends at"), null=True, blank=True)
    updated_at = models.DateTimeField(auto_now=True)

    objects = AnnouncementQuerySet.as_manager()

    class Meta:
        verbose_name = gettext_lazy("announcement")
        verbose_name_plural = gettext_lazy("announcements")

    def __str__(self) -> str:
        return Truncator(strip_markup(self.text) or self.text).chars(60)


class AnnouncementRead(models.Model):
    """Records that a user has dismissed an announcement."""

    user = models.ForeignKey(
        User, models.DO_NOTHING, related_name="+", db_constraint=False, db_index=False
    )
    announcement = models.ForeignKey(Announcement, models.CASCADE, related_name="+")

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(
                fields=["user", "announcement"], name="accounts_announcementread_once"
            ),
        ]

    def __str__(self) -> str:
        return f"{self.user_id} has read announcement {self.announcement_id}"
