"""Reads a members-only site's *Everybody*: the viewer's feed, and all members' public tweets.

Nothing is stored for it.
"""

from collections.abc import Mapping
from functools import partial

from feed import skeletons
from feed.conversations import ConversationsPage, Cursor, EntryRange, fill_conversations
from feed.pages import Skeleton
from feed.timeline import Chunk, hydrate
from grpc_services.clients import public_entries
from hydration.read import load_people


def read_everybody(viewer_id: int, *, cursor: Cursor, limit: int) -> ConversationsPage:
    read = partial(_read_range, viewer_id)
    return fill_conversations(read, viewer_id, cursor=cursor, limit=limit, keeps_all_replies=True)


def _read_range(viewer_id: int, before_id: int, limit: int) -> EntryRange:
    """Returns the next `limit` entries of the feed and the public tweets, merged."""
    feed = skeletons.read_below(viewer_id, before_id, limit)
    public_authors = public_entries.get_author_ids(before_id=before_id, limit=limit + 1)
    feed_ids = {entry for entry in feed.entries if isinstance(entry, int)}

    # The feed has only been read down to its cursor, so older public tweets wait for the next call.
    oldest_id = feed.cursor or 0
    merged_ids = sorted(
        (id for id in {*feed_ids, *public_authors} if id >= oldest_id), reverse=True
    )
    ids, has_more = merged_ids[:limit], feed.has_more or len(merged_ids) > limit

    authors_by_tweet = {id: public_authors[id] for id in ids if id not in feed_ids}
    return EntryRange(Skeleton(ids, has_more), partial(_hydrate, viewer_id, authors_by_tweet))


def _hydrate(viewer_id: int, authors_by_tweet: Mapping[int, int], skeleton: Skeleton) -> Chunk:
    """Leaves out the tweets from beyond the feed whose authors are not in public lists."""
    authors = {id: author for id, author in authors_by_tweet.items() if id in skeleton.entries}
    people = load_people(set(authors.values()), viewer_id=viewer_id)
    hidden_ids = {id for id, author_id in authors.items() if not people.is_listed(author_id)}
    ids = [id for id in skeleton.entries if id not in hidden_ids]
    return hydrate(Skeleton(ids, has_more=False), viewer_id)
