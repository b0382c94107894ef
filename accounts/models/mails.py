"""Queued mails, which the relay process sends."""

from typing import ClassVar

from django.db import models
from django.utils import timezone

from accounts.usernames import MAX_LENGTH
from common.languages import MAX_CODE_LENGTH


class QueuedMail(models.Model):
    """A mail that is waiting to be sent.

    The relay renders the text when it sends the mail, so secret links are never stored here.
    """

    # a key of `accounts.mail.texts.TEXTS`
    kind = models.CharField(max_length=20)
    email = models.CharField(max_length=254)
    # null for a refused application
    user_id = models.BigIntegerField(null=True, db_index=True)
    username = models.CharField(max_length=MAX_LENGTH)
    # the language of a recipient without an account
    page_language = models.CharField(
        max_length=MAX_CODE_LENGTH, blank=True, default="", db_default=""
    )
    # the tweet of a `Broadcast`
    tweet_id = models.BigIntegerField(null=True)
    # The mail's age counts from this time, at which it was first due. For a mail of a `Broadcast`,
    # that is its place in the schedule, which may be in the future.
    created_at = models.DateTimeField(default=timezone.now, db_index=True)
    # the earliest time at which a relay sends it
    try_at = models.DateTimeField(default=timezone.now, db_index=True)
    # true if an earlier attempt transmitted the mail, but the mail server did not confirm it
    was_unconfirmed = models.BooleanField(default=False, db_default=False)

    def __str__(self) -> str:
        return f"{self.kind} for {self.username}"


class DroppedMails(models.Model):
    """Counts mails that the site has given up, for `doctor`. It names no recipient."""

    class Cause(models.TextChoices):
        REFUSED = "refused"  # by the mail server, or because the address is unusable
        EXPIRED = "expired"

    cause = models.CharField(max_length=10, choices=Cause)
    count = models.PositiveIntegerField(default=1)
    dropped_at = models.DateTimeField(default=timezone.now)

    class Meta:
        indexes: ClassVar = [
            models.Index(fields=["cause", "dropped_at"], name="accounts_droppedmails_recent")
        ]

    def __str__(self) -> str:
        return f"{self.count} {self.cause}"


class LastUnreadMail(models.Model):
    """The newest mail about a user's unread notifications. It makes a repeated call harmless."""

    user_id = models.BigIntegerField(primary_key=True)
    notification_id = models.BigIntegerField()
    queued_at = models.DateTimeField()

    def __str__(self) -> str:
        return f"last mail to {self.user_id}"


class Alert(models.Model):
    """The schedule of one moderator's mails about pending work: see `accounts.services.alerts`."""

    user_id = models.BigIntegerField(primary_key=True)
    # when the newest work arrived
    asked_at = models.DateTimeField(null=True)
    # the earliest time for the next mail; null while there is nothing new
    due_at = models.DateTimeField(null=True, db_index=True)
    sent_at = models.DateTimeField(null=True)

    def __str__(self) -> str:
        return f"alert of {self.user_id}"
