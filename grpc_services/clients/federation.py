"""The calls to the federation service."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from grpc_services.clients.calls import MAX_IDS
from grpc_services.rpcs import rpc

SERVICE = "federation"


@dataclass(frozen=True, slots=True, kw_only=True)
class LookupResult:
    query: str
    handle: str = ""  # the person's own handle, which may differ from the query
    tweet_id: int | None = None
    failure: str = ""  # a sentence for the user


@dataclass(frozen=True, slots=True, kw_only=True)
class RemoteActor:
    id: int
    uri: str
    local_aliases: tuple[str, ...]  # the ids of our actors that it names as its old accounts
    has_moved: bool
    is_fresh: bool  # its document was read within ten minutes
    is_reachable: bool  # its host is not barred, and has not suspended it


@rpc(SERVICE, idempotent=True, batch=MAX_IDS)
def look_up_for_import(queries: Sequence[str], *, user_id: int) -> list[LookupResult]:
    """Returns the ready results for handles and URLs of posts. Call it again for the others."""


@rpc(SERVICE, idempotent=True)
def has_delivery_backlog() -> bool:
    """Returns whether deliveries to other servers are overdue."""


@rpc(SERVICE, idempotent=True, batch=MAX_IDS)
def find_undeliverable(user_ids: Collection[int]) -> set[int]:
    """Returns the remote people to whom the rules for hosts let the site send nothing."""


@rpc(SERVICE, idempotent=True, batch=MAX_IDS)
def get_actors(user_ids: Collection[int]) -> dict[int, RemoteActor]:
    """Returns the actors of the remote people among the users."""
