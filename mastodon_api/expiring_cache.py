"""A small in-process cache. Unlike Django's LocMemCache, it does not unpickle at each read."""

import time


class ExpiringCache[Key, Value]:
    """A dictionary whose entries expire. It empties itself when it is full, and needs no lock."""

    def __init__(self, max_size: int) -> None:
        self._max_size = max_size
        self._entries: dict[Key, tuple[Value, float]] = {}

    def get(self, key: Key) -> Value | None:
        value, expires_at = self._entries.get(key, (None, 0.0))
        return value if expires_at > time.monotonic() else None

    def set(self, key: Key, value: Value, seconds: float) -> None:
        if len(self._entries) >= self._max_size:
            self.clear()
        self._entries[key] = value, time.monotonic() + seconds

    def clear(self) -> None:
        self._entries.clear()
