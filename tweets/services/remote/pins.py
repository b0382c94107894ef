"""Copies the pins of people on other servers."""

from collections.abc import Sequence

from common.database.transactions import atomic, lock
from common.ids import new_ids
from grpc_services.domain.constants import PUBLIC, UNLISTED
from tweets.models import Pin, Tweet
from tweets.selectors import pinned_by


def replace_pins(tweet_ids: Sequence[int], *, user_id: int) -> bool:
    """Pins the person's own unrestricted posts among these, the first on top.

    Returns whether that changes anything. Only an author sees the mark, so no cache has it.
    """
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids)
        lock("tweets", f"pins of {user_id}")
        ids = [
            id
            for id in dict.fromkeys(tweet_ids)
            if id in tweets and tweets[id].user_id == user_id
            if tweets[id].visibility in (PUBLIC, UNLISTED)
        ]
        if ids == pinned_by(user_id):
            return False
        Pin.objects.filter(user_id=user_id).delete()
        Pin.objects.bulk_create(
            Pin(id=pin_id, user_id=user_id, tweet_id=id)
            for pin_id, id in zip(sorted(new_ids(len(ids)), reverse=True), ids, strict=True)
        )
    return True
