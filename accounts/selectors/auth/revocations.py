"""Reads of revoked access tokens."""

from collections.abc import Collection, Iterator
from datetime import datetime
from typing import Any

from django.utils import timezone

from accounts import models


def iter_revocations(batch_size: int = 1000, *, after: str = "") -> Iterator[dict[str, datetime]]:
    """Yields the unexpired revocations in batches. Each maps `Revocation.member` to its expiry."""
    while expiries := _revocations(member__gt=after, limit=batch_size):
        yield expiries
        after = next(reversed(expiries))


def find_revocations(members: Collection[str]) -> dict[str, datetime]:
    return _revocations(member__in=members, limit=len(members))


def _revocations(*, limit: int, **filters: Any) -> dict[str, datetime]:
    rows = models.Revocation.objects.filter(expires_at__gt=timezone.now(), **filters)
    return dict(rows.order_by("member").values_list("member", "expires_at")[:limit])
