"""Rate limits, by token buckets.

Signed-in requests are counted by user and kind of route, and other requests by IP address and kind
of route. A further limit applies to all requests from one IP address. In this module, a *token* is
a unit of a bucket, and a bucket's *owner* is the user, session or IP address that it limits. Every
limit on an IPv6 address has a second limit for its /48 network.

`settings.RATES` holds the rates. The kind of a route is `read` or `write`, unless the view's
attribute `rates` specifies another kind for the method. A refused request gets a 429 with
`Retry-After`. Responses carry the `RateLimit-*` headers of draft-ietf-httpapi-ratelimit-headers-06.

Counting a request should not cost a round trip to Redis. So a process takes tokens in batches and
spends them locally. All processes together never take more tokens than the bucket has. The drawback
is that the unspent tokens of one process are unavailable to other processes, which must wait for
the bucket to refill.
"""

import ipaddress
import math
import threading
import time
from collections import OrderedDict
from collections.abc import Mapping
from functools import cache, lru_cache
from typing import Any, NamedTuple

from django.conf import settings
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from rest_framework.request import Request
from rest_framework.throttling import BaseThrottle

from common.addresses import without_port
from common.errors import Invalid, TooMany
from common.http.authentication import find_viewer_id
from common.limits.rates import Rate
from common.redis.buckets import Bucket, give_back, take

# The size of a batch: at most this many tokens, and at most a twentieth of the bucket, so that
# several processes get a fair share.
_MAX_BATCH_SIZE = 100
_BATCHES_IN_BUCKET = 20
# A process holds the tokens of at most this many owners, at about 500 bytes each.
_MAX_OWNERS = 10_000

# A /48 network may send this many times as many requests as a single address.
_ADDRESSES_IN_NETWORK = 10
# An address may load this many times as many files as it may send other requests.
_FILES_PER_REQUEST = 10

_READ_METHODS = frozenset({"GET", "HEAD", "OPTIONS"})


class Verdict(NamedTuple):
    """The result of counting one request."""

    rate: Rate
    remaining: int
    full_in: int  # seconds until the bucket is full, rounded up
    wait: int  # seconds until the client may retry, rounded up; 0 if the request is allowed

    def headers(self) -> Mapping[str, str]:
        headers = {
            "RateLimit-Limit": str(self.rate.tokens),
            "RateLimit-Remaining": str(self.remaining),
            "RateLimit-Reset": str(self.full_in),
            "RateLimit-Policy": f"{self.rate.tokens};w={self.rate.seconds}",
        }
        return headers | {"Retry-After": str(self.wait)} if self.wait else headers


class _OwnerTokens:
    """Tokens that this process took from one owner's bucket."""

    __slots__ = ("expire_at", "full_at", "in_bucket", "tokens", "wait_until")

    def __init__(self) -> None:
        self.tokens = 0
        self.expire_at = 0.0  # by then the bucket has replaced these tokens
        self.in_bucket = 0  # tokens that remain in the shared bucket
        self.full_at = 0.0
        self.wait_until = 0.0  # the bucket is empty until then


class LocalTokens:
    """Tokens that this process took from the buckets and has not spent."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._owners: OrderedDict[tuple[str, str], _OwnerTokens] = OrderedDict()

    def spend(self, scope: str, owner: str, rate: Rate) -> Verdict:
        """Spends a token, if there is one. Asks Redis only when the batch is used up."""
        now = time.monotonic()
        with self._lock:
            batch = self._find(scope, owner)
            if batch.tokens and now < batch.expire_at:
                batch.tokens -= 1
                return _make_verdict(batch, rate, now)
            if now < batch.wait_until:
                return _make_verdict(batch, rate, now)
        withdrawal = take([Bucket(scope, owner, rate)], _batch_size(rate))
        with self._lock:
            if now >= batch.expire_at:
                batch.tokens = 0
            batch.in_bucket, batch.full_at = withdrawal.remaining[0], now + withdrawal.full_in[0]
            if withdrawal.tokens:
                batch.tokens += withdrawal.tokens - 1
                batch.expire_at = now + rate.seconds
                batch.wait_until = 0.0
            else:
                batch.wait_until = now + withdrawal.wait
            return _make_verdict(batch, rate, now)

    def refund(self, scope: str, owner: str, rate: Rate, tokens: int) -> None:
        """Returns spent tokens to the bucket, where every process can take them."""
        if tokens:
            give_back([Bucket(scope, owner, rate)], tokens)
            with self._lock:
                self._find(scope, owner).wait_until = 0.0

    def reset(self) -> None:
        """Discards all tokens that this process holds. Tests use it."""
        self._owners.clear()

    def _find(self, scope: str, owner: str) -> _OwnerTokens:
        batch = self._owners.get((scope, owner))
        if batch is None:
            batch = self._owners[scope, owner] = _OwnerTokens()
            if len(self._owners) > _MAX_OWNERS:
                self._owners.popitem(last=False)
        else:
            self._owners.move_to_end((scope, owner))
        return batch


def _batch_size(rate: Rate) -> int:
    if rate.seconds >= 24 * 3600:  # the tokens that other workers hold would be missed for hours
        return 1
    return max(1, min(_MAX_BATCH_SIZE, rate.tokens // _BATCHES_IN_BUCKET))


def _make_verdict(batch: _OwnerTokens, rate: Rate, now: float) -> Verdict:
    full_in, wait = _round_up(batch.full_at - now), _round_up(batch.wait_until - now)
    return Verdict(rate, batch.in_bucket + batch.tokens, full_in, wait)


def _round_up(seconds: float) -> int:
    """Rounds up, ignoring the floating-point error of adding and subtracting `now`."""
    return max(0, math.ceil(round(seconds, 6)))


local_tokens = LocalTokens()


@cache
def rate_of(scope: str) -> Rate | None:
    """Returns the scope's rate, or None if it has no limit."""
    text: str | None = settings.RATES[scope]
    return Rate.parse(text) if text else None


def count_owner(scope: str, owner: str) -> Verdict | None:
    """Counts a request for a user or session. Returns None if there is no limit."""
    rate = rate_of(scope)
    return None if rate is None else local_tokens.spend(scope, owner, rate)


def count_items(scope: str, owner: str, item_count: int, *, field: str) -> None:
    """Spends a token for each item of a request's `field`, or spends none and raises `TooMany`."""
    rate = rate_of(scope)
    if rate is None:
        return
    if item_count > rate.tokens:  # waiting would not help
        raise Invalid.of_field(
            field, _("must have at most %(limit)s items on this site") % {"limit": rate.tokens}
        )
    for spent_count in range(item_count):
        if local_tokens.spend(scope, owner, rate).wait:
            local_tokens.refund(scope, owner, rate, spent_count)
            wait = _round_up((item_count - spent_count) * rate.seconds / rate.tokens)
            raise too_many_requests(wait)


def too_many_requests(seconds: int) -> TooMany:
    # The API says "1 seconds", too, and its clients may rely on that.
    message = ngettext(
        "too many requests: try again in %(num)s seconds",
        "too many requests: try again in %(num)s seconds",
        seconds,
    )
    return TooMany(message % {"num": seconds}, retry_after=seconds)


def count_ip_address(scope: str, ip_address: str) -> Verdict | None:
    """Counts a request by its IP address and /48 network. Returns None if there is no limit."""
    rate = rate_of(scope)
    return None if rate is None else _count_with_network(scope, ip_address, rate)


def count_file(ip_address: str) -> Verdict | None:
    """Counts a request for a static or uploaded file, in a larger bucket beside `address`."""
    rate = rate_of("address")
    if rate is None:
        return None
    file_rate = Rate(rate.tokens * _FILES_PER_REQUEST, rate.seconds)
    return _count_with_network("file", ip_address, file_rate)


def _count_with_network(scope: str, ip_address: str, rate: Rate) -> Verdict:
    verdict = local_tokens.spend(scope, ip_address, rate)
    network = surrounding_network(ip_address)
    if network is None or verdict.wait:
        return verdict
    network_verdict = local_tokens.spend(scope, network, network_rate(rate))
    return network_verdict if network_verdict.wait else verdict


def client_address(request: HttpRequest | Request) -> str:
    """Returns the client's IP address as our outermost proxy saw it, or its /64 network for IPv6.

    A client with one IPv6 address controls its whole /64 network, and often the whole /48 network:
    see `surrounding_network`.
    """
    proxies: int = settings.NUM_PROXIES
    ip_address: str = request.META.get("REMOTE_ADDR", "")
    forwarded: str | None = request.META.get("HTTP_X_FORWARDED_FOR") if proxies else None
    if forwarded:
        hops = forwarded.split(",")
        # some proxies add the port
        ip_address = without_port(hops[-min(proxies, len(hops))].strip())
    return normalize_ip_address(ip_address)


@lru_cache(4096)
def normalize_ip_address(ip_address: str) -> str:
    """Returns an IPv4 address, or the /64 network of an IPv6 address. It is idempotent."""
    try:
        parsed = ipaddress.ip_address(ip_address.removesuffix("/64"))
    except ValueError:
        return f"?{ip_address[:64]}"
    if isinstance(parsed, ipaddress.IPv4Address):
        return str(parsed)
    if parsed.ipv4_mapped:
        return str(parsed.ipv4_mapped)
    return _ipv6_network(int(parsed), 64)


@lru_cache(4096)
def surrounding_network(ip_address: str) -> str | None:
    """Returns the /48 network around a /64 network of `client_address`, or None for IPv4.

    A /48 holds 65,536 /64 networks. Some sites get a whole /48 and some providers put many
    customers into one, so `network_rate` limits it separately.
    """
    if ip_address.startswith("?") or not ip_address.endswith("/64"):
        return None
    return _ipv6_network(int(ipaddress.IPv6Network(ip_address).network_address), 48)


def network_rate(rate: Rate) -> Rate:
    """Returns the rate of a /48 network whose addresses have `rate` each."""
    return Rate(rate.tokens * _ADDRESSES_IN_NETWORK, rate.seconds)


def _ipv6_network(ip_address: int, prefix: int) -> str:
    host_bits = 128 - prefix
    return str(ipaddress.IPv6Network((ip_address >> host_bits << host_bits, prefix)))


class Throttle(BaseThrottle):
    """Limits requests by kind of route and by user, or by IP address if nobody is signed in."""

    _verdict: Verdict | None = None

    def allow_request(self, request: Request, view: Any) -> bool:
        method = request.method or ""
        rates: Mapping[str, str] = getattr(view, "rates", {})
        scope = rates.get(method) or ("read" if method in _READ_METHODS else "write")
        if rate_of(scope) is None:
            return True
        owner = _find_owner(request, view)
        if owner is None:
            self._verdict = count_ip_address(scope, client_address(request))
        else:
            self._verdict = count_owner(scope, owner)
        view.verdict = self._verdict
        return not (self._verdict and self._verdict.wait)

    def wait(self) -> float | None:
        return self._verdict.wait if self._verdict else None


def _find_owner(request: Request, view: Any) -> str | None:
    """Returns the bucket's owner: the result of `view.find_owner`, the viewer's id, or None."""
    owner: str | None = view.find_owner(request) if hasattr(view, "find_owner") else None
    if owner is not None:
        return owner
    viewer_id = find_viewer_id(request)
    return None if viewer_id is None else str(viewer_id)
