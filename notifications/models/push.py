"""The devices that get push notifications, and the waiting pushes."""

from typing import ClassVar
from urllib.parse import urlsplit

from django.db import models


class PushKey(models.Model):
    """The site's one VAPID key. Apps store the public key, so it must never change."""

    id = models.SmallIntegerField(primary_key=True)
    # a key on the curve P-256, as PEM
    private_key = models.TextField()

    def __str__(self) -> str:
        return "the key for push notifications"


class Subscription(models.Model):
    """A browser or an app that gets a recipient's notifications as Web Push messages (RFC 8030).

    It ends with its session.
    """

    # This is a small id because some apps parse it as a 32-bit integer.
    id = models.AutoField(primary_key=True)
    # the next three fields identify the session or the app's grant in the accounts service
    user_id = models.BigIntegerField()
    epoch = models.IntegerField()
    family = models.CharField(max_length=64)
    # The push service's URL for the device. An app may use the same URL for several accounts.
    endpoint = models.TextField()
    # the device's public key and its secret (RFC 8291), in URL-safe Base64
    p256dh = models.TextField()
    auth = models.TextField()
    # True for the encoding of RFC 8291, False for its draft `aesgcm`
    is_standard = models.BooleanField()
    # values of `PUSH_KINDS`, separated by spaces
    kinds = models.TextField()
    policy = models.CharField(max_length=10)  # a `PushPolicy`
    # an app's token, encrypted; empty for a browser
    app_token = models.TextField(blank=True)
    # the base for absolute URLs if `SITE_URL` is not set
    site = models.TextField()
    # for throttling: maps each group that was pushed in the last minute to the Unix time of its
    # push
    pushed_groups = models.JSONField(default=dict)
    # the HTTP status with which the push service refused the last push; 0 if it was accepted
    refusal = models.SmallIntegerField(default=0)
    renewed_at = models.DateTimeField()
    # when to ask the accounts service again whether the session is still active
    check_at = models.DateTimeField(db_index=True)

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["user_id", "family"], name="notifications_device_once"),
        ]
        indexes: ClassVar = [models.Index(fields=["endpoint"], name="notifications_by_endpoint")]

    def __str__(self) -> str:
        return f"{self.user_id} at {self.host}"

    @property
    def host(self) -> str:
        """The push service's host. The rest of the endpoint is a secret."""
        return urlsplit(self.endpoint).hostname or ""


class Push(models.Model):
    """A notification that waits to be sent to a device.

    The notification or the subscription may be deleted before it is sent.
    """

    id = models.BigAutoField(primary_key=True)
    subscription_id = models.IntegerField()
    notification_id = models.BigIntegerField()
    # copied from the subscription, for the limits on concurrent requests
    user_id = models.BigIntegerField()
    host = models.TextField()
    # the time of the next attempt, or the end of a worker's lease
    due_at = models.DateTimeField(db_index=True)
    num_failures = models.SmallIntegerField(default=0)

    class Meta:
        verbose_name_plural = "pushes"

    def __str__(self) -> str:
        return f"notification {self.notification_id} to {self.host}"
