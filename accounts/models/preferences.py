"""The settings of a user that are not part of the profile. Most are for third-party apps."""

from django.db import models

from accounts.models.users import User
from common.languages import MAX_CODE_LENGTH


class Preferences(models.Model):
    """A user's settings. The row exists only after the user has changed a setting."""

    user = models.OneToOneField(
        User, models.DO_NOTHING, primary_key=True, related_name="+", db_constraint=False
    )
    # The defaults for the tweets that apps post. An empty string means no default.
    visibility = models.CharField(max_length=9, blank=True, default="")
    sensitive = models.BooleanField(default=False)
    language = models.CharField(max_length=3, blank=True, default="")
    # the language of the pages, mails and pushes; empty until the user chooses one
    page_language = models.CharField(
        max_length=MAX_CODE_LENGTH, blank=True, default="", db_default=""
    )
    # false keeps the user out of others' suggestions, and their tweets out of the trends
    discoverable = models.BooleanField(default=True)
    # whether *Notify everybody* also sends the user a mail
    mails_broadcasts = models.BooleanField(default=True, db_default=True)
    # whether the user gets the weekly digest while they are away, if the site sends one
    mails_digest = models.BooleanField(default=True, db_default=True)
    # the ids of dismissed suggestions, separated by spaces, newest first
    dismissed_ids = models.TextField(blank=True, default="", db_default="")
    # The read position in the feed: the last entry read, a version that each update increments, and
    # the time of the last update.
    read_entry_id = models.BigIntegerField(null=True)
    read_version = models.BigIntegerField(default=0)
    read_at = models.DateTimeField(null=True)

    class Meta:
        verbose_name_plural = "preferences"

    def __str__(self) -> str:
        return f"preferences of {self.user_id}"

    @property
    def dismissed(self) -> list[int]:
        return list(map(int, self.dismissed_ids.split()))
