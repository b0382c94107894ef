"""The id of a chat follows from its members, so it is known before the first message."""

from collections.abc import Iterable
from hashlib import sha256

from common.ids import MAX_ID


def chat_id_of(member_ids: Iterable[int]) -> int:
    """Hashes the members' ids.

    The result is not secret: readers check the membership, and the visibility of each tweet.
    """
    digest = sha256(",".join(map(str, sorted(set(member_ids)))).encode()).digest()
    return int.from_bytes(digest) % MAX_ID + 1
