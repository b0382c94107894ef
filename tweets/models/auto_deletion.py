from django.db import models

RULE_FIELDS = (
    *("after_days", "keep_pinned", "keep_bookmarked", "keep_messages", "keep_imported"),
    *("keep_media", "keep_polls", "keep_reposts", "keep_from_likes"),
)


class AutoDeletion(models.Model):
    """A user's rule for deleting their old tweets, and the progress of the current pass."""

    user_id = models.BigIntegerField(primary_key=True)
    after_days = models.IntegerField()
    keep_pinned = models.BooleanField(default=True)
    # only the user's own bookmarks count
    keep_bookmarked = models.BooleanField(default=True)
    keep_messages = models.BooleanField(default=True)
    keep_imported = models.BooleanField(default=True)
    keep_media = models.BooleanField(default=False)
    keep_polls = models.BooleanField(default=False)
    keep_reposts = models.BooleanField(default=False)
    # tweets with at least this many likes stay
    keep_from_likes = models.IntegerField(null=True)

    # nothing is deleted before this time
    starts_at = models.DateTimeField()
    # the time of the next batch, or the end of a relay's lease
    due_at = models.DateTimeField(db_index=True)
    # the current pass has read the user's entries up to this id
    cursor = models.BigIntegerField(default=0)

    def __str__(self) -> str:
        return f"{self.user_id} deletes after {self.after_days} days"

    @property
    def choices(self) -> dict[str, int | bool | None]:
        return {name: getattr(self, name) for name in RULE_FIELDS}
