"""The relations between users, and the hashtags that they follow.

These tables do not have foreign key constraints, because a deleted account's row is removed at
once, while its relations are removed later in batches.
"""

from typing import ClassVar

from django.db import models
from django.db.models import F, Q
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from accounts.models.users import User


class FollowChoices(models.Model):
    """The follower's private choices. Accepting a request copies them to the follow."""

    # the bell: each new tweet of the followed user notifies the follower
    notifies = models.BooleanField(gettext_lazy("Notifies"), default=False, db_default=False)
    # the follower's feed and lists show the followed user's reposts
    shows_reposts = models.BooleanField(
        gettext_lazy("Shows reposts"), default=True, db_default=True
    )

    class Meta:
        abstract = True


class Follow(FollowChoices):
    """One user follows another."""

    id = models.BigIntegerField(gettext_lazy("Id"), primary_key=True)
    # The indexes in `Meta` cover both foreign keys. The module's docstring explains why the keys do
    # not have constraints.
    follower = models.ForeignKey(
        User,
        on_delete=models.DO_NOTHING,
        related_name="following_set",
        db_constraint=False,
        db_index=False,
        verbose_name=gettext_lazy("Follower"),
    )
    following = models.ForeignKey(
        User,
        on_delete=models.DO_NOTHING,
        related_name="follower_set",
        db_constraint=False,
        db_index=False,
        verbose_name=pgettext_lazy("the followed account", "Following"),
    )
    created_at = models.DateTimeField(gettext_lazy("Created at"), default=timezone.now)

    class Meta:
        verbose_name = pgettext_lazy("noun", "follow")
        verbose_name_plural = pgettext_lazy("noun", "follows")
        constraints: ClassVar = [
            # also serves fan-out, which pages through one author's followers by id
            models.UniqueConstraint(
                fields=["following", "follower"], name="accounts_follow_pair_unique"
            ),
            models.CheckConstraint(
                condition=~Q(follower=F("following")), name="accounts_follow_not_oneself"
            ),
        ]
        indexes: ClassVar = [
            models.Index(fields=["follower", "-id"], name="accounts_follow_by_follower"),
            models.Index(fields=["following", "-id"], name="accounts_follow_by_following"),
            models.Index(
                fields=["following", "follower"],
                condition=Q(notifies=True),
                name="accounts_follow_bells",
            ),
        ]

    def __str__(self) -> str:
        return _("%(follower)s follows %(followed)s") % {
            "follower": self.follower_id,
            "followed": self.following_id,
        }


class Directed(models.Model):
    """The base of a one-way relation between two users. Its id encodes its creation time."""

    id = models.BigIntegerField(primary_key=True)
    # the user who created the relation
    user = models.ForeignKey(
        User, on_delete=models.DO_NOTHING, related_name="+", db_constraint=False, db_index=False
    )
    target = models.ForeignKey(
        User, on_delete=models.DO_NOTHING, related_name="+", db_constraint=False, db_index=False
    )

    class Meta:
        abstract = True
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["target", "user"], name="%(app_label)s_%(class)s_once"),
            models.CheckConstraint(
                condition=~Q(user=F("target")), name="%(app_label)s_%(class)s_not_oneself"
            ),
        ]
        indexes: ClassVar = [
            models.Index(fields=["user", "-id"], name="%(app_label)s_%(class)s_of"),
        ]

    def __str__(self) -> str:
        return f"{self.user_id} to {self.target_id}"


class FollowRequest(Directed, FollowChoices):
    """The user asks to follow the target, whose account is locked."""

    class Meta(Directed.Meta):
        indexes: ClassVar = [
            *Directed.Meta.indexes,
            models.Index(fields=["target", "-id"], name="accounts_followrequest_to"),
        ]


class Block(Directed):
    """The user blocks the target, so neither sees the other."""


class Mute(Directed):
    """The user does not see the target's tweets in timelines."""

    # when the mute expires; null if it never does
    until = models.DateTimeField(null=True, blank=True)
    # also hides the notifications that the target causes
    hides_notifications = models.BooleanField(default=True)

    class Meta(Directed.Meta):
        indexes: ClassVar = [
            *Directed.Meta.indexes,
            # finds expired mutes
            models.Index(fields=["until"], condition=~Q(until=None), name="accounts_mute_until"),
        ]


class Note(Directed):
    """A user's private note about the target."""

    text = models.CharField(max_length=2000)


class TagFollow(models.Model):
    """A user follows a hashtag: its public tweets appear in the user's feed."""

    id = models.BigIntegerField(primary_key=True)
    user = models.ForeignKey(
        User, on_delete=models.DO_NOTHING, related_name="+", db_constraint=False, db_index=False
    )
    # with case and accents folded: see `common.text.folding`
    tag = models.TextField()
    # as the user wrote it; if it is empty, `tag` is shown instead
    name = models.TextField(blank=True, default="", db_default="")

    class Meta:
        constraints: ClassVar = [
            # also serves fan-out, which pages through a tag's followers by id
            models.UniqueConstraint(fields=["tag", "user"], name="accounts_tagfollow_once"),
        ]
        indexes: ClassVar = [models.Index(fields=["user", "-id"], name="accounts_tagfollow_of")]

    def __str__(self) -> str:
        return f"{self.user_id} follows #{self.tag}"
