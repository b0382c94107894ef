"""Writes the bodies of deliveries from the present state, just before they are sent."""

import logging
from collections import defaultdict
from collections.abc import Collection, Mapping

from common.errors import OUTAGES, Unavailable
from common.fediverse.ids import tweet_uri
from federation.models import Delivery, Kind
from federation.protocol import activities, local_actors
from federation.protocol.notes import SharedEntry
from federation.selectors import entries
from federation.services import keys
from federation.services.delivery import moves, quotes, readers, votes
from grpc_services.clients import moderation, remote_tweets, sharing
from grpc_services.clients.sharing import LocalProfile
from grpc_services.clients.tweets import Tweet
from hydration.shapes import Json

log = logging.getLogger(__name__)

_ENTRY_KINDS = (Kind.CREATE, Kind.UPDATE, Kind.ANNOUNCE, Kind.QUOTE_REQUEST)
# These are skipped once their sender stops sharing.
_CONSENT_KINDS = (Kind.LIKE, Kind.FOLLOW, Kind.VOTE, Kind.MOVE)


def get_entries(deliveries: Collection[Delivery]) -> dict[int, SharedEntry]:
    """Returns the tweets and reposts that these deliveries carry, by delivery id."""
    rows = [row for row in deliveries if row.kind in _ENTRY_KINDS]
    by_id = entries.get_entries({row.subject_id for row in rows})
    return {row.id: by_id[row.subject_id] for row in rows if row.subject_id in by_id}


def compose(
    deliveries: Collection[Delivery], shared_entries: Mapping[int, SharedEntry]
) -> dict[int, bytes]:
    """Returns the bodies by delivery id, without the deliveries that must no longer be sent."""
    profiles = sharing.get_profiles(
        {row.sender_id for row in deliveries if row.kind in (Kind.UPDATE_ACTOR, *_CONSENT_KINDS)}
    )
    remote_uris = remote_tweets.get_uris({row.object_id for row in deliveries if row.object_id})
    requested = quotes.get_requested(deliveries)
    by_activity = defaultdict(list)
    for row in deliveries:
        by_activity[row.kind, row.subject_id, row.version].append(row)

    bodies: dict[int, bytes] = {}
    for (kind, subject_id, _), rows in by_activity.items():
        entry = shared_entries.get(rows[0].id)
        if entry and entry.is_restricted:
            rows = readers.drop_unread(entry, rows)
            entry = entries.drop_lost_recipients(entry)
        try:
            if rows and (
                activity := _serialize(
                    rows[0], entry, profiles.get(rows[0].sender_id), remote_uris, requested
                )
            ):
                bodies |= dict.fromkeys((row.id for row in rows), activities.dump(activity))
        except (Unavailable, *OUTAGES):
            raise
        except Exception:  # one activity must not stop all lanes
            log.exception("the activity %s %s could not be written", kind, subject_id)
    return bodies


def _serialize(
    row: Delivery,
    entry: SharedEntry | None,
    profile: LocalProfile | None,
    remote_uris: Mapping[int, str],
    requested: Mapping[int, Tweet],
) -> Json | None:
    if row.kind in quotes.KINDS:
        return quotes.serialize(row, entry, requested)
    if row.kind == Kind.UPDATE:
        return activities.serialize_edit(entry, row.version) if entry else None
    if row.kind in _ENTRY_KINDS:
        return activities.serialize_entry(entry) if entry else None
    if row.kind in _CONSENT_KINDS and not (profile and profile.is_sharing):
        return None
    if row.kind == Kind.VOTE:
        return votes.serialize(row)
    if row.kind == Kind.MOVE:
        return moves.serialize_move(row, profile)
    if row.kind == Kind.FLAG:
        return _serialize_flag(row)
    if row.kind != Kind.UPDATE_ACTOR:
        object_uri = remote_uris.get(row.object_id) or tweet_uri(row.object_id)
        return activities.serialize_from_ids(row, object_uri)
    if profile is None:
        return None
    actor = local_actors.serialize_user(profile, keys.get_public_pem(row.sender_id))
    return activities.serialize_profile_update(row.sender_id, actor, row.version)


def _serialize_flag(row: Delivery) -> Json | None:
    report = moderation.get_forwarded_reports([row.subject_id]).get(row.subject_id)
    if report is None:
        return None
    post_uris = remote_tweets.get_uris(report.tweet_ids).values()
    return activities.serialize_flag(row, sorted(post_uris), report.comment)
