"""Cursors: positions in the results of one query, signed so that clients can't forge them."""

from contextlib import suppress

from django.core import signing

from common.errors import Malformed
from search.index import Position

# With the longest query, a longer one would exceed MAX_QUERY_BYTES. A hundred ids take half of it.
MAX_LENGTH = 3_900
# Begins a cursor of partial matches. A signed value never contains it.
_PARTIAL = "~"


def encode(
    position: Position,
    text: str,
    *,
    newest: bool = False,
    is_partial: bool = False,
    owner_id: int | None = None,
) -> str:
    """With `owner_id`, nobody else can use it, because its snapshot may have restricted tweets."""
    parts = (position.hour, position.offset, position.seen, position.snapshot, position.after)
    mark = _PARTIAL if is_partial else ""
    return mark + signing.dumps(parts, salt=_salt(mark, text, newest, owner_id), compress=True)


def continues_partial(cursor: str) -> bool:
    return cursor.startswith(_PARTIAL)


def decode(
    cursor: str, text: str, *, newest: bool = False, viewer_id: int | None = None
) -> Position:
    """Raises `Malformed` unless it is a cursor of ours for this query."""
    mark = _PARTIAL if continues_partial(cursor) else ""
    for owner_id in (None, viewer_id):
        with suppress(signing.BadSignature):
            salt = _salt(mark, text, newest, owner_id)
            hour, offset, seen, snapshot, after = signing.loads(
                cursor.removeprefix(mark), salt=salt
            )
            return Position(
                hour=hour, offset=offset, seen=tuple(seen), snapshot=snapshot, after=tuple(after)
            )
    problem = "is not a cursor of this query"
    raise Malformed(f"cursor: {problem}", fields={"cursor": [problem]})


def _salt(mark: str, text: str, newest: bool, owner_id: int | None) -> str:
    return f"{mark}{owner_id or ''}search.{'newest' if newest else 'cursor'}:{text}"
