"""Chats: direct messages, grouped by their author and recipients.

The API calls a chat a conversation. Everything here is derived from the tweets, except a member's
read and hidden positions and mutes.
"""

from typing import ClassVar

from django.db import models
from django.db.models import F, Q


class ChatTweet(models.Model):
    """Assigns a direct message to its chat. An edit that changes the recipients moves it."""

    # the tweet's id and author
    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField()
    # see `common.chat_ids`
    chat_id = models.BigIntegerField()

    class Meta:
        indexes: ClassVar = [
            models.Index(fields=["chat_id", "-id"], name="tweets_chattweet_newest"),
            models.Index(fields=["chat_id", "user_id", "-id"], name="tweets_chattweet_by_author"),
        ]

    def __str__(self) -> str:
        return f"{self.id} in {self.chat_id}"


class ChatMember(models.Model):
    """A user's membership of a chat. The row exists only while the chat has messages."""

    id = models.BigAutoField(primary_key=True)
    chat_id = models.BigIntegerField()
    # the user's id in the accounts service
    user_id = models.BigIntegerField()
    # the chat's newest tweet
    newest_id = models.BigIntegerField(default=0)
    # This member's newest message, or 0. It allows finding the chat's newest message while ignoring
    # the members who are hidden from a viewer.
    written_id = models.BigIntegerField(default=0)
    # the member has read or replied to the tweets up to this id
    read_up_to = models.BigIntegerField(default=0)
    # the chat is hidden from the member's list until it gets a message with a greater id
    hidden_up_to = models.BigIntegerField(default=0, db_default=0)

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["chat_id", "user_id"], name="tweets_chatmember_once"),
        ]
        indexes: ClassVar = [
            models.Index(fields=["user_id", "-newest_id"], name="tweets_chatmember_newest"),
            models.Index(
                fields=["user_id", "-newest_id"],
                condition=Q(newest_id__gt=F("read_up_to")),
                name="tweets_chatmember_unread",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.user_id} in {self.chat_id}"

    @property
    def key(self) -> int:
        """The chat's position in the member's list of chats."""
        return self.newest_id


class ChatMute(models.Model):
    """A user muted a chat. The row outlives the chat's tweets, because the chat may resume."""

    id = models.BigAutoField(primary_key=True)
    chat_id = models.BigIntegerField()
    # the user's id in the accounts service
    user_id = models.BigIntegerField()

    class Meta:
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["user_id", "chat_id"], name="tweets_chatmute_once"),
        ]

    def __str__(self) -> str:
        return f"{self.user_id} mutes {self.chat_id}"
