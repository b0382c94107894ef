"""A response with a list, whose items a gateway in the same process need not parse."""

from collections.abc import Sequence
from typing import Any, Self

import orjson


class JoinedList(bytes):
    """The JSON of an object with a list. It keeps the parts that it is joined from."""

    items: Sequence[bytes]
    other_fields: bytes  # a JSON object with the remaining fields; it must not be empty

    def __new__(cls, key: str, items: Sequence[bytes], other_fields: bytes) -> Self:
        json = b'{"%b":[%b],%b' % (key.encode(), b",".join(items), other_fields[1:])
        joined = super().__new__(cls, json)
        joined.items, joined.other_fields = items, other_fields
        return joined


def split(body: bytes, key: str) -> dict[str, Any]:
    """Parses a response with a list under `key`, but leaves its items as JSON bytes."""
    if isinstance(body, JoinedList):
        return {**orjson.loads(body.other_fields), key: body.items}
    parsed = orjson.loads(body)  # from another process
    return {**parsed, key: list(map(orjson.dumps, parsed[key]))}
