"""Delivers tweets to the followers of hashtags, to groups, and to the recipients of messages.

Followers of a hashtag get its public tweets. A direct message goes to its author and to the
mentioned users who follow the author.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime

from common.text.tags import hashtags
from feed.repair import expected
from feed.storage import writes
from feed.storage.writes import Delivery
from grpc_services.clients import accounts, groups, tag_follows, tweets
from grpc_services.clients.accounts import MAX_TAGS
from grpc_services.clients.tweets import MENTIONED, PUBLIC, Tweet
from grpc_services.domain.audiences import facts_of
from messaging.events import Event, TweetCreated, TweetDeleted, TweetReposted, TweetUnreposted


def is_for_followers(event: TweetCreated | TweetDeleted | TweetReposted | TweetUnreposted) -> bool:
    """Returns whether the entry belongs in the timelines of its user's followers."""
    if isinstance(event, TweetReposted | TweetUnreposted):
        return True
    return facts_of(event.visibility).reaches_followers


def deliveries_to_mentioned(events: Iterable[TweetCreated]) -> Iterator[Delivery]:
    for event in events:
        mentioned_ids = {*event.mentioned_ids, event.parent_user_id or event.user_id}
        followers = accounts.find_followers(event.user_id, among=mentioned_ids)
        yield Delivery(event.user_id, [event.id], [event.user_id, *followers])


def deliveries_to_groups(events: Iterable[Event]) -> Iterator[Delivery]:
    """Yields deliveries of the group posts among the events to their groups' present members."""
    entry_ids: dict[int, list[int]] = {}
    for event in events:
        if isinstance(event, TweetCreated | TweetDeleted) and event.group_id:
            entry_ids.setdefault(event.group_id, []).append(event.id)
    for group_id, member_ids in groups.get_member_ids(entry_ids).items():
        yield Delivery(None, entry_ids[group_id], member_ids)


def deliveries_by_tags(tags: Mapping[int, Collection[str]]) -> Iterator[Delivery]:
    """Yields deliveries to the followers of hashtags. `tags` maps tweets to their hashtags.

    Tweets with the same hashtags are delivered together. Readers drop an entry that arrives twice.
    """
    for names, ids in group_by_tags(tags).items():
        after_id: int | None = 0
        while names and after_id is not None:
            page = tag_follows.get_tag_follower_ids(names, after_id=after_id)
            yield Delivery(None, ids, page.items)
            after_id = page.next


def group_by_tags(tags: Mapping[int, Collection[str]]) -> dict[tuple[str, ...], list[int]]:
    """Groups the ids of tweets that have the same hashtags."""
    tweet_ids: dict[tuple[str, ...], list[int]] = {}
    for tweet_id, names in tags.items():
        tweet_ids.setdefault(tuple(sorted(set(names))[:MAX_TAGS]), []).append(tweet_id)
    return tweet_ids


def keep_followed(tags: Mapping[int, Collection[str]]) -> dict[int, set[str]]:
    """Returns each tweet's followed hashtags, and omits the tweets that have none."""
    followed_tags = tag_follows.find_followed_tags(
        {tag for names in tags.values() for tag in names}
    )
    return {
        id: tweet_tags
        for id, names in tags.items()
        if (tweet_tags := followed_tags.intersection(names))
    }


def tags_of(tweet: TweetCreated | Tweet) -> list[str]:
    """Returns the hashtags whose followers get the tweet."""
    if isinstance(tweet, Tweet) and (tweet.imported or tweet.parent_url is not None):
        return []
    return hashtags(tweet.content)[:MAX_TAGS] if tweet.visibility == PUBLIC else []


def deliver_to_mentioned(user_ids: Mapping[int, Collection[int]]) -> None:
    """Delivers edited direct messages to the users whom only the new version mentions.

    Users who are no longer mentioned keep the entry, which their pages hide.
    """
    for tweet in tweets.get_tweets(user_ids):
        if tweet.visibility == MENTIONED:
            followers = accounts.find_followers(tweet.user_id, among=user_ids[tweet.id])
            writes.merge(Delivery(tweet.user_id, [tweet.id], sorted(followers)))


def apply_edits(changed_tags: Mapping[int, Collection[str]]) -> None:
    """Moves edited tweets from the followers of former hashtags to those of new hashtags.

    `changed_tags` maps each tweet to the hashtags that were added or removed. A tweet that is
    edited meanwhile is processed again, for all its hashtags, since another worker may have handled
    the newer edit first.
    """
    pending_tags = {id: set(tags) for id, tags in changed_tags.items()}
    applied_edits: dict[int, datetime | None] = {}
    while pending_tags:
        edited_tweets = [
            tweet
            for tweet in tweets.get_tweets(pending_tags)
            if tweet.edited_at != applied_edits.get(tweet.id)
        ]
        for tweet in edited_tweets:
            if tweet.id in applied_edits:
                pending_tags[tweet.id].update(tags_of(tweet))
            _apply_edit(tweet, pending_tags[tweet.id])
        applied_edits = {tweet.id: tweet.edited_at for tweet in edited_tweets}
        pending_tags = {id: pending_tags[id] for id in applied_edits}


def drop_recipient_timelines(author_id: int) -> None:
    """Drops the timelines that have the author's direct messages."""
    follower_entries = expected.entries_of(author_id)
    message_ids = set(expected.entries_of(author_id, viewer_id=author_id)).difference(
        follower_entries
    )
    mentioned_ids = {id for tweet in tweets.get_tweets(message_ids) for id in tweet.recipient_ids}
    writes.drop_timelines(list(mentioned_ids))


def _apply_edit(tweet: Tweet, changed_tags: Collection[str]) -> None:
    """Moves one tweet. Skips timelines that have it through its author or another hashtag."""
    tags = tags_of(tweet)
    for removal in deliveries_by_tags({tweet.id: set(changed_tags).difference(tags)}):
        remaining_followers = tag_follows.find_tag_followers(tags, among=removal.user_ids)
        user_ids = _without_followers(tweet.user_id, removal.user_ids)
        writes.unmerge(
            replace(removal, user_ids=[id for id in user_ids if id not in remaining_followers])
        )
    for addition in deliveries_by_tags({tweet.id: set(changed_tags).intersection(tags)}):
        writes.merge(
            replace(addition, user_ids=_without_followers(tweet.user_id, addition.user_ids))
        )


def _without_followers(author_id: int, user_ids: Collection[int]) -> list[int]:
    """Returns the users who are neither the author nor follow the author."""
    followers = accounts.find_followers(author_id, among=user_ids)
    return [id for id in user_ids if id != author_id and id not in followers]
