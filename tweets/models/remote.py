from datetime import timedelta

from django.db import models

DELETION_MEMORY = timedelta(days=90)


class RemoteTweet(models.Model):
    """Records a post from another server.

    The row outlives the post's deletion by `DELETION_MEMORY`, so a late copy restores nothing.
    """

    # the tweet's id
    id = models.BigIntegerField(primary_key=True)
    uri = models.TextField(unique=True)
    # the author's id in the accounts service
    user_id = models.BigIntegerField()
    # only a copy with a greater version edits the post
    version = models.BigIntegerField()
    # its attachments on the other server, as JSON: see `tweets.services.remote.files`
    files = models.TextField(blank=True, default="")
    # when pruning next looks at the post
    check_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return self.uri
