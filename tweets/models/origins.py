from typing import ClassVar

from django.db import models


class Origin(models.Model):
    """Records that a tweet was imported, or that a moderator removed it.

    The row outlives the tweet, and is deleted with the account. So importing an archive later does
    not restore a deleted tweet, and no other tweet gets its id. The row is also deleted if an
    appeal against the removal succeeds.
    """

    # the tweet's id
    id = models.BigIntegerField(primary_key=True)
    # the user's id in the accounts service
    user_id = models.BigIntegerField()
    # the tweet's identifier in the archive: see `grpc_services.clients.imports.ImportedTweet`
    key = models.CharField(max_length=40)
    # if the exporting site had itself imported the tweet, its identifier in that earlier archive
    alias = models.CharField(max_length=40, null=True)  # noqa: DJ001 null in older rows
    # True if the tweet's date was shortly before its import. Such a tweet does not get `TweetTag`
    # rows. Null is treated as false.
    was_recent = models.BooleanField(null=True)
    # Numbers the user's imported tweets from 1, so that the import quota can be checked by reading
    # one row. It is 0 for a tweet that was posted on this site.
    number = models.IntegerField()

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["user_id", "key"], name="tweets_origin_once"),
        ]
        indexes: ClassVar = [
            models.Index(fields=["user_id", "number"], name="tweets_origin_of_user"),
            models.Index(
                fields=["user_id", "alias"],
                condition=models.Q(alias__isnull=False),
                name="tweets_origin_alias",
            ),
        ]

    def __str__(self) -> str:
        return self.key
