from typing import ClassVar

from django.db import models
from django.db.models import Q


class Marked(models.Model):
    """Base of a user's own mark on a tweet. The id encodes when the mark was set.

    There is no foreign key constraint, because the worker deletes marks after their tweet.
    """

    id = models.BigIntegerField(primary_key=True)
    # the user's id in the accounts service
    user_id = models.BigIntegerField()
    tweet_id = models.BigIntegerField()

    class Meta:
        abstract = True
        constraints: ClassVar = [
            models.UniqueConstraint(
                fields=["user_id", "tweet_id"], name="%(app_label)s_%(class)s_once"
            ),
        ]
        indexes: ClassVar = [
            models.Index(fields=["user_id", "-id"], name="%(app_label)s_%(class)s_of_user"),
            models.Index(fields=["tweet_id"], name="%(app_label)s_%(class)s_of_tweet"),
        ]

    def __str__(self) -> str:
        return f"{self.user_id}: {self.tweet_id}"


class Bookmark(Marked):
    """A bookmark, which only its owner can see."""

    # the owner's name for a group of bookmarks, or empty
    folder = models.CharField(max_length=50, blank=True)

    class Meta(Marked.Meta):
        indexes: ClassVar = [
            *Marked.Meta.indexes,
            models.Index(
                fields=["user_id", "folder", "-id"],
                condition=~Q(folder=""),
                name="tweets_bookmark_of_folder",
            ),
        ]


class Pin(Marked):
    """A tweet that its author has pinned to the top of their profile."""


class ThreadMute(Marked):
    """Turns off a user's notifications from a thread. `tweet_id` is the thread's first tweet.

    The row outlives that tweet, as the thread does, and is deleted with the user's account.
    """
