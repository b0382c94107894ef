"""Builds tweets in the form that the client of the tweets service returns."""

from collections.abc import Collection
from datetime import UTC, datetime
from typing import Any

from grpc_services.clients.tweets import Entities, Mention, Tweet

WHEN = datetime(2026, 11, 20, 9, 30, tzinfo=UTC)


def shown_tweet(*, mentioned: Collection[int] = (), **changes: Any) -> Tweet:
    """Returns a tweet by user 1, as a viewer who likes it sees it."""
    mentions = tuple(Mention(user_id=id, username=f"u{id}", start=0, end=2) for id in mentioned)
    values: dict[str, Any] = {
        "id": 10, "user_id": 1, "content": "hello", "parent_id": None, "parent_deleted": False,
        "num_likes": 1, "num_replies": 2, "num_reposts": 3, "created_at": WHEN, "entry_id": 10,
        "reposted_by_id": None, "liked": True, "reposted": False, "bookmarked": False,
        "pinned": False, "muted": False, "entities": Entities(mentions=mentions),
    }  # fmt: skip
    return Tweet(**values | changes)
