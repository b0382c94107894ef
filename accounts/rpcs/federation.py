"""The calls by which federation reads local profiles, and stores people on other servers."""

from collections.abc import Collection
from typing import get_args

from accounts import selectors
from accounts.models import Move
from accounts.profiles import check_profile
from accounts.selectors.preferences import find_undiscoverable
from accounts.selectors.unsearchable import find_indexable
from accounts.services import moving
from accounts.services import remote_people as services
from common.errors import Malformed
from common.fediverse.handles import is_handle
from grpc_services.clients import emojis, remote_people, sharing
from grpc_services.clients.remote_people import RelationKind, RemoteProfile
from grpc_services.domain.constants import (
    MAX_DISPLAY_NAME_LENGTH,
    MAX_PROFILE_FIELDS,
    MAX_REMOTE_BIO_LENGTH,
)
from grpc_services.requests import check_no_nul, check_option, check_size

remote_people.attach_avatar.implement(services.set_avatar)
remote_people.delete_if_unrelated.implement(services.delete_if_unrelated)
remote_people.delete_user.implement(services.delete)
remote_people.find_indexable.implement(find_indexable)
remote_people.move.implement(moving.move_remote)
remote_people.set_move_notice.implement(moving.set_remote_notice)


@sharing.get_profiles.implement
def get_profiles(user_ids: Collection[int]) -> dict[int, sharing.LocalProfile]:
    undiscoverable_ids = find_undiscoverable(user_ids)
    rows = [row for row in selectors.get_accounts(user_ids) if not row.is_remote]
    moves = Move.objects.in_bulk([row.id for row in rows if row.moved_to_id])
    return {
        row.id: sharing.LocalProfile(
            user=selectors.as_public_user(row),
            sharing_start_id=row.sharing_start_id,
            is_suspended=not row.is_active,
            is_discoverable=row.id not in undiscoverable_ids and not row.limited,
            alias_uris=tuple(alias["uri"] for alias in row.aliases or []),
            moved_to_uri=moves[row.id].target_uri if row.id in moves else "",
        )
        for row in rows
    }


@remote_people.save_user.implement
def save_user(profile: RemoteProfile, *, user_id: int, handle: str) -> None:
    if not is_handle(handle):
        raise Malformed.of_field("handle", "must be name@host")
    if not profile.url.startswith("https://"):
        raise Malformed.of_field("url", "must be an https URL")
    check_size("display_name", profile.display_name, MAX_DISPLAY_NAME_LENGTH)
    check_size("bio", profile.bio, MAX_REMOTE_BIO_LENGTH)
    check_size("fields", profile.fields, MAX_PROFILE_FIELDS)
    emojis.check(profile.emojis)
    check_no_nul("url and bio", (profile.url, profile.bio))
    check_profile(display_name=profile.display_name, bio=profile.bio, fields=profile.fields)
    services.save_user(profile, user_id=user_id, handle=handle)


@remote_people.set_relation.implement
def set_relation(
    kind: RelationKind, *, user_id: int, target_id: int, is_undone: bool = False
) -> None:
    check_option("kind", kind, get_args(RelationKind))
    services.set_relation(kind, user_id=user_id, target_id=target_id, is_undone=is_undone)
