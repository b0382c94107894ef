"""Reads a members-only site's *Everybody*: the viewer's feed, and all members' public tweets.

Nothing is stored for it.
"""

from functools import partial

from feed import skeletons
from feed.conversations import ConversationsPage, Cursor, fill_conversations
from feed.pages import Skeleton
from feed.timeline import Chunk, hydrate
from grpc_services.clients import public_entries
from hydration.read import load_people


def read_everybody(viewer_id: int, *, cursor: Cursor, limit: int) -> ConversationsPage:
    read = partial(_read_chunk, viewer_id)
    return fill_conversations(read, viewer_id, cursor=cursor, limit=limit, keeps_all_replies=True)


def _read_chunk(viewer_id: int, before_id: int, limit: int) -> Chunk:
    feed = skeletons.read_below(viewer_id, before_id, limit)
    feed_ids = {entry for entry in feed.entries if isinstance(entry, int)}
    author_ids = public_entries.get_author_ids(before_id=before_id, limit=limit + 1)

    # The feed's entries below its cursor are not known yet, so the merged list ends there.
    floor = feed.cursor or 0
    ids = sorted((id for id in feed_ids | author_ids.keys() if id >= floor), reverse=True)
    skeleton = Skeleton(ids[:limit], has_more=feed.has_more or len(ids) > limit)

    added_ids = set(ids[:limit]) - feed_ids
    people = load_people({author_ids[id] for id in added_ids}, viewer_id=viewer_id)
    listed_ids = [id for id in ids[:limit] if id in feed_ids or people.is_listed(author_ids[id])]
    return hydrate(Skeleton(listed_ids, has_more=False), viewer_id)._replace(skeleton=skeleton)
