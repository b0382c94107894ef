"""The operations of the federation service."""

from federation.operations.fills import FillState, poll_fill, request_fill
from federation.operations.lookups import (
    LookupResult,
    check_found_person,
    fetch_remote,
    find_remote,
    find_remote_query,
    get_lookup,
    look_up_handles,
    start_lookup,
)

__all__ = [
    "FillState",
    "LookupResult",
    "check_found_person",
    "fetch_remote",
    "find_remote",
    "find_remote_query",
    "get_lookup",
    "look_up_handles",
    "poll_fill",
    "request_fill",
    "start_lookup",
]
