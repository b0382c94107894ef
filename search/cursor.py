"""Cursors: positions in the results of one query, signed so that clients can't forge them."""

from django.core import signing

from common.errors import Malformed
from search.index import Position

# With the longest query, a longer one would exceed MAX_QUERY_BYTES. A hundred ids take half of it.
MAX_LENGTH = 3_900
# Begins a cursor of partial matches. A signed value never contains it.
_PARTIAL = "~"


def encode(position: Position, text: str, *, newest: bool = False, is_partial: bool = False) -> str:
    parts = (position.hour, position.offset, position.seen, position.snapshot, position.after)
    mark = _PARTIAL if is_partial else ""
    return mark + signing.dumps(parts, salt=mark + _salt(text, newest), compress=True)


def continues_partial(cursor: str) -> bool:
    return cursor.startswith(_PARTIAL)


def decode(cursor: str, text: str, *, newest: bool = False) -> Position:
    """Raises `Malformed` unless it is a cursor of ours for this query."""
    mark = _PARTIAL if continues_partial(cursor) else ""
    try:
        parts = signing.loads(cursor.removeprefix(mark), salt=mark + _salt(text, newest))
    except signing.BadSignature:
        raise Malformed(
            "cursor: is not a cursor of this query",
            fields={"cursor": ["is not a cursor of this query"]},
        ) from None
    hour, offset, seen, snapshot, after = parts
    return Position(
        hour=hour, offset=offset, seen=tuple(seen), snapshot=snapshot, after=tuple(after)
    )


def _salt(text: str, newest: bool) -> str:
    return f"search.newest:{text}" if newest else f"search.cursor:{text}"
