"""Writes the activities that the site sends."""

from collections.abc import Iterable

import orjson

from common.fediverse.ids import tweet_uri, user_uri
from common.ids import created_at
from common.times import format_time
from federation.models import SITE_ID, Delivery, Kind
from federation.protocol import notes, quotes, uris
from federation.protocol.notes import SharedEntry
from hydration.shapes import Json

_CONTEXT = [
    "https://www.w3.org/ns/activitystreams",
    "https://w3id.org/security/v1",
    {
        "toot": "http://joinmastodon.org/ns#",
        "schema": "http://schema.org#",
        **{name: f"as:{name}" for name in ("Hashtag", "manuallyApprovesFollowers", "sensitive")},
        **{name: f"toot:{name}" for name in ("blurhash", "discoverable", "indexable", "suspended")},
        **{name: f"schema:{name}" for name in ("PropertyValue", "value")},
        **{name: {"@id": f"as:{name}", "@type": "@id"} for name in ("alsoKnownAs", "movedTo")},
        "votersCount": "toot:votersCount",
        "featured": {"@id": "toot:featured", "@type": "@id"},
        "focalPoint": {"@id": "toot:focalPoint", "@container": "@list"},
        **quotes.TERMS,
    },
]


def dump(document: Json) -> bytes:
    return orjson.dumps({"@context": _CONTEXT, **document})


def serialize_entry(entry: SharedEntry) -> Json:
    """Returns a tweet's `Create`, or a repost's `Announce`."""
    tweet = entry.tweet
    if tweet.reposted_by_id:
        audience = notes.serialize_audience(entry, [tweet.user_id])
        return _announce(entry.sender_id, tweet.entry_id, entry.uri_of_tweet(tweet.id)) | audience
    note = notes.serialize_note(entry)
    activity = _activity("Create", f"{note['id']}/activity", entry.sender_id, note)
    return activity | {name: note[name] for name in ("published", "to", "cc")}


def serialize_edit(entry: SharedEntry, version: int) -> Json:
    uri = f"{tweet_uri(entry.tweet.id)}#updates/{version}"
    published = format_time(entry.updated_at or entry.tweet.created_at)
    return serialize_entry(entry) | {"type": "Update", "id": uri, "published": published}


def serialize_profile_update(user_id: int, actor: Json, version: int) -> Json:
    return _activity("Update", f"{actor['id']}#updates/{version}", user_id, actor, uris.EVERYONE)


def serialize_flag(delivery: Delivery, post_uris: Iterable[str], comment: str) -> Json:
    """Returns a report by the site's actor, which does not name the reporter."""
    site = uris.of_actor(SITE_ID)
    flag = {"id": f"{site}#flags/{delivery.subject_id}", "type": "Flag", "actor": site}
    return flag | {"object": [delivery.actor_uri, *post_uris], "content": comment}


def serialize_from_ids(delivery: Delivery, object_uri: str) -> Json:
    """Returns an activity that has no text of a user. `object_uri` stands for its `object_id`."""
    sender_id, subject_id = delivery.sender_id, delivery.subject_id
    sender, person = user_uri(sender_id), delivery.actor_uri
    match delivery.kind:
        case Kind.DELETE:
            tombstone = {"id": tweet_uri(subject_id), "type": "Tombstone"}
            uri = f"{tombstone['id']}#delete"
            return _activity("Delete", uri, sender_id, tombstone, uris.EVERYONE)
        case Kind.DELETE_ACTOR:
            return _activity("Delete", f"{sender}#delete", sender_id, sender, uris.EVERYONE)
        case Kind.UNDO_ANNOUNCE:
            return _undo(_announce(sender_id, subject_id, object_uri), sender_id)
        case Kind.LIKE | Kind.UNDO_LIKE:
            like = _activity("Like", f"{sender}#likes/{subject_id}", sender_id, object_uri, person)
            return like if delivery.kind == Kind.LIKE else _undo(like, sender_id)
        case Kind.FOLLOW | Kind.UNDO_FOLLOW:
            uri = uris.of_follow(sender_id, subject_id)
            follow = _activity("Follow", uri, sender_id, person, person)
            return follow if delivery.kind == Kind.FOLLOW else _undo(follow, sender_id)
        case Kind.BLOCK | Kind.UNDO_BLOCK:
            block = _activity("Block", f"{sender}#blocks/{subject_id}", sender_id, person, person)
            return block if delivery.kind == Kind.BLOCK else _undo(block, sender_id)
        case Kind.ACCEPT | Kind.REJECT:
            follow = {
                "id": delivery.follow_uri,
                "type": "Follow",
                "actor": person,
                "object": sender,
            }
            uri = f"{sender}#{delivery.kind}s/{subject_id}"
            return _activity(delivery.kind.title(), uri, sender_id, follow, person)
    raise ValueError(f"{delivery.kind} needs more than ids")


def _announce(user_id: int, entry_id: int, object_uri: str) -> Json:
    uri, followers = f"{tweet_uri(entry_id)}/activity", uris.of_followers(user_id)
    activity = _activity("Announce", uri, user_id, object_uri, followers)
    return activity | {"published": format_time(created_at(entry_id))}


def _undo(activity: Json, user_id: int) -> Json:
    return _activity("Undo", f"{activity['id']}/undo", user_id, activity, *activity["to"])


def _activity(type: str, uri: str, user_id: int, object: Json | str, *to: str) -> Json:
    return {"id": uri, "type": type, "actor": user_uri(user_id), "to": to, "object": object}
