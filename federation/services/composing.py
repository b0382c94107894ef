"""Writes the bodies of deliveries from the present state, just before they are sent."""

import logging
from collections import defaultdict
from collections.abc import Collection

from common.errors import OUTAGES
from federation.models import Delivery, Kind
from federation.protocol import activities, local_actors
from federation.protocol.notes import SharedEntry
from federation.selectors import entries
from federation.services import keys
from grpc_services.clients import sharing
from grpc_services.clients.sharing import LocalProfile
from hydration.shapes import Json

log = logging.getLogger(__name__)

_ENTRY_KINDS = (Kind.CREATE, Kind.UPDATE, Kind.ANNOUNCE)


def compose(deliveries: Collection[Delivery]) -> dict[int, bytes]:
    """Returns the bodies by delivery id, without the deliveries that must no longer be sent."""
    shared_entries = entries.get_entries(
        {row.subject_id for row in deliveries if row.kind in _ENTRY_KINDS}
    )
    profiles = sharing.get_profiles(
        {row.sender_id for row in deliveries if row.kind == Kind.UPDATE_ACTOR}
    )
    by_activity = defaultdict(list)
    for row in deliveries:
        by_activity[row.kind, row.subject_id, row.version].append(row)

    bodies: dict[int, bytes] = {}
    for (kind, subject_id, _), rows in by_activity.items():
        entry = shared_entries.get(subject_id) if kind in _ENTRY_KINDS else None
        if entry and entry.is_restricted:
            inboxes = entries.find_inboxes_with_readers(entry, {row.inbox for row in rows})
            rows = [row for row in rows if row.inbox in inboxes]
        try:
            if rows and (activity := _serialize(rows[0], entry, profiles.get(subject_id))):
                bodies |= dict.fromkeys((row.id for row in rows), activities.dump(activity))
        except OUTAGES:
            raise
        except Exception:  # one activity must not stop all lanes
            log.exception("the activity %s %s could not be written", kind, subject_id)
    return bodies


def _serialize(
    row: Delivery, entry: SharedEntry | None, profile: LocalProfile | None
) -> Json | None:
    if row.kind == Kind.UPDATE:
        return activities.serialize_edit(entry, row.version) if entry else None
    if row.kind in _ENTRY_KINDS:
        return activities.serialize_entry(entry) if entry else None
    if row.kind != Kind.UPDATE_ACTOR:
        return activities.serialize_from_ids(row)
    if profile is None:
        return None
    actor = local_actors.serialize_user(profile, keys.get_public_pem(row.sender_id))
    return activities.serialize_profile_update(row.sender_id, actor, row.version)
