"""Idempotency keys of threads and drafts. They share the table and the lifetime of tweets' keys."""

import hashlib
from collections.abc import Callable, Sequence

import orjson
from django.db import IntegrityError

from common.errors import ServiceError
from common.idempotency import check_key, reused_key
from tweets.models import IdempotencyKey

type RecordIds = Callable[[Sequence[int]], None]


def create_once(
    create: Callable[[RecordIds], list[int]], *, user_id: int, key: str | None, request: object
) -> list[int]:
    """Calls `create` and returns its ids, or the ids from an earlier request with the same key.

    `create` receives a callback, to which it must pass the ids in the transaction that writes their
    rows.
    """
    if key is None:
        return create(lambda ids: None)
    check_key(key)
    digest = hashlib.sha256(orjson.dumps(request, option=orjson.OPT_SORT_KEYS)).hexdigest()

    def record(ids: Sequence[int]) -> None:
        ids_json = orjson.dumps({"ids": ids}).decode()
        IdempotencyKey.objects.create(
            user_id=user_id, key=key, request_hash=digest, tweet_id=ids[0], decided=ids_json
        )

    if earlier_ids := _find_created(user_id, key, digest):
        return earlier_ids
    try:
        return create(record)
    except ServiceError, IntegrityError:
        if concurrent_ids := _find_created(user_id, key, digest):
            return concurrent_ids
        raise


def _find_created(user_id: int, key: str, digest: str) -> list[int]:
    key_row = IdempotencyKey.objects.filter(user_id=user_id, key=key).first()
    if key_row is None:
        return []
    if key_row.request_hash != digest:
        raise reused_key()
    return list(orjson.loads(key_row.decided)["ids"])
