"""The idempotent calls by which federation acts for people on other servers."""

from typing import Literal, NamedTuple

from common.errors import no_such
from common.fediverse.handles import is_handle
from common.limits import media as media_limits
from grpc_services import permissions
from grpc_services.clients import accounts, enforcement, media, tweets
from grpc_services.clients.calls import call
from grpc_services.generated import media_service_pb2, tweet_service_pb2, user_service_pb2
from grpc_services.mapping import Mapper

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


PROFILE = Mapper(RemoteProfile, user_service_pb2.RemoteProfileStruct)


def make_placeholder(user_id: int, url: str) -> str:
    """Returns the handle of a person whose own has passed to somebody else. It shows their host."""
    return f"{PLACEHOLDER_PREFIX}{user_id}@{url.split('/')[2]}"


def save_user(profile: RemoteProfile, *, user_id: int, handle: str) -> None:
    request = PROFILE.to_proto(profile, user_id=str(user_id), handle=handle)
    call(accounts.stub().SaveRemoteUser, request, accounts.SERVICE)


def delete_user(*, user_id: int) -> None:
    request = user_service_pb2.DeleteRemoteUserReq(user_id=str(user_id))
    call(accounts.stub().DeleteRemoteUser, request, accounts.SERVICE)


def delete_if_unrelated(*, user_id: int) -> bool:
    request = user_service_pb2.DeleteRemoteUserReq(user_id=str(user_id))
    return call(accounts.stub().PruneRemoteUser, request, accounts.SERVICE).is_deleted


def set_avatar(image: bytes, *, user_id: int) -> None:
    """Replaces the avatar, or removes it if `image` is empty. Raises `Invalid` for a bad file."""
    media_id = _upload_avatar(image, user_id) if image else ""
    request = user_service_pb2.SetRemoteAvatarReq(user_id=str(user_id), media_id=media_id)
    call(accounts.stub().SetRemoteAvatar, request, accounts.SERVICE)


def _upload_avatar(image: bytes, user_id: int) -> str:
    request = media_service_pb2.UploadRemoteAvatarReq(owner_id=str(user_id), image=image)
    seconds = 2 * media_limits.DECODER_WAIT_SECONDS + media_limits.DECODER_IMAGE_SECONDS
    return call(media.stub().UploadRemoteAvatar, request, media.SERVICE, extra_seconds=seconds).id


def set_relation(
    kind: RelationKind, *, user_id: int, target_id: int, is_undone: bool = False
) -> None:
    request = user_service_pb2.SetRemoteRelationReq(
        user_id=str(user_id), target_id=str(target_id), kind=kind, is_undone=is_undone
    )
    call(accounts.stub().SetRemoteRelation, request, accounts.SERVICE)


def move(*, user_id: int, target_id: int) -> None:
    """Raises `Conflict` if the person has recently moved to another target."""
    request = user_service_pb2.MoveRemoteUserReq(user_id=str(user_id), target_id=str(target_id))
    call(accounts.stub().MoveRemoteUser, request, accounts.SERVICE)


def set_move_notice(*, user_id: int, target_id: int | None) -> None:
    request = user_service_pb2.MoveRemoteUserReq(
        user_id=str(user_id), target_id=str(target_id or ""), is_notice_only=True
    )
    call(accounts.stub().MoveRemoteUser, request, accounts.SERVICE)


def set_reaction(
    kind: tweets.ReactionKind, *, user_id: int, tweet_id: int, is_undone: bool = False
) -> None:
    request = tweet_service_pb2.SetRemoteReactionReq(
        user_id=str(user_id), tweet_id=str(tweet_id), kind=kind, is_undone=is_undone
    )
    call(tweets.stub().SetRemoteReaction, request, tweets.SERVICE)


def require_remote(user_id: int, *, with_suspended: bool = False) -> None:
    """Raises unless the user is a remote person. The servers of tweets and media call it."""
    standing = enforcement.get_standings([user_id]).get(user_id)
    if standing is None or (standing.is_suspended and not with_suspended):
        raise no_such("user")
    permissions.act_for_remote.check(is_remote=is_handle(standing.username))
