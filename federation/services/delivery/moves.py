"""Tells other servers that a local user has moved."""

from federation import permissions
from federation.models import Delivery, Kind
from federation.protocol import uris
from federation.services.delivery import publishing, queueing
from federation.services.delivery.queueing import Broadcast
from grpc_services.clients.sharing import LocalProfile
from hydration.shapes import Json


def publish_move(*, user_id: int, move_id: int) -> None:
    """Sends the profile first, because some servers obey a `Move` only if `movedTo` agrees."""
    publishing.publish_profile(user_id)
    queueing.queue_broadcast(Broadcast(Kind.MOVE, user_id, move_id, is_for_holders=True))


def serialize_move(delivery: Delivery, profile: LocalProfile | None) -> Json | None:
    """Returns None if the user has taken the move back, is suspended, or no longer shares."""
    if not (profile and profile.moved_to_uri and permissions.share_profile.allows(profile)):
        return None
    actor_uri = uris.of_actor(delivery.sender_id)
    return {
        "id": f"{actor_uri}#moves/{delivery.subject_id}",
        "type": "Move",
        "actor": actor_uri,
        "to": [uris.of_followers(delivery.sender_id)],
        "object": actor_uri,
        "target": profile.moved_to_uri,
    }
