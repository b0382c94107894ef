"""Notifies the followers who have switched on the bell for an author.

One queue message writes up to 1,000 notifications, and leaves the rest to `BellSliced` messages.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import partial

from django.utils import timezone

from common.database.transactions import execute_with_values
from common.ids import MAX_ID
from grpc_services.clients import tweets
from grpc_services.clients.accounts import Pair
from grpc_services.clients.bells import MAX_BELLS, list_bells
from grpc_services.domain.audiences import facts_of
from messaging.events import BellSliced, NotificationsSliced, TweetCreated
from messaging.outbox import publish_alone
from notifications.expected import Key
from notifications.models import Group
from notifications.services.slicing import SLICE_SIZE
from notifications.services.writing import refresh

_RUNG_PAIRS_SQL = """
WITH asked (user_id, actor_id) AS ({rows})
SELECT user_id, actor_id FROM asked WHERE (
    SELECT stored.id FROM notifications_notification stored
    WHERE stored.actor_id = asked.actor_id AND stored.user_id = asked.user_id AND kind = 'post'
    LIMIT 1
) IS NOT NULL
"""


def should_ring(event: TweetCreated) -> bool:
    is_reply = event.parent_id is not None or event.has_missing_parent
    return not is_reply and facts_of(event.visibility).reaches_followers


def ring_bells(authors_by_tweet: Mapping[int, int], *, after_id: int = 0) -> None:
    """Notifies the followers above `after_id` of these tweets."""
    bells = list_bells(set(authors_by_tweet.values()), after_id=after_id)
    # A full response may lack bells of its last author, and has none of later authors.
    last_author_id = bells[-1].author_id if len(bells) == MAX_BELLS else MAX_ID
    followers_by_author = defaultdict(list)
    for bell in bells:
        followers_by_author[bell.author_id].append(bell.follower_id)

    keys: list[Key] = []
    slices = []
    for tweet_id, author_id in authors_by_tweet.items():
        follower_ids = followers_by_author[author_id]
        next_slice = partial(BellSliced, tweet_id=tweet_id, author_id=author_id, at=timezone.now())
        if author_id > last_author_id or len(keys) + len(follower_ids) > MAX_BELLS:
            slices.append(next_slice(after_id=after_id or None))
            continue
        keys += [Key(id, "post", tweet_id, author_id) for id in follower_ids]
        if author_id == last_author_id:
            slices.append(next_slice(after_id=follower_ids[-1]))

    refresh(keys)
    publish_alone(*slices, service="notifications")


def recheck_bells(tweet_ids: Collection[int]) -> None:
    """Queues a refresh for changed tweets, which may have new mentions or muted words."""
    groups = Group.objects.filter(kind="post", subject_id__in=tweet_ids)
    rung_tweets = tweets.get_tweets(list(groups.values_list("subject_id", flat=True).distinct()))
    first_slice = partial(BellSliced, after_id=None, is_recheck=True, at=timezone.now())
    slices = [first_slice(tweet_id=tweet.id, author_id=tweet.user_id) for tweet in rung_tweets]
    publish_alone(*slices, service="notifications")


def handle_bell_slice(event: BellSliced) -> None:
    tweet_id, after_id = event.tweet_id, event.after_id or 0
    if not event.is_recheck:
        ring_bells({tweet_id: event.author_id}, after_id=after_id)
        return

    groups = Group.objects.filter(subject_id=tweet_id, user_id__gt=after_id, kind="post")
    user_ids = list(groups.order_by("user_id").values_list("user_id", flat=True)[:SLICE_SIZE])
    refresh(Key(id, "post", tweet_id, event.author_id) for id in user_ids)
    if len(user_ids) == SLICE_SIZE:
        publish_alone(replace(event, after_id=user_ids[-1]), service="notifications")


def recheck_bells_between(pairs: Collection[Pair]) -> None:
    """Queues a refresh after a follow ends or begins, because some tweets are for followers."""
    slices = [
        NotificationsSliced(user_id=user_id, actor_id=actor_id, at=timezone.now())
        for user_id, actor_id in execute_with_values("notifications", _RUNG_PAIRS_SQL, pairs)
    ]
    publish_alone(*slices, service="notifications")
