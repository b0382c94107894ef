"""Cursors: positions in the results of one query, signed so that clients can't forge them."""

from contextlib import suppress

from django.core import signing
from django.utils.translation import gettext as _

from common.errors import Malformed
from search.index import Position

# With the longest query, a longer cursor would exceed MAX_QUERY_BYTES. A cursor with a hundred ids
# needs about half of this length.
MAX_LENGTH = 3_900
# The prefix of a cursor of partial matches. A signed value never contains it.
_PARTIAL_PREFIX = "~"


def encode(
    position: Position,
    text: str,
    *,
    newest: bool = False,
    is_partial: bool = False,
    owner_id: int | None = None,
) -> str:
    """Returns a signed cursor for the position.

    With `owner_id`, only that user can use it, because its snapshot may hold restricted tweets.
    """
    parts = (position.hour, position.offset, position.seen, position.snapshot, position.after)
    prefix = _PARTIAL_PREFIX if is_partial else ""
    return prefix + signing.dumps(parts, salt=_salt(prefix, text, newest, owner_id), compress=True)


def continues_partial(cursor: str) -> bool:
    return cursor.startswith(_PARTIAL_PREFIX)


def decode(
    cursor: str, text: str, *, newest: bool = False, viewer_id: int | None = None
) -> Position:
    """Returns the cursor's position. Raises `Malformed` unless we issued it for this query."""
    prefix = _PARTIAL_PREFIX if continues_partial(cursor) else ""
    for owner_id in (None, viewer_id):
        with suppress(signing.BadSignature):
            salt = _salt(prefix, text, newest, owner_id)
            hour, offset, seen, snapshot, after = signing.loads(
                cursor.removeprefix(prefix), salt=salt
            )
            return Position(
                hour=hour, offset=offset, seen=tuple(seen), snapshot=snapshot, after=tuple(after)
            )
    problem = _("is not a cursor of this query")
    raise Malformed.of_field("cursor", problem)


def _salt(prefix: str, text: str, newest: bool, owner_id: int | None) -> str:
    return f"{prefix}{owner_id or ''}search.{'newest' if newest else 'cursor'}:{text}"
