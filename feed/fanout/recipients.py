"""Recipients of a tweet besides the author's followers, or in place of them.

Followers of a hashtag get its public tweets. A tweet for the mentioned only goes to its author and
to those mentioned who follow the author.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime

from common.text.tags import hashtags
from feed import expected, writes
from feed.writes import Delivery
from grpc_services.clients import accounts, tweets
from grpc_services.clients.accounts import MAX_TAGS
from grpc_services.clients.tweets import MENTIONED, PUBLIC, Tweet
from messaging.events import TweetCreated


def deliveries_to_mentioned(events: Iterable[TweetCreated]) -> Iterator[Delivery]:
    for event in events:
        mentioned = {*event.mentioned_ids, event.parent_user_id or event.user_id}
        followers = accounts.find_followers(event.user_id, among=mentioned)
        yield Delivery(event.user_id, [event.id], [event.user_id, *followers])


def deliveries_by_tags(tags: Mapping[int, Collection[str]]) -> Iterator[Delivery]:
    """To the followers of a tweet's hashtags; `tags` has them by tweet.

    Tweets with the same hashtags are delivered together. Readers drop an entry that arrives twice.
    """
    for names, ids in group_by_tags(tags).items():
        after_id: int | None = 0
        while names and after_id is not None:
            page = accounts.get_tag_follower_ids(names, after_id=after_id)
            yield Delivery(None, ids, page.items)
            after_id = page.next


def group_by_tags(tags: Mapping[int, Collection[str]]) -> dict[tuple[str, ...], list[int]]:
    """The ids of the tweets that have the same hashtags."""
    tweet_ids: dict[tuple[str, ...], list[int]] = {}
    for tweet_id, names in tags.items():
        tweet_ids.setdefault(tuple(sorted(set(names))[:MAX_TAGS]), []).append(tweet_id)
    return tweet_ids


def keep_followed(tags: Mapping[int, Collection[str]]) -> dict[int, set[str]]:
    """The hashtags by tweet, without those that nobody follows and tweets that have no others."""
    followed = accounts.find_followed_tags({tag for names in tags.values() for tag in names})
    return {id: found for id, names in tags.items() if (found := followed.intersection(names))}


def tags_of(tweet: TweetCreated | Tweet) -> list[str]:
    """The hashtags whose followers get the tweet."""
    if isinstance(tweet, Tweet) and tweet.imported:
        return []
    return hashtags(tweet.content)[:MAX_TAGS] if tweet.visibility == PUBLIC else []


def deliver_to_mentioned(user_ids: Mapping[int, Collection[int]]) -> None:
    """Delivers edited tweets for the mentioned to those whom only the new version mentions.

    Those no longer mentioned keep the entry, which their pages hide.
    """
    for tweet in tweets.get_tweets(user_ids):
        if tweet.visibility == MENTIONED:
            followers = accounts.find_followers(tweet.user_id, among=user_ids[tweet.id])
            writes.merge(Delivery(tweet.user_id, [tweet.id], sorted(followers)))


def apply_edits(changed_tags: Mapping[int, Collection[str]]) -> None:
    """Moves edited tweets from the followers of former hashtags to those of new ones.

    Takes the hashtags that came or went, by tweet. A tweet that is edited meanwhile is processed
    again, for all its hashtags, since another worker may have handled the newer edit first.
    """
    waiting = {id: set(tags) for id, tags in changed_tags.items()}
    applied: dict[int, datetime | None] = {}
    while waiting:
        edited = [
            tweet
            for tweet in tweets.get_tweets(waiting)
            if tweet.edited_at != applied.get(tweet.id)
        ]
        for tweet in edited:
            if tweet.id in applied:
                waiting[tweet.id].update(tags_of(tweet))
            _apply_edit(tweet, waiting[tweet.id])
        applied = {tweet.id: tweet.edited_at for tweet in edited}
        waiting = {id: waiting[id] for id in applied}


def forget_mentioned(author_id: int) -> None:
    """Drops the timelines that have the author's tweets for the mentioned only."""
    for_all = expected.entries_of(author_id)
    others = set(expected.entries_of(author_id, viewer_id=author_id)).difference(for_all)
    mentioned = {id for tweet in tweets.get_tweets(others) for id in tweet.recipient_ids}
    writes.forget_all(list(mentioned))


def _apply_edit(tweet: Tweet, changed_tags: Collection[str]) -> None:
    """Changes no timeline that has the tweet by its author or another hashtag."""
    tags = tags_of(tweet)
    for former in deliveries_by_tags({tweet.id: set(changed_tags).difference(tags)}):
        kept = accounts.find_tag_followers(tags, among=former.user_ids)
        user_ids = _without_followers(tweet.user_id, former.user_ids)
        writes.unmerge(replace(former, user_ids=[id for id in user_ids if id not in kept]))
    for new in deliveries_by_tags({tweet.id: set(changed_tags).intersection(tags)}):
        writes.merge(replace(new, user_ids=_without_followers(tweet.user_id, new.user_ids)))


def _without_followers(author_id: int, user_ids: Collection[int]) -> list[int]:
    """The users who are neither the author nor follow the author."""
    followers = accounts.find_followers(author_id, among=user_ids)
    return [id for id in user_ids if id != author_id and id not in followers]
