"""The calls by which federation reads what the site may share with other servers."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Literal

from grpc_services.clients import accounts, tweets
from grpc_services.clients.calls import MAX_IDS
from grpc_services.rpcs import rpc

PAGE_SIZE = 20

CollectionKind = Literal["public", "pinned", "replies"]


@dataclass(frozen=True, slots=True, kw_only=True)
class LocalProfile:
    user: accounts.User
    sharing_start_id: int  # only tweets with a greater id may leave the site; 0 unless `is_sharing`
    is_suspended: bool
    is_discoverable: bool
    alias_uris: tuple[str, ...] = ()  # the remote actors that may move their followers to the user
    moved_to_uri: str = ""

    @property
    def is_sharing(self) -> bool:
        """Whether the user shares their profile and new tweets with other servers."""
        return self.sharing_start_id > 0


@rpc(accounts.SERVICE, idempotent=True, batch=MAX_IDS)
def get_profiles(user_ids: Collection[int]) -> dict[int, LocalProfile]:
    """Returns the profiles by id, without remote people and deleted users."""


def find_profile(user_id: int) -> LocalProfile | None:
    return get_profiles([user_id]).get(user_id)


@rpc(tweets.SERVICE, idempotent=True)
def list_collection(kind: CollectionKind, owner_id: int, cursor: int | None = None) -> list[int]:
    """Returns up to `PAGE_SIZE` tweet ids, regardless of who may see them.

    A user's `public` and `pinned` tweets come newest first, and a tweet's `replies` oldest first.
    """
