"""Cursors: positions in the results of one query, signed so that clients can't forge them."""

from django.core import signing

from common.errors import Malformed
from search.index import Position

# With the longest query, a longer one would exceed MAX_QUERY_BYTES. A hundred ids take half of it.
MAX_LENGTH = 3_900


def encode(position: Position, text: str, *, newest: bool = False) -> str:
    parts = (position.hour, position.offset, position.seen, position.snapshot, position.after)
    return signing.dumps(parts, salt=_salt(text, newest), compress=True)


def decode(cursor: str, text: str, *, newest: bool = False) -> Position:
    """Raises `Malformed` unless it is a cursor of ours for this query."""
    try:
        hour, offset, seen, snapshot, after = signing.loads(cursor, salt=_salt(text, newest))
    except signing.BadSignature:
        raise Malformed(
            "cursor: is not a cursor of this query",
            fields={"cursor": ["is not a cursor of this query"]},
        ) from None
    return Position(
        hour=hour, offset=offset, seen=tuple(seen), snapshot=snapshot, after=tuple(after)
    )


def _salt(text: str, newest: bool) -> str:
    return f"search.newest:{text}" if newest else f"search.cursor:{text}"
