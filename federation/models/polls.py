"""The polls of this site whose numbers have changed lately."""

from django.db import models


class PollUpdate(models.Model):
    """Spaces out the `Update` activities of a poll. It is deleted after a pause without votes."""

    tweet_id = models.BigIntegerField(primary_key=True)
    # when the next `Update` may go out
    due_at = models.DateTimeField(db_index=True)
    has_new_votes = models.BooleanField()

    def __str__(self) -> str:
        return f"numbers of {self.tweet_id}"
