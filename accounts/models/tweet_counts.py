from django.db import models
from django.utils import timezone

MAX_KEY_LENGTH = 64


class TweetCount(models.Model):
    """A change that was applied to `User.num_tweets`. Its key prevents applying it twice."""

    # the caller's idempotency key; the tweets service's worker sends `tweet.created:<tweet id>` or
    # `tweet.deleted:<tweet id>`
    key = models.CharField(primary_key=True, max_length=MAX_KEY_LENGTH)
    user_id = models.BigIntegerField()
    delta = models.IntegerField()
    # rows are deleted 90 days after this
    at = models.DateTimeField(default=timezone.now, db_index=True)

    def __str__(self) -> str:
        return f"{self.user_id}: {self.delta:+}"
