"""Reads the feed of a group from the tweets service. Nothing is stored for it."""

from functools import partial
from typing import NamedTuple

from common.http.filtered_pages import Bounds
from common.ids import MAX_ID
from feed.conversations import ConversationsPage, Cursor, EntryRange, fill_conversations
from feed.pages import Skeleton
from feed.skeletons import Row
from feed.timeline import Chunk, FeedPage, fill_page, hydrate
from grpc_services.clients import groups
from hydration.filters import apply_filters
from hydration.read import load


class Top(NamedTuple):
    """The parts that only a first page has."""

    pinned: list[bytes]  # JSON
    newest_id: int | None  # even if the viewer may not see that post


class GroupFeed:
    """Reads one group for one request."""

    def __init__(self, group_id: int, *, viewer_id: int) -> None:
        """Raises `NotFound` for an unknown group, and `Forbidden` if the viewer may not read it."""
        groups.check_readable(group_id, user_id=viewer_id)
        self._group_id, self._viewer_id = group_id, viewer_id
        self._newest_id: int | None = None

    def read(self, *, bounds: Bounds, limit: int) -> FeedPage:
        return fill_page(partial(self._read_chunk, bounds), bounds, limit=limit)

    def read_conversations(self, *, cursor: Cursor, limit: int) -> ConversationsPage:
        read = partial(self._read_range, Bounds())
        return fill_conversations(
            read, self._viewer_id, cursor=cursor, limit=limit, keeps_all_replies=True
        )

    def read_top(self) -> Top:
        """Call it after the first page has been read."""
        tweets = load(groups.list_pinned_ids(self._group_id), viewer_id=self._viewer_id)
        tweets = apply_filters(tweets, "home", viewer_id=self._viewer_id, may_hide=False)
        return Top([tweet.json for tweet in tweets if tweet.is_visible], self._newest_id)

    def _read_chunk(self, bounds: Bounds, key: int, limit: int) -> Chunk:
        skeleton, hydrate_entries = self._read_range(bounds, key, limit)
        return hydrate_entries(skeleton)

    def _read_range(self, bounds: Bounds, key: int, limit: int) -> EntryRange:
        ids = [row.key for row in bounds.apply(self._find)(key, limit + 1)]
        skeleton = Skeleton(ids[:limit], has_more=len(ids) > limit)
        return EntryRange(skeleton, partial(hydrate, viewer_id=self._viewer_id))

    def _find(self, before_id: int | None, count: int) -> list[Row]:
        ids = groups.list_post_ids([self._group_id], before_id=before_id, limit=count)
        if ids and before_id in (None, MAX_ID):
            self._newest_id = ids[0]
        return list(map(Row, ids))
