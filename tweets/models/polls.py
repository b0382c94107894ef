"""Votes, and the expiry times of open polls. The poll itself is a column of its tweet."""

from typing import ClassVar

from django.db import models

# The round of a row that only records that its user once voted: see `services.withdraw_vote`.
WITHDRAWN_ROUND = -1


class Vote(models.Model):
    """A user's vote in a poll. Code that writes a vote must hold the tweet's row lock."""

    id = models.BigAutoField(primary_key=True)
    # no foreign key constraint, because the worker deletes a popular poll's votes after the tweet
    tweet_id = models.BigIntegerField()
    # the user's id in the accounts service
    user_id = models.BigIntegerField(db_index=True)
    # the positions of the chosen options, a digit each, ascending
    choices = models.CharField(max_length=10)
    # The vote is valid only while this equals the poll's round. Resetting a poll therefore only
    # increments its round, and does not have to touch the votes.
    round = models.IntegerField(default=0)
    # Only a poll that shows its voters records these.
    voted_at = models.DateTimeField(null=True)
    is_by_mail = models.BooleanField(default=False, db_default=False)
    # the post as the voter read it: see `grpc_services.domain.named_polls.digest_question`
    question = models.CharField(max_length=16, default="", db_default="")

    class Meta:
        constraints: ClassVar = [
            # its index is also used to list a poll's voters
            models.UniqueConstraint(fields=["tweet_id", "user_id"], name="tweets_vote_once"),
        ]

    def __str__(self) -> str:
        return f"{self.user_id} voted in {self.tweet_id}"


class OpenPoll(models.Model):
    """A poll that has not been ended yet. The transaction that ends it deletes this row."""

    tweet_id = models.BigIntegerField(primary_key=True)
    expires_at = models.DateTimeField(db_index=True)

    def __str__(self) -> str:
        return f"poll of {self.tweet_id}"
