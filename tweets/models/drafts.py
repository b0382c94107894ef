"""Drafts: tweets and threads that are saved for later, or scheduled for a given time."""

from typing import ClassVar

from django.db import models
from django.db.models import Q

from grpc_services.domain.constants import Visibility, narrowest


class Draft(models.Model):
    """A saved tweet or thread. Posting deletes it in the same transaction, so it posts once."""

    id = models.BigIntegerField(primary_key=True)
    # the user's id in the accounts service
    user_id = models.BigIntegerField()
    # one `PartBody` for each tweet, as the API validated it
    parts = models.JSONField()
    # the tweet that the first post replies to, which may have been deleted since
    reply_to = models.BigIntegerField(null=True)
    # applies to all posts; empty for the default, see `tweets.rules.audience`
    visibility = models.CharField(max_length=16, default="")
    # The widest visibility that the draft may be posted with, if the author did not choose a
    # visibility: see `tweets.services.drafts.audience`
    widest = models.CharField(max_length=9, default="", db_default="")
    # The group that it will be posted to, also for a reply. It leaves `visibility` empty.
    group_id = models.BigIntegerField(null=True)
    # the recipients of a direct message, in the order given
    recipient_ids = models.JSONField(null=True)
    scheduled_at = models.DateTimeField(null=True)
    # maps each @name to the user id, or None, that it referred to when the draft was scheduled
    meanings = models.JSONField(null=True)
    # the next attempt to post it: `scheduled_at`, or later after an outage
    due_at = models.DateTimeField(null=True)
    # why posting at the scheduled time failed; cleared when the author changes the draft
    failure = models.TextField(default="")
    # an optimistic lock: a write that is based on an earlier value changes nothing
    updated_at = models.DateTimeField()
    # the cursor in its author's list: an id derived from `scheduled_at`, or else from `updated_at`
    position = models.BigIntegerField()

    class Meta:
        indexes: ClassVar = [
            models.Index(fields=["user_id", "position"], name="tweets_draft_of_user"),
            models.Index(
                fields=["due_at", "position"],
                condition=Q(due_at__isnull=False),
                name="tweets_draft_due",
            ),
        ]

    def __str__(self) -> str:
        return f"draft {self.id}"

    @property
    def media_ids(self) -> list[int]:
        return [int(id) for post in self.parts for id in post.get("media_ids", ())]

    @property
    def widest_visibility(self) -> Visibility | None:
        """The widest visibility that the draft may be posted with. None if the author chose it."""
        return narrowest(self.widest, self.visibility) if self.widest else None

    def if_unchanged(self) -> models.QuerySet[Draft]:
        """Selects the draft's row, unless it has changed since it was read."""
        return Draft.objects.filter(id=self.id, updated_at=self.updated_at)


class DraftMedia(models.Model):
    """Records that a draft uses an upload, so that the media service does not prune it.

    The primary key prevents a second draft from using the same upload.
    """

    # the upload's id in the media service
    media_id = models.BigIntegerField(primary_key=True)
    draft_id = models.BigIntegerField(db_index=True)

    def __str__(self) -> str:
        return f"{self.media_id} in {self.draft_id}"


class DraftReference(models.Model):
    """Keeps a remote post or person that a draft needs from being pruned."""

    id = models.BigAutoField(primary_key=True)
    draft_id = models.BigIntegerField(db_index=True)
    # a tweet or a user; it may be local
    target_id = models.BigIntegerField(db_index=True)

    def __str__(self) -> str:
        return f"{self.target_id} in {self.draft_id}"
