"""Rate limits for wrong passwords. Guessing is slow, and an attacker cannot lock the owner out.

Each attempt takes a token from several rate-limit buckets. A successful attempt is refunded, so
only failures drain them. The buckets are keyed:

- by account and IP address: an attacker at one address is slowed there, and no other client is;
- by account, over all addresses without a recent log-in to it: many machines that guess one
  password are slowed together, while the owner can still log in from the usual address;
- by account, for signed-in requests from addresses without a recent log-in: an attacker with a
  stolen access token is slowed at every address, anonymous clients cannot drain this bucket, and
  the owner can still change the password from the usual address;
- by password and IP address: this slows an attacker who tries one password on many accounts. The
  typos of a school's members differ from each other, so they do not add up here;
- by IP address, over all accounts without a recent log-in from it: this slows an attacker who has a
  list of names and passwords, and cannot lock out those who usually log in there.

An IPv6 /48 network also has the last two buckets, because it contains 65,536 /64 networks, each of
which is treated as one address.

One pupil can drain the bucket of a school's address. So on a site that not everybody can join, each
account has a few *spare* attempts at an address from which any member has logged in. Otherwise, an
account that doesn't exist is rate-limited like any other.

A code that is checked without a password skips the account-wide buckets, or a thief of the password
could block the owner's recovery codes. These are too long to guess, and the codes of an
authenticator app have a wait of their own: see `accounts.services.auth.factor_checks`.
"""

import math
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import timedelta

from django.conf import settings
from django.core.cache import cache
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.passwords import normalize_password
from common.errors import Forbidden, TooMany, Unauthenticated
from common.http.throttling import (
    count_owner,
    network_rate,
    rate_of,
    surrounding_network,
    too_many_requests,
)
from common.redis.buckets import Bucket, digest, give_back, take

# How long an IP address counts as known to an account after a log-in from it.
KNOWN_IP_RETENTION = timedelta(days=30)

# A password's bucket is named by this many hex digits of its keyed hash. So many passwords share
# each name that Redis holds nothing from which one could be recovered.
_PASSWORD_DIGITS = 4
_ANY_ACCOUNT = "ANY"  # the names of real accounts are in lower case

_FAILURES = (Unauthenticated, Forbidden, ValidationError)


@dataclass(slots=True)
class Attempt:
    # The caller sets this if the password was right, but the second factor is still missing. The
    # attempt is then refunded, but its IP address does not become known.
    awaits_factor: bool = False


@contextmanager
def limit_attempts(
    *,
    account: str,
    ip_address: str,
    password: str = "",
    exists: bool = True,
    is_signed_in: bool = False,
    is_code: bool = False,
) -> Iterator[Attempt]:
    """Rate-limits one check of a password or code. Raises `TooMany` before the costly hash.

    `account` is the name that the client sent, whether or not such an account `exists`. `password`
    is needed where a client can try it on other accounts, too.
    """
    account, attempt = account.strip().lower(), Attempt()
    # Right passwords cost a hash, too. The operations count their signed-in callers themselves.
    verdict = None if is_signed_in else count_owner("login", f"{account} {ip_address}")
    if verdict and verdict.wait:
        raise too_many_requests(verdict.wait)

    buckets = _buckets(account, ip_address, password, is_signed_in=is_signed_in, is_code=is_code)
    if not buckets:
        yield attempt  # no rate limit is configured
        return
    result = take(buckets)
    wait = result.wait
    other_buckets = [bucket for bucket in buckets if bucket.scope != "guess_address"]
    if not result.tokens and exists and other_buckets != buckets and _has_spares(ip_address):
        buckets = _make_buckets("guess_spare", f"{account} {ip_address}") + other_buckets
        result = take(buckets)
        wait = min(wait, result.wait)
    if not result.tokens:
        message = _describe_wait(math.ceil(wait / 60), is_code=is_code)
        raise TooMany(message, retry_after=math.ceil(wait))
    try:
        yield attempt
    except _FAILURES:
        raise
    except BaseException:
        give_back(buckets)  # the server failed, not the client
        raise
    give_back(buckets)
    if not attempt.awaits_factor:
        remember_ip_address(account=account, ip_address=ip_address)


def remember_ip_address(*, account: str, ip_address: str) -> None:
    """Records that the account has logged in from this IP address."""
    for name in (account.lower(), _ANY_ACCOUNT):
        cache.set(_known_key(name, ip_address), 1, KNOWN_IP_RETENTION.total_seconds())


def _describe_wait(minutes: int, *, is_code: bool) -> str:
    if minutes <= 1 and is_code:
        return _("too many wrong codes; try again in a minute")
    if minutes <= 1:
        return _("too many wrong passwords; try again in a minute")
    if is_code:
        return ngettext(
            "too many wrong codes; try again in %(num)s minute",
            "too many wrong codes; try again in %(num)s minutes",
            minutes,
        ) % {"num": minutes}
    return ngettext(
        "too many wrong passwords; try again in %(num)s minute",
        "too many wrong passwords; try again in %(num)s minutes",
        minutes,
    ) % {"num": minutes}


def _buckets(
    account: str, ip_address: str, password: str, *, is_signed_in: bool, is_code: bool
) -> list[Bucket]:
    """Returns the rate-limit buckets that apply to an attempt.

    The client's own buckets come first, so that a client that is already throttled cannot drain the
    account-wide bucket.
    """
    buckets = _make_buckets("guess", f"{account} {ip_address}")
    if password:
        name = digest(f"password {normalize_password(password)}")[:_PASSWORD_DIGITS]
        buckets += _make_address_buckets("guess_password", ip_address, suffix=f" {name}")
    if _is_known(account, ip_address):
        return buckets
    buckets += _make_address_buckets("guess_address", ip_address)
    if not is_code:
        buckets += _make_buckets("guess_signed_in" if is_signed_in else "guess_account", account)
    return buckets


def _make_buckets(scope: str, owner: str) -> list[Bucket]:
    """Returns the owner's bucket, or none if the scope has no limit."""
    rate = rate_of(scope)
    return [Bucket(scope, owner, rate)] if rate else []


def _make_address_buckets(scope: str, ip_address: str, *, suffix: str = "") -> list[Bucket]:
    buckets, network = _make_buckets(scope, ip_address + suffix), surrounding_network(ip_address)
    if buckets and network:
        buckets.append(Bucket(scope, network + suffix, network_rate(buckets[0].rate)))
    return buckets


def _has_spares(ip_address: str) -> bool:
    """Where registration is open, an attacker could make any address known with a new account."""
    if settings.REGISTRATION == "open" or rate_of("guess_spare") is None:
        return False
    return _is_known(_ANY_ACCOUNT, ip_address)


def _is_known(account: str, ip_address: str) -> bool:
    """Returns whether the account has recently logged in from this IP address.

    The result is false while Redis is down.
    """
    return cache.get(_known_key(account, ip_address)) is not None


def _known_key(account: str, ip_address: str) -> str:
    return f"known:{digest(f'{account} {ip_address}')}"
