"""Reads the feed of a list of people from its members' own tweets. Nothing is stored for it."""

from collections.abc import Sequence
from functools import partial

from common.http.filtered_pages import Bounds
from feed.conversations import ConversationsPage, Cursor, EntryRange, fill_conversations
from feed.pages import Skeleton
from feed.timeline import Chunk, FeedPage, fill_page, hydrate
from grpc_services.clients import lists, tweets
from hydration.messages import is_message
from hydration.read import load_people


def read_list(list_id: int, *, viewer_id: int, bounds: Bounds, limit: int) -> FeedPage:
    """Returns a page of a list's feed. Raises `NotFound` unless the viewer owns the list."""
    member_ids = lists.get_member_ids(list_id=list_id, user_id=viewer_id)
    return fill_page(partial(read_chunk, viewer_id, member_ids, bounds), bounds, limit=limit)


def read_list_conversations(
    list_id: int, *, viewer_id: int, cursor: Cursor, limit: int
) -> ConversationsPage:
    """Works like `read_list`, but groups replies with the tweets that they reply to."""
    member_ids = lists.get_member_ids(list_id=list_id, user_id=viewer_id)
    read = partial(_read_range, viewer_id, member_ids, Bounds())
    return fill_conversations(read, viewer_id, cursor=cursor, limit=limit, member_ids=member_ids)


def read_chunk(
    viewer_id: int, member_ids: Sequence[int], bounds: Bounds, key: int, limit: int
) -> Chunk:
    skeleton, hydrate_entries = _read_range(viewer_id, member_ids, bounds, key, limit)
    return hydrate_entries(skeleton)


def _read_range(
    viewer_id: int, member_ids: Sequence[int], bounds: Bounds, key: int, limit: int
) -> EntryRange:
    def find(before_id: int | None, count: int) -> Sequence[tweets.Entry]:
        return tweets.get_author_tweets(
            member_ids, viewer_id=viewer_id, before_id=before_id, limit=count
        )

    entries = bounds.apply(find)(key, limit + 1)
    skeleton = Skeleton([entry.id for entry in entries[:limit]], has_more=len(entries) > limit)
    return EntryRange(skeleton, partial(_hydrate, viewer_id, entries))


def _hydrate(viewer_id: int, entries: Sequence[tweets.Entry], skeleton: Skeleton) -> Chunk:
    # Unlike the home feed, a list can include locked accounts that the viewer does not follow.
    # Their reposts must be hidden.
    reposts = [entry for entry in entries if entry.id != entry.tweet_id]
    people = load_people({entry.user_id for entry in reposts}, viewer_id=viewer_id)
    hidden_ids = {entry.id for entry in reposts if not people.may_list_reposts(entry.user_id)}
    chunk = hydrate(skeleton, viewer_id, is_list=True)
    listed_tweets = [
        tweet
        for tweet in chunk.tweets
        if tweet.entry_id not in hidden_ids and not is_message(tweet)
    ]
    return chunk._replace(tweets=listed_tweets)
