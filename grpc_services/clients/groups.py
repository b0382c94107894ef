"""Asks the accounts service who reads a group, and the tweets service for a group's posts.

Membership is never cached, so that a removal applies to the next request.
"""

from collections.abc import Collection
from typing import NamedTuple

from grpc_services.clients import accounts, tweets
from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.tweets import Reaction
from grpc_services.domain.constants import GroupRole
from grpc_services.rpcs import rpc

_GROUPS_PER_CALL = 20  # each may have 1,000 members


class Group(NamedTuple):
    """A group as one of its readers sees it."""

    id: int
    slug: str
    name: str
    is_closed: bool
    is_archived: bool
    role: GroupRole | None  # None for somebody who reads an open group without being a member


class Reader(NamedTuple):
    """A user, and a group that the user wants to read."""

    user_id: int
    group_id: int


@rpc(accounts.SERVICE, idempotent=True, batch=MAX_IDS)
def get_readable_groups(readers: Collection[Reader]) -> dict[Reader, Group]:
    """Returns the group of each user who may read it."""


def find_readable(group_id: int, *, user_id: int) -> Group | None:
    reader = Reader(user_id, group_id)
    return get_readable_groups([reader]).get(reader)


@rpc(accounts.SERVICE, idempotent=True)
def check_readable(group_id: int, *, user_id: int) -> None:
    """Raises `NotFound` for an unknown group, and `Forbidden` for an outsider of a closed one."""


@rpc(accounts.SERVICE, idempotent=True)
def list_readable(user_id: int) -> list[Group]:
    """Returns the user's groups, and all open groups."""


@rpc(accounts.SERVICE, idempotent=True, batch=_GROUPS_PER_CALL)
def get_member_ids(group_ids: Collection[int], *, with_bell: bool = False) -> dict[int, list[int]]:
    """Returns each group's members, without suspended ones. `with_bell` leaves out the others."""


@rpc(tweets.SERVICE, idempotent=True)
def list_post_ids(group_ids: Collection[int], *, before_id: int | None, limit: int) -> list[int]:
    """Returns the groups' posts and replies below `before_id`, newest first."""


@rpc(tweets.SERVICE, idempotent=True)
def list_pinned_ids(group_id: int) -> list[int]:
    """Returns the group's pinned posts, most recently pinned first."""


@rpc(tweets.SERVICE, idempotent=True)
def find_unread(positions: dict[int, int], *, user_id: int) -> set[int]:
    """Returns the groups that have a post by somebody else above the user's position in them."""


@rpc(tweets.SERVICE, idempotent=True, batch=MAX_IDS)
def find_likes(likes: Collection[Reaction]) -> dict[Reaction, int | None]:
    """Returns the likes that exist, each with its tweet's group."""


@rpc(tweets.SERVICE, idempotent=True)
def list_for_digest(group_ids: Collection[int], *, with_public: bool, after_id: int) -> list[int]:
    """Returns the newest 200 first posts of these groups, or also public ones, without imports."""
