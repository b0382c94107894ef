"""Revokes access tokens before they expire.

Tokens are verified without a database, so every process reads the revocations from Redis, at most
once a second. Each revocation is a member of one sorted set, and stands for either *the tokens of
this user before epoch n* or *the tokens of this family* (a family is one session). Restoring a
backup adds *all tokens issued before this time*. The score is the time at which the last such token
has expired.

The accounts service also stores the revocations in its database, and processes ask it while Redis
is down. If both are down, they keep the last set, because no session can be ended then. Accounts
writes the revocations to Redis again every few seconds, so they return if Redis has missed or lost
them: see `accounts.services.auth.revocations`.
"""

import logging
import threading
import time
from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta
from typing import Any

import redis.exceptions
from django.conf import settings
from django.utils import timezone
from django.utils.module_loading import import_string

from common.errors import OUTAGES, Unavailable
from common.live import wakeups
from common.redis.client import redis_client

KEY = "revoked"
EVERY_EPOCH = 2**31
# These prefixes stand where the other members have a user id.
_FAMILY = "family"
_EVERYBODY = "everybody"
REFRESH_SECONDS = 1.0
# While one thread reloads the set, other threads keep using the old set up to this age. A read from
# Redis times out sooner, so if Redis hangs, only a process's first requests wait for the reloading
# thread.
_MAX_STALE_SECONDS = 10.0
# When Redis returns, it lacks the revocations of the outage until the relay has written them again.
# So processes go on asking the accounts service for this long.
_DISTRUST_SECONDS = 30.0

log = logging.getLogger(__name__)


def user_member(user_id: int, *, before_epoch: int = EVERY_EPOCH) -> str:
    """Returns the member that revokes the user's access tokens of earlier epochs."""
    return f"{user_id}:{before_epoch}"


def family_member(family: str) -> str:
    """Returns the member that revokes the access tokens of one session."""
    return f"{_FAMILY}:{family}"


def everybody_member() -> str:
    """Returns the member that revokes all access tokens issued before this second.

    It identifies them by their expiry.
    """
    lifetime: timedelta = settings.SIMPLE_JWT["ACCESS_TOKEN_LIFETIME"]
    return f"{_EVERYBODY}:{int((timezone.now() + lifetime).timestamp())}"


def expiry() -> datetime:
    """Returns the time by which all access tokens issued so far have expired on every host."""
    lifetime: timedelta = settings.SIMPLE_JWT["ACCESS_TOKEN_LIFETIME"]
    # The clocks of three processes matter: one process issued the token, one verifies it, and one
    # removes the member. Any two clocks differ by the leeway at most.
    leeway: timedelta = settings.SIMPLE_JWT["LEEWAY"]
    return timezone.now() + lifetime + 3 * leeway


def write(expiries: Mapping[str, datetime]) -> None:
    """Revokes these members' tokens in all processes within two seconds. It is idempotent."""
    pipeline = redis_client().pipeline(transaction=False)
    pipeline.zadd(KEY, {member: expires_at.timestamp() for member, expires_at in expiries.items()})
    pipeline.zremrangebyscore(KEY, "-inf", time.time())
    added_count, _ = pipeline.execute()
    if added_count:
        wakeups.send()  # live processes close the connections of these sessions


def find_missing(members: list[str]) -> list[str]:
    """Returns the members that Redis lacks."""
    scores: Any = redis_client().zmscore(KEY, members) if members else []
    return [member for member, score in zip(members, scores, strict=True) if score is None]


class _Revocations:
    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._read_at = self._redis_failed_at = float("-inf")
        self._first_valid_epoch: dict[int, int] = {}
        self._ended_families: frozenset[str] = frozenset()
        self._first_valid_expiry = 0

    def is_revoked(self, user_id: int, epoch: int, family: str, expires_at: int = 0) -> bool:
        """Returns whether a token with these claims is revoked.

        `expires_at` is 0 if it is unknown.
        """
        age = self._age()
        if age > REFRESH_SECONDS and self._lock.acquire(blocking=age > _MAX_STALE_SECONDS):
            try:
                if self._age() > REFRESH_SECONDS:
                    self._refresh()
            finally:
                self._lock.release()
        return (
            epoch < self._first_valid_epoch.get(user_id, 0)
            or family in self._ended_families
            or 0 < expires_at < self._first_valid_expiry
        )

    def reset(self) -> None:
        """Forgets the revocations that this process has read. Tests use it."""
        self._read_at = self._redis_failed_at = float("-inf")
        self._first_valid_epoch = {}
        self._ended_families = frozenset()
        self._first_valid_expiry = 0

    def _age(self) -> float:
        return time.monotonic() - self._read_at

    def _refresh(self) -> None:
        try:
            members = self._read_redis()
            if time.monotonic() - self._redis_failed_at < _DISTRUST_SECONDS:
                members += import_string(settings.REVOCATIONS_WITHOUT_REDIS)()
        except (Unavailable, *OUTAGES):
            log.warning("could not read the revoked sessions: using the last known ones")
        else:
            self._store(members)
        finally:
            self._read_at = time.monotonic()

    def _read_redis(self) -> list[str]:
        """A Redis that refuses writes counts as down, because it misses new revocations."""
        try:
            pipeline = redis_client().pipeline(transaction=False)
            pipeline.zadd(KEY, {"": 0}, xx=True)  # changes nothing
            _, members = pipeline.zrangebyscore(KEY, time.time(), "+inf").execute()
        except (*OUTAGES, redis.exceptions.ResponseError):
            self._redis_failed_at = time.monotonic()
            return []
        return [member.decode(errors="replace") for member in members]

    def _store(self, members: Iterable[str]) -> None:
        epochs: dict[int, int] = {}
        families: set[str] = set()
        first_expiry = 0
        for member in members:
            owner, _, value = member.partition(":")
            if owner == _FAMILY:
                families.add(value)
            elif owner == _EVERYBODY and value.isdecimal():
                first_expiry = max(int(value), first_expiry)
            elif owner.isdecimal() and value.isdecimal():
                epochs[int(owner)] = max(int(value), epochs.get(int(owner), 0))
        self._first_valid_epoch, self._ended_families = epochs, frozenset(families)
        self._first_valid_expiry = first_expiry


revocations = _Revocations()
