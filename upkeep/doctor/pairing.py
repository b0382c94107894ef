"""Checks that the databases, the storage and the search index carry the same site id."""

from collections.abc import Callable, Iterator
from contextlib import suppress

from django.conf import settings
from django.db import Error as DatabaseError
from django.db import connections

from common.errors import Unavailable
from messaging.pairing import databases, storage
from messaging.pairing.rules import Mismatch
from search.indexing import pairing as index
from upkeep.doctor.findings import Finding

_COMPONENT = "site id"


def check_pairing() -> Iterator[Finding]:
    """Compares the site ids. Skips a backend that is down, which its own check reports."""
    if len(connections.settings) > 1:
        yield from _compare("every database", _are_databases_paired)
    if "media" in settings.SERVICES:
        yield from _compare(storage.describe(), storage.check)
    if "search" in settings.SERVICES:
        yield from _compare(index.describe(), _is_index_paired)


def _compare(name: str, is_paired: Callable[[], bool]) -> Iterator[Finding]:
    with suppress(Unavailable, DatabaseError):
        try:
            text = "has it" if is_paired() else "gets it when the site runs"
        except Mismatch as mismatch:
            yield Finding(_COMPONENT, f"{mismatch.problem}, so nothing is deleted", mismatch.remedy)
        else:
            yield Finding(_COMPONENT, f"{name} {text}")


def _are_databases_paired() -> bool:
    databases.require_one_site(list(connections))
    return True


def _is_index_paired() -> bool:
    if not settings.GRPC_TARGETS["tweets"]:
        # Fail here if the database is broken. Inside the RPC, that would log a traceback.
        databases.get_site("tweets")
    return index.check()
