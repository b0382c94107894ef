"""Adjusts format 4's recorded Mastodon API responses for deliberate compatibility fixes."""

import json
import re
from typing import Any

from tests.formats.apps_4 import STATUS_ID_OFFSET
from tests.formats.people import Site
from tests.formats.reading import Read

_STATUS_ID_FIELDS = ("in_reply_to_id", "quoted_status_id", "status_id")
# In format 4, a boost repeated these fields of the boosted status.
_BOOST_FIELDS = (
    *("uri", "url", "content", "spoiler_text", "sensitive", "language", "card"),
    *("replies_count", "reblogs_count", "favourites_count", "quotes_count"),
    *("media_attachments", "mentions", "tags"),
)
_MARKS = ("favourited", "reblogged", "bookmarked", "muted", "pinned")


def correct_statuses(old: Read, format: int) -> Read:
    if format > 4 or not old.path.startswith("/api/"):
        return old
    return old._replace(body=json.loads(json.dumps(old.body), object_hook=_correct))


def correct_notifications(site: Site, old: Read) -> Read:
    """Replaces the notification ids in a recorded response by their current ids.

    Format 4's ids were so large that JavaScript rounded them. Each old id must still resolve.
    """

    def convert(id: object) -> str:
        new = site.do(old.name, "GET", f"/api/v1/notifications/{id}")["id"]
        assert int(new) >> 12 == int(str(id)) >> 22  # both ids encode the same millisecond
        return new

    def correct(entity: Any) -> Any:
        if entity.get("group_key", "").startswith("ungrouped-"):
            entity["group_key"] = f"ungrouped-{convert(entity['group_key'].partition('-')[2])}"
        if "most_recent_notification_id" in entity:
            id = convert(entity["most_recent_notification_id"])
            entity |= {"most_recent_notification_id": int(id), "page_min_id": id, "page_max_id": id}
        elif "group_key" in entity:
            entity["id"] = convert(entity["id"])
        elif "last_read_id" in entity.get("notifications", ()):
            entity["notifications"]["last_read_id"] = convert(
                entity["notifications"]["last_read_id"]
            )
        return entity

    if not old.path.startswith(
        ("/api/v1/notifications", "/api/v2/notifications", "/api/v1/markers")
    ):
        return old
    return old._replace(body=json.loads(json.dumps(old.body), object_hook=correct))


def _correct(entity: dict[str, Any]) -> Any:
    """Corrects each object, innermost first. A field that it removes is not compared."""
    for name in filter(entity.get, _STATUS_ID_FIELDS):
        entity[name] = _add_offset(entity[name])
    if "quote_approval" in entity or "voters_count" in entity:  # a status or a poll
        entity["id"] = _add_offset(entity["id"])
    if "quote_approval" in entity:
        entity["uri"] = entity["url"] = re.sub(r"/0+(\d+)$", r"/\1", entity["url"])
    if "quote_approval" in entity and entity["reblog"]:
        entity = {name: value for name, value in entity.items() if name not in _BOOST_FIELDS}
    if quoted := entity.get("quoted_status"):  # in format 4, its marks were always false
        entity["quoted_status"] = {name: quoted[name] for name in quoted.keys() - _MARKS}
    if "last_read_id" in entity.get("home", ()):
        entity["home"]["last_read_id"] = _add_offset(entity["home"]["last_read_id"])
    if key := re.fullmatch(r"(favourite|reblog|follow)-(\d+)", entity.get("group_key", "")):
        entity["group_key"] = f"{key[1]}-{_add_offset(key[2])}"
    return entity


def _add_offset(id: str) -> str:
    return str(int(id) + STATUS_ID_OFFSET)
