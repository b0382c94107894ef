"""A response with a list of tweets, which a gateway in the same process need not parse."""

from collections.abc import Sequence
from typing import Any, Self

import orjson


class TweetList(bytes):
    """The JSON of an object with the field `tweets`. It keeps the parts that it is joined from."""

    tweets: Sequence[bytes]
    others: bytes  # the JSON of an object with the other fields, of which there is at least one

    def __new__(cls, tweets: Sequence[bytes], others: bytes) -> Self:
        joined = super().__new__(cls, b'{"tweets":[%b],%b' % (b",".join(tweets), others[1:]))
        joined.tweets, joined.others = tweets, others
        return joined


def split(body: bytes) -> dict[str, Any]:
    """Parses such a response, but leaves each of its `tweets` as JSON."""
    if isinstance(body, TweetList):
        return {**orjson.loads(body.others), "tweets": body.tweets}
    parsed = orjson.loads(body)  # from another process
    return {**parsed, "tweets": list(map(orjson.dumps, parsed["tweets"]))}
