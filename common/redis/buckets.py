"""Token buckets that all processes share: they limit the rates of requests and of attempts.

A bucket holds as many tokens as its rate allows in its period, and fills up evenly in that time.
Redis stores it as one number. One script changes it, so no two processes take the same token.

Several buckets are changed one after the other, because a cluster may hold them on different nodes.
No bucket gives more than its rate allows. If a later bucket refuses a request, the tokens taken
from the earlier buckets are refunded within milliseconds. Until then, other requests cannot use
them.

While Redis is down, each process uses its own buckets with the same rates, so an outage does not
lock clients out.
"""

import hashlib
import logging
import threading
import time
from collections import OrderedDict
from collections.abc import Sequence
from dataclasses import dataclass
from math import floor

import redis.exceptions
from django.conf import settings

from common.errors import OUTAGES
from common.limits.rates import Rate
from common.redis.scripts import Script, read_script

# After a failure, Redis is skipped for this long, because each call to a hung server takes seconds.
RETRY_SECONDS = 5.0
# A process keeps at most this many buckets in memory, at about 300 bytes each.
MAX_LOCAL_BUCKETS = 50_000
_TOKEN_EPSILON = 0.001  # a tolerance, because calculations with times are not exact
# If this script runs twice because a connection broke, it takes or returns one batch too many.
_TAKE_SCRIPT = Script(read_script("common.redis/take_tokens"))

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Bucket:
    scope: str
    owner: str  # an IP address, an e-mail address or an account's id; Redis stores only its digest
    rate: Rate

    @property
    def key(self) -> str:
        return f"rate:{self.scope}:{digest(self.owner)}"


@dataclass(frozen=True, slots=True)
class Withdrawal:
    tokens: int
    wait: float  # seconds until the next token, if none was taken
    remaining: tuple[int, ...]  # the tokens in each bucket
    full_in: tuple[float, ...]  # the seconds until each bucket is full


@dataclass(frozen=True, slots=True)
class _Change:
    """A change of one bucket, and its state afterwards."""

    tokens: int  # positive if taken, negative if given back
    wait: float
    remaining: int
    full_in: float


class TokenBuckets:
    """Buckets in Redis, and in this process during an outage of Redis."""

    def __init__(self) -> None:
        self._local = LocalBuckets()
        self._retry_redis_at = float("-inf")

    def take(self, buckets: Sequence[Bucket], max_tokens: int = 1) -> Withdrawal:
        """Takes up to `max_tokens` tokens, the same number from each bucket.

        Costs a round trip for each bucket. A process that dies in between, or loses Redis, may
        leave the first buckets `max_tokens` tokens short until they have filled up.
        """
        tokens = max_tokens
        changes = []
        for bucket in buckets:
            changes.append(self._change(bucket, tokens))  # with 0 tokens, it only reads the wait
            tokens = changes[-1].tokens
        for index, change in enumerate(changes):
            if change.tokens > tokens:
                changes[index] = self._change(buckets[index], tokens - change.tokens)
        return Withdrawal(
            tokens,
            max(change.wait for change in changes),
            tuple(change.remaining for change in changes),
            tuple(change.full_in for change in changes),
        )

    def give_back(self, buckets: Sequence[Bucket], tokens: int = 1) -> None:
        for bucket in buckets:
            self._change(bucket, -tokens)

    def reset(self, *, local_for: float = 0.0) -> None:
        """Discards this process's buckets, and skips Redis for `local_for` seconds."""
        self._local = LocalBuckets()
        self._retry_redis_at = time.monotonic() + local_for

    def _change(self, bucket: Bucket, tokens: int) -> _Change:
        if time.monotonic() >= self._retry_redis_at:
            try:
                return _change_in_redis(bucket, tokens)
            # A ResponseError is treated as an outage, because Redis may be out of memory.
            except (*OUTAGES, redis.exceptions.ResponseError) as error:
                log.warning("rate limits are counted per process: %s", error)
                self._retry_redis_at = time.monotonic() + RETRY_SECONDS
        return self._local.change(bucket, tokens)


def _change_in_redis(bucket: Bucket, tokens: int) -> _Change:
    rate = bucket.rate
    tokens_taken, wait, remaining, full_in = _TAKE_SCRIPT(
        keys=[bucket.key], args=[tokens, rate.tokens, rate.seconds * 1_000_000]
    )
    return _Change(tokens_taken, wait / 1e6, remaining, full_in / 1e6)


class LocalBuckets:
    """The algorithm of take_tokens.lua in memory. Forgets the least recently used buckets."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._full_at: OrderedDict[str, float] = OrderedDict()

    def __len__(self) -> int:
        return len(self._full_at)

    def change(self, bucket: Bucket, max_tokens: int) -> _Change:
        with self._lock:
            return self._change(bucket, max_tokens, time.monotonic())

    def _change(self, bucket: Bucket, max_tokens: int, now: float) -> _Change:
        key, rate = bucket.key, bucket.rate
        seconds_per_token = rate.seconds / rate.tokens
        full_in = max(self._full_at.get(key, now) - now, 0.0)
        tokens = min(max_tokens, _tokens_left(rate, full_in))
        wait = 0.0 if tokens else max(full_in + seconds_per_token - rate.seconds, 0.0)
        full_in = max(full_in + tokens * seconds_per_token, 0.0)
        self._full_at[key] = now + full_in
        self._full_at.move_to_end(key)
        while len(self._full_at) > MAX_LOCAL_BUCKETS:
            self._full_at.popitem(last=False)
        return _Change(tokens, wait, _tokens_left(rate, full_in), full_in)


def digest(text: str) -> str:
    """Returns a keyed hash for Redis keys, which must not reveal e-mail or IP addresses."""
    secret = settings.SECRET_KEY.encode()[:64]
    return hashlib.blake2b(text.encode(errors="replace"), digest_size=12, key=secret).hexdigest()


def _tokens_left(rate: Rate, full_in: float) -> int:
    return floor((rate.seconds - full_in) * rate.tokens / rate.seconds + _TOKEN_EPSILON)


token_buckets = TokenBuckets()
take = token_buckets.take
give_back = token_buckets.give_back
