"""Each upload has a `Media` row. Its files are in the storage, under keys that no client sees.

The image of a link preview or of a custom emoji is such a row, too.
"""

import secrets
from collections.abc import Collection

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy, pgettext_lazy

# The purpose and the owner of a link preview's image. Such an image does not count towards any
# user's quota.
LINK_PURPOSE, NO_OWNER = "link", 0
# The image of a custom emoji has no owner either. Its `idempotency_key` is the emoji's key.
EMOJI_PURPOSE = "emoji"

# The admin shows these.
_KIND_LABELS = {
    "image": pgettext_lazy("kind of upload", "image"),
    "gif": pgettext_lazy("kind of upload", "gif"),
    "video": pgettext_lazy("kind of upload", "video"),
    "audio": pgettext_lazy("kind of upload", "audio"),
    "file": pgettext_lazy("kind of upload", "file"),
}


def held_by(holder_ids: Collection[int]) -> Q:
    """Returns a filter for the uploads that these tweets show in any version."""
    return Q(holder_id__in=holder_ids) | Q(holder_id=None, former_holder_id__in=holder_ids)


class State(models.TextChoices):
    # A video or sound waits for the worker.
    PROCESSING = "processing", pgettext_lazy("upload", "Processing")
    READY = "ready", pgettext_lazy("upload", "Ready")
    FAILED = "failed", pgettext_lazy("upload", "Failed")
    # The row stays until the worker has deleted its files.
    REMOVED = "removed", pgettext_lazy("upload", "Removed")


def new_secret() -> str:
    return secrets.token_hex(16)


class Media(models.Model):
    id = models.BigIntegerField(gettext_lazy("Id"), primary_key=True)
    # not a foreign key, as users belong to another service
    user_id = models.BigIntegerField(gettext_lazy("User id"))
    purpose = models.CharField(max_length=16)  # tweet, avatar, header, link or emoji
    state = models.CharField(gettext_lazy("State"), max_length=16, choices=State)
    error = models.TextField(default="")  # why processing failed; shown to the owner
    is_hidden = models.BooleanField(gettext_lazy("Owner is suspended"), default=False)
    # It came with a remote post or its link, and counts towards `FEDERATION_MEDIA_GB`.
    is_remote = models.BooleanField(default=False, db_default=False)
    host = models.TextField(default="", db_default="")  # only of an emoji: the server that uses it

    # Tweets and profiles keep a copy of these fields (`Attachment`). Each change increments the
    # version.
    version = models.BigIntegerField(default=0)
    kind = models.CharField(gettext_lazy("Kind"), max_length=16, choices=_KIND_LABELS)
    width = models.IntegerField(gettext_lazy("Width"), default=0)
    height = models.IntegerField(gettext_lazy("Height"), default=0)
    duration = models.FloatField(null=True)
    blurhash = models.TextField(default="")
    alt = models.TextField("alt text", default="")
    name = models.TextField(default="", db_default="")  # only of a document or sound
    focus_x = models.FloatField(default=0.0)
    focus_y = models.FloatField(default=0.0)
    # The files' permanent names derive from these two (`media.names`).
    secret = models.CharField(max_length=32, default=new_secret)
    generation = models.BigIntegerField(default=0)

    upload_key = models.TextField(default="")  # the original video, until it is encoded
    file_key = models.TextField(default="")
    preview_key = models.TextField(default="")  # a document or sound has none
    # the original's size, until it is encoded
    file_bytes = models.BigIntegerField(gettext_lazy("File bytes"), default=0)
    preview_bytes = models.BigIntegerField(default=0)

    # The tweet or profile that showed the upload when the media service last checked, and that
    # tweet's visibility.
    holder_id = models.BigIntegerField(gettext_lazy("Used by"), null=True)
    visibility = models.CharField(max_length=16, default="")
    # The tweet that shows the upload only in its edit history. `holder_id` and `unused_since` are
    # null then, so the upload is not pruned.
    former_holder_id = models.BigIntegerField(gettext_lazy("In the history of"), null=True)
    claimed_at = models.DateTimeField(null=True)  # set while the holder may be changing
    unused_since = models.DateTimeField(null=True)
    # Set if the upload is removed, but its files are kept for a report. After this time, the worker
    # asks the moderation service whether they are still needed.
    kept_until = models.DateTimeField(null=True)

    # A worker may begin to encode the video after this time. It also serves as the lease, which the
    # encoding worker keeps extending.
    due_at = models.DateTimeField(null=True)
    attempts = models.SmallIntegerField(default=0)

    idempotency_key = models.TextField(default="")
    request_hash = models.TextField(default="")
    # SHA-256 of the original file; empty for uploads made by an older release (format 3)
    upload_digest = models.CharField(max_length=64, default="", db_default="")

    class Meta:
        verbose_name = pgettext_lazy("noun", "upload")
        verbose_name_plural = pgettext_lazy("noun", "uploads")
        constraints = (
            models.UniqueConstraint(
                fields=("user_id", "idempotency_key"),
                condition=~Q(idempotency_key=""),
                name="media_key_once",
            ),
        )
        indexes = (
            models.Index(fields=("user_id", "id"), name="media_of_user"),
            models.Index(fields=("holder_id",), name="media_of_holder"),
            models.Index(
                fields=("former_holder_id",),
                condition=Q(former_holder_id__isnull=False),
                name="media_of_former_holder",
            ),
            models.Index(fields=("state", "unused_since"), name="media_by_state"),
            models.Index(
                fields=("id",), condition=Q(claimed_at__isnull=False), name="media_claimed"
            ),
            models.Index(
                fields=("user_id",), condition=~Q(purpose="tweet"), name="media_of_profile"
            ),
            # finds uploads that were reused in a newer tweet: see `release_from_tweets`
            models.Index(fields=("user_id", "holder_id", "id"), name="media_by_use"),
            models.Index(fields=("id",), condition=Q(is_remote=True), name="media_remote"),
            models.Index(fields=("host",), condition=Q(purpose=EMOJI_PURPOSE), name="media_emoji"),
        )

    def __str__(self) -> str:
        return f"{self.get_kind_display()} {self.id}"

    @property
    def any_holder_id(self) -> int | None:
        return self.holder_id or self.former_holder_id

    @property
    def storage_keys(self) -> list[str]:
        return [key for key in (self.upload_key, self.file_key, self.preview_key) if key]


class Ban(models.Model):
    """Moderators removed an upload, so its owner cannot upload the same file again."""

    # the upload's id
    id = models.BigIntegerField(primary_key=True)
    # the owner's id; 0 if the ban was lifted before it was imposed
    user_id = models.BigIntegerField(db_index=True)
    # SHA-256 of the original file, and of the file that the site served and exported
    upload_digest = models.CharField(max_length=64, default="")
    file_digest = models.CharField(max_length=64, default="")
    # The row is kept after a successful appeal, so that a late call cannot impose the ban again.
    is_lifted = models.BooleanField(default=False)

    def __str__(self) -> str:
        return f"ban of upload {self.id}"


class LinkPreview(models.Model):
    """The result of one fetch of a URL. The title is empty if the fetch is pending or failed."""

    id = models.BigAutoField(primary_key=True)
    # The URL without its fragment. After a redirect to another host, it is the URL on that host.
    url = models.TextField()
    # SHA-256 of the posted URL. It becomes null when new tweets must not use this fetch any more.
    key = models.CharField(max_length=64, null=True, unique=True)  # noqa: DJ001
    # the URL's host and port, and the user who caused the fetch; fetches are limited by both
    origin = models.TextField()
    user_id = models.BigIntegerField()
    asked_at = models.DateTimeField()
    # the time of the next attempt, or the end of a worker's lease; null once it has a result
    due_at = models.DateTimeField(null=True)
    attempts = models.SmallIntegerField(default=0)

    host = models.TextField(default="")  # after redirects
    title = models.TextField(default="")
    description = models.TextField(default="")
    picture_id = models.BigIntegerField(null=True)  # the id of a `Media` row

    # A week after this time, the preview is deleted if no tweet uses it. The field is null while a
    # tweet is known to use the preview.
    released_at = models.DateTimeField(null=True)

    class Meta:
        indexes = (
            models.Index(fields=("user_id", "asked_at"), name="media_link_of_user"),
            models.Index(fields=("picture_id",), name="media_link_of_image"),
            models.Index(
                fields=("due_at",), condition=Q(due_at__isnull=False), name="media_link_due"
            ),
            models.Index(
                fields=("released_at",),
                condition=Q(released_at__isnull=False),
                name="media_link_released",
            ),
        )

    def __str__(self) -> str:
        return f"a preview of {self.origin}"


class LinkUse(models.Model):
    """Connects a tweet to the link preview that it shows or waits for."""

    id = models.BigIntegerField(primary_key=True)  # the tweet's id
    url = models.TextField()  # as it was posted
    preview = models.ForeignKey(LinkPreview, models.PROTECT, related_name="uses")
    # the tweet's earlier links, which yielded no preview, one per line
    skipped = models.TextField(default="", db_default="")
    # the author's id; null in rows of an older release (format 4) until the worker backfills it
    user_id = models.BigIntegerField(null=True)
    is_hidden = models.BooleanField("author is suspended", default=False, db_default=False)

    class Meta:
        indexes = (models.Index(fields=("user_id", "is_hidden"), name="media_link_use_of_user"),)

    def __str__(self) -> str:
        return f"the link of tweet {self.id}"

    @property
    def tried_urls(self) -> tuple[str, ...]:
        return (*filter(None, self.skipped.split("\n")), self.url)


class LinkBan(models.Model):
    """Moderators removed the preview of a link, so further tweets do not get it."""

    id = models.BigAutoField(primary_key=True)
    # SHA-256 of the URL, as in `LinkPreview`
    key = models.CharField(max_length=64)
    # the id of the action in the moderation service
    action_id = models.BigIntegerField()
    # The row of a lifted ban is kept, so that a late call cannot impose the ban again.
    is_lifted = models.BooleanField(default=False)

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("key", "action_id"), name="media_link_ban_once"),
        )

    def __str__(self) -> str:
        return f"ban of a link by action {self.action_id}"
