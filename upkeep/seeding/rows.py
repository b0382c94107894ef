"""Inserts backdated rows in bulk and publishes the events that the services would publish.

Call each function in a transaction of the service whose rows it writes. The events update
`num_tweets`; the caller sets the counters of tweets.
"""

import random
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from operator import itemgetter

from django.db.models import F

from accounts.auth import demo_password
from accounts.models import Follow, User
from accounts.services.relations.follows import user_followed
from common.ids import RANDOM_BITS, first_id_at
from grpc_services.clients import media
from messaging import outbox
from messaging.events import (
    TweetCreated,
    TweetLiked,
    UserRegistered,
)
from notifications.expected import Key
from notifications.models import ADDRESSED_KINDS, NO_CHAT, Group, Inbox, Notification
from tweets.events import tweet_created, tweet_reposted
from tweets.models import Like, Tweet, TweetMedia, TweetTag
from tweets.rules.recipients import chat_of
from tweets.text.entities import find_tags, load_mentions

PASSWORD = demo_password.PASSWORD  # also used for the users of `seed_graph`


def id_at(moment: datetime, rng: random.Random) -> int:
    """Returns an id for this time, with random bits from `rng`."""
    return first_id_at(moment) | rng.getrandbits(RANDOM_BITS)


def add_users(users: Sequence[User]) -> None:
    User.objects.bulk_create(users)
    outbox.publish(
        *(
            UserRegistered(id=user.id, username=user.username, display_name=user.display_name)
            for user in users
        ),
        service="accounts",
    )


def add_follows(follows: Sequence[Follow]) -> None:
    """Inserts the follows, and updates `num_followers` and `num_following`."""
    Follow.objects.bulk_create(follows)
    _increment_counter("num_followers", (follow.following_id for follow in follows))
    _increment_counter("num_following", (follow.follower_id for follow in follows))
    outbox.publish(*map(user_followed, follows), service="accounts")


def add_tweets(tweets: Sequence[Tweet]) -> list[TweetCreated]:
    """Inserts the tweets, and returns their events."""
    Tweet.objects.bulk_create(tweets)
    TweetTag.objects.bulk_create(
        TweetTag(tag=tag, tweet_id=tweet.id)
        for tweet in tweets
        for tag in find_tags(tweet.content, tweet.visibility)
    )
    TweetMedia.objects.bulk_create(
        TweetMedia(media_id=attachment.id, tweet_id=tweet.id)
        for tweet in tweets
        for attachment in media.load(tweet.media)
    )
    events = [tweet_created(tweet, load_mentions(tweet.mentions)) for tweet in tweets]
    outbox.publish(*events, service="tweets")
    return events


def add_likes(likes: Sequence[Like]) -> None:
    Like.objects.bulk_create(likes)
    outbox.publish(
        *(
            TweetLiked(
                tweet_id=like.tweet.id,
                user_id=like.user_id,
                author_id=like.tweet.user_id,
                at=like.created_at,
            )
            for like in likes
        ),
        service="tweets",
    )


def add_reposts(reposts: Sequence[Tweet]) -> None:
    Tweet.objects.bulk_create(reposts)
    outbox.publish(
        *(
            tweet_reposted(
                id=repost.id,
                user_id=repost.user_id,
                tweet_id=repost.repost_of.id,
                author_id=repost.repost_of.user_id,
            )
            for repost in reposts
            if repost.repost_of is not None
        ),
        service="tweets",
    )


def add_notifications(
    times: Mapping[Key, datetime], posts: Iterable[Tweet], rng: random.Random, *, unread: int
) -> None:
    """Inserts notifications at these times. `unread` is the number left unread per recipient."""
    groups = {
        key[:3]: Group(user_id=key.user_id, kind=key.kind, subject_id=key.subject_id)
        for key in times
    }
    chat_ids = {post.id: chat_of(post) or NO_CHAT for post in posts}
    inboxes: dict[int, list[int]] = {}
    rows = []
    for key, at in sorted(times.items(), key=itemgetter(1)):
        group, id = groups[key[:3]], id_at(at, rng)
        group.num_shown, group.newest_id = group.num_shown + 1, id
        inboxes.setdefault(key.user_id, []).append(id)
        rows.append(
            Notification(
                id=id,
                group=group,
                actor_id=key.actor_id,
                user_id=key.user_id,
                kind=key.kind,
                chat_id=chat_ids[key.subject_id] if key.kind in ADDRESSED_KINDS else None,
            )
        )
    Group.objects.bulk_create(groups.values())  # gives the rows their `group_id`
    Notification.objects.bulk_create(rows)
    Inbox.objects.bulk_create(
        Inbox(
            user_id=user_id,
            newest_id=ids[-1],
            read_up_to=ids[-unread - 1] if len(ids) > unread else 0,
            num_unread=min(unread, len(ids)),
        )
        for user_id, ids in inboxes.items()
    )


def _increment_counter(counter: str, user_ids: Iterable[int]) -> None:
    by_delta: dict[int, list[int]] = {}
    for user_id, delta in Counter(user_ids).items():
        by_delta.setdefault(delta, []).append(user_id)
    for delta, ids in by_delta.items():
        User.objects.filter(id__in=ids).update(**{counter: F(counter) + delta})
