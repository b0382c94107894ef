"""Moderators' marks on tweets and hashtags."""

from django.db import models
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy


class SensitiveMark(models.Model):
    """Records that a moderator marked a tweet as sensitive."""

    id = models.BigAutoField(primary_key=True)
    tweet_id = models.BigIntegerField()
    # the action's id in the moderation service
    action_id = models.BigIntegerField()
    # the author's own choice, which is restored after the last mark is lifted
    was_sensitive = models.BooleanField()
    # a lifted mark keeps its row, so that a delayed call cannot impose it again
    is_lifted = models.BooleanField(default=False)

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("tweet_id", "action_id"), name="tweets_sensitive_once"),
        )

    def __str__(self) -> str:
        return f"{self.tweet_id} by action {self.action_id}"


class HiddenTrend(models.Model):
    """A hashtag that moderators have excluded from the trends."""

    id = models.BigAutoField(primary_key=True)
    # with case and accents folded: see `common.text.folding`
    tag = models.TextField(gettext_lazy("Hashtag"), unique=True)

    class Meta:
        verbose_name = gettext_lazy("hashtag kept out of trends")
        verbose_name_plural = gettext_lazy("hashtags kept out of trends")

    def __str__(self) -> str:
        return f"#{self.tag}"


class HiddenTrendingTweet(models.Model):
    """A tweet that moderators have excluded from the trends."""

    # the tweet's id
    id = models.BigIntegerField(gettext_lazy("Id"), primary_key=True)

    class Meta:
        verbose_name = gettext_lazy("post kept out of trends")
        verbose_name_plural = gettext_lazy("posts kept out of trends")

    def __str__(self) -> str:
        return _("post %(id)s") % {"id": self.id}
