from typing import ClassVar

from django.db import models


class Origin(models.Model):
    """Records that a tweet was imported, or that a moderator removed it.

    The row outlives the tweet, and is deleted with the account. So a later archive does not restore
    a deleted tweet, and no other tweet gets its id. A granted appeal against a removal deletes it.
    """

    # the tweet's id
    id = models.BigIntegerField(primary_key=True)
    # the user's id in accounts
    user_id = models.BigIntegerField()
    # the tweet's name in the archive: see `grpc_services.clients.imports.ImportedTweet`
    key = models.CharField(max_length=40)
    # its name in the archive from which the exporting site had imported it
    alias = models.CharField(max_length=40, null=True)  # noqa: DJ001 old processes omit it
    # It was dated shortly before its import, so it has no rows in `TweetTag`. Null means no.
    was_recent = models.BooleanField(null=True)
    # counts the user's imports from 1, so checking the limit reads one row; 0 for a posted tweet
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
