"""Remembers when the counts of tweets changed, so that a new page gets only those that did."""

from collections.abc import Collection

from common.live.log import RETENTION_SECONDS

# A client may have had later events while the counts of this long before were still waiting.
_DELAY_MS = 15_000


class CountChanges:
    def __init__(self) -> None:
        self.read_until = 0  # in milliseconds, on Redis' clock
        self._read_at: dict[int, int] = {}  # by tweet; the oldest change comes first

    def add(self, tweet_ids: Collection[int], read_until: int) -> None:
        """Takes the result of `common.live.counting.read_changed`."""
        self.read_until = read_until
        for id in tweet_ids:
            self._read_at.pop(id, None)
            self._read_at[id] = read_until
        oldest_ms = read_until - RETENTION_SECONDS * 1000
        while self._read_at and self._read_at[id := next(iter(self._read_at))] < oldest_ms:
            del self._read_at[id]

    def find_changed(self, tweet_ids: Collection[int], *, since_ms: int) -> set[int]:
        """Returns the tweets that may have changed. Changes that are not read yet follow later."""
        return {id for id in tweet_ids if self._read_at.get(id, 0) >= since_ms - _DELAY_MS}
