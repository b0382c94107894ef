"""Conditions that narrow a list of entries: see `tweets.pages.read_page`."""

from collections.abc import Collection

from django.db.models import Exists, F, OuterRef, Q

from grpc_services.domain.constants import MENTIONED
from tweets.models import TweetTag
from tweets.models.tweets import TABS

IN_OWN_THREAD = Q(parent_user_id=F("user_id"))
EXCLUSION_CONDITIONS = {
    "reposts": Q(repost_of=None),
    "replies": TABS["tweets"] | IN_OWN_THREAD,
    "messages": ~Q(visibility=MENTIONED),
}
WITH_MEDIA = TABS["media"]


def of_tags(*, all_of: Collection[str] = (), none_of: Collection[str] = ()) -> Q:
    """Builds a condition on folded hashtags. Only the hashtags of public tweets are indexed."""
    if not (all_of or none_of):
        return Q()
    tweet_tags = TweetTag.objects.filter(tweet_id=OuterRef("id"))
    has_all = Q(*(Exists(tweet_tags.filter(tag=tag)) for tag in all_of))
    return has_all & ~Q(Exists(tweet_tags.filter(tag__in=none_of))) if none_of else has_all
