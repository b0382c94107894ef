"""Imports follows, blocks and mutes, by the same rules as a person's own requests."""

from collections.abc import Sequence

from accounts import selectors
from accounts.services.follows import follow
from accounts.services.relations import block, mute
from common.errors import Forbidden, Invalid, NotFound, Unauthenticated, no_such
from grpc_services.clients.imports import OldRelation

KINDS = ("follows", "blocks", "mutes")


def import_relations(relations: Sequence[OldRelation], *, user_id: int) -> list[str]:
    """Returns for each the reason of its refusal, or an empty text."""
    named = selectors.get_users_named([one.username for one in relations])
    ids = {user.username.lower(): user.id for user in named}
    return [_add(one, user_id, ids.get(one.username.lower())) for one in relations]


def _add(relation: OldRelation, user_id: int, target_id: int | None) -> str:
    if target_id is None:
        return no_such("user").message
    if target_id == user_id:
        return "this is your own account"
    try:
        if relation.kind == "follows":
            follow(follower_id=user_id, following_id=target_id)
        elif relation.kind == "blocks":
            block(user_id=user_id, target_id=target_id)
        # A list has no times, so muting again would make a timed mute endless.
        elif not selectors.get_relations(user_id, [target_id])[target_id].muting:
            mute(user_id=user_id, target_id=target_id, notifications=relation.hides_notifications)
    except (Forbidden, Invalid, NotFound) as error:
        return error.message.replace("following_id:", "this")
    except Unauthenticated:
        raise no_such("user") from None
    return ""
