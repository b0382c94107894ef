"""Conditions that narrow a list of entries: see `tweets.pages.read_page`."""

from collections.abc import Collection

from django.db.models import Exists, F, OuterRef, Q

from grpc_services.words import MENTIONED
from tweets.models import TweetTag
from tweets.models.tweets import TABS

IN_OWN_THREAD = Q(parent_user_id=F("user_id"))
WITHOUT = {
    "reposts": Q(repost_of=None),
    "replies": TABS["tweets"] | IN_OWN_THREAD,
    "messages": ~Q(visibility=MENTIONED),
}
WITH_MEDIA = TABS["media"]


def of_tags(*, needed: Collection[str] = (), refused: Collection[str] = ()) -> Q:
    """Builds a condition on folded hashtags. Only public tweets count as having any."""
    if not (needed or refused):
        return Q()
    tweet_tags = TweetTag.objects.filter(tweet_id=OuterRef("id"))
    has_all = Q(*(Exists(tweet_tags.filter(tag=tag)) for tag in needed))
    return has_all & ~Q(Exists(tweet_tags.filter(tag__in=refused))) if refused else has_all
