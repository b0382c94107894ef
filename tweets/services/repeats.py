"""Idempotency keys of threads and drafts. They share the table and the lifetime of tweets' keys."""

import hashlib
from collections.abc import Callable, Sequence
from typing import TypeAlias

import orjson
from django.db import IntegrityError

from common.errors import ServiceError
from common.idempotency import check_key, reused_key
from tweets.models import IdempotencyKey

Record: TypeAlias = Callable[[Sequence[int]], None]


def create_once(
    create: Callable[[Record], list[int]], *, user_id: int, key: str | None, request: object
) -> list[int]:
    """The ids that `create` returns, or that it returned for an earlier request with the key.

    `create` passes them to its argument, too, in the transaction that writes their rows.
    """
    if key is None:
        return create(lambda ids: None)
    check_key(key)
    digest = hashlib.sha256(orjson.dumps(request, option=orjson.OPT_SORT_KEYS)).hexdigest()

    def record(ids: Sequence[int]) -> None:
        decided = orjson.dumps({"ids": ids}).decode()
        IdempotencyKey.objects.create(
            user_id=user_id, key=key, request_hash=digest, tweet_id=ids[0], decided=decided
        )

    if earlier := _find_created(user_id, key, digest):
        return earlier
    try:
        return create(record)
    except (ServiceError, IntegrityError):
        if parallel := _find_created(user_id, key, digest):
            return parallel
        raise


def _find_created(user_id: int, key: str, digest: str) -> list[int]:
    earlier = IdempotencyKey.objects.filter(user_id=user_id, key=key).first()
    if earlier is None:
        return []
    if earlier.request_hash != digest:
        raise reused_key()
    return list(orjson.loads(earlier.decided)["ids"])
