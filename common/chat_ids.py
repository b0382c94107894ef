"""Derives a chat's id from its members, so the id is known before the first direct message."""

from collections.abc import Iterable
from hashlib import sha256

from common.ids import MAX_ID


def chat_id_of(member_ids: Iterable[int]) -> int:
    """Hashes the members' ids.

    The result is not secret: the code that reads a chat checks the viewer's membership and the
    visibility of each tweet.
    """
    digest = sha256(",".join(map(str, sorted(set(member_ids)))).encode()).digest()
    return int.from_bytes(digest) % MAX_ID + 1
