"""The calls by which federation acts for people on other servers.

Each of them refuses a local user.
"""

from collections.abc import Collection
from typing import Literal, NamedTuple

from common.errors import no_such
from common.fediverse.handles import is_handle
from common.limits import media as media_limits
from grpc_services import permissions
from grpc_services.clients import accounts, enforcement, media, tweets
from grpc_services.clients.calls import MAX_IDS
from grpc_services.rpcs import rpc

MAX_AVATAR_BYTES = 8 * media_limits.MEGABYTE
PLACEHOLDER_PREFIX = "lost-handle."  # no actor may have such a name

# `follower` accepts the target's request to follow the person. Undoing it ends that follow.
RelationKind = Literal["follow", "block", "follower"]


class RemoteProfile(NamedTuple):
    url: str
    display_name: str
    bio: str
    fields: tuple[accounts.ProfileField, ...]
    locked: bool
    bot: bool
    hides_from_search: bool = True  # the actor is not `indexable`
    emojis: str = ""  # as `emojis.dump` writes them


def make_placeholder(user_id: int, url: str) -> str:
    """Returns the handle of a person whose own has passed to somebody else. It shows their host."""
    return f"{PLACEHOLDER_PREFIX}{user_id}@{url.split('/')[2]}"


@rpc(accounts.SERVICE, idempotent=True)
def save_user(profile: RemoteProfile, *, user_id: int, handle: str) -> None:
    """Creates or updates the person. Another person with the same handle loses it."""


@rpc(accounts.SERVICE, idempotent=True)
def delete_user(*, user_id: int) -> None:
    """Deletes the person, if they still exist."""


@rpc(accounts.SERVICE, idempotent=True)
def delete_if_unrelated(*, user_id: int) -> bool:
    """Deletes the person and returns true, unless they are suspended or related to a user."""


@rpc(accounts.SERVICE, idempotent=True, batch=MAX_IDS)
def find_indexable(user_ids: Collection[int]) -> set[int]:
    """Returns the remote people who let their posts be searched, even if they are suspended."""


def set_avatar(image: bytes, *, user_id: int) -> None:
    """Replaces the avatar, or removes it if `image` is empty. Raises `Invalid` for a bad file."""
    media_id = upload_avatar(image, user_id=user_id) if image else None
    attach_avatar(user_id=user_id, media_id=media_id)


@rpc(media.SERVICE, idempotent=False, extra_seconds=media.REMOTE_DECODING_SECONDS)
def upload_avatar(image: bytes, *, user_id: int) -> int:
    """Returns the id of the new upload."""


@rpc(accounts.SERVICE, idempotent=True)
def attach_avatar(*, user_id: int, media_id: int | None) -> None:
    """Makes the upload the person's avatar. None removes the avatar."""


@rpc(accounts.SERVICE, idempotent=True)
def set_relation(
    kind: RelationKind, *, user_id: int, target_id: int, is_undone: bool = False
) -> None:
    """Creates the person's relation to the target, or undoes it."""


@rpc(accounts.SERVICE, idempotent=True)
def move(*, user_id: int, target_id: int) -> None:
    """Moves the person's relations to the target. The caller must verify that both agree.

    Raises `Conflict` if the person has recently moved to another target.
    """


@rpc(accounts.SERVICE, idempotent=True)
def set_move_notice(*, user_id: int, target_id: int | None) -> None:
    """Sets the notice on the person's profile, and moves nothing. None removes the notice."""


@rpc(tweets.SERVICE, idempotent=True)
def set_reaction(
    kind: tweets.ReactionKind, *, user_id: int, tweet_id: int, is_undone: bool = False
) -> None:
    """Likes or reposts the tweet, or undoes that."""


def require_remote(user_id: int, *, with_suspended: bool = False) -> None:
    """Raises unless the user is a remote person. The tweets and media services call it."""
    standing = enforcement.get_standings([user_id]).get(user_id)
    if standing is None or (standing.is_suspended and not with_suspended):
        raise no_such("user")
    permissions.act_for_remote.check(is_remote=is_handle(standing.username))
