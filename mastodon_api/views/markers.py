"""Markers: the positions up to which a user has read the home feed and the notifications."""

from typing import TypedDict

from accounts import operations as accounts
from common.ids import created_at
from common.times import format_time
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.ids import status_id, tweet_id_of
from notifications import operations as notifications


class Marker(TypedDict):
    last_read_id: str
    version: int
    updated_at: str


class Markers(TypedDict, total=False):
    home: Marker
    notifications: Marker


@endpoint("GET /api/v1/markers", scope="read:statuses")
def get(call: Call) -> Markers:
    call.require_user()
    return _read_markers(call.params.texts("timeline"))


@endpoint("POST /api/v1/markers", scope="write:statuses")
def save(call: Call) -> Markers:
    """Saves the markers.

    The marker for notifications also marks them as read, so that apps and the website agree.
    """
    call.require_user()
    ids = {
        name: call.params.nested(name).number("last_read_id") for name in ("home", "notifications")
    }
    if ids["home"]:
        accounts.save_position(str(tweet_id_of(ids["home"]) or 1))
    if ids["notifications"]:
        notifications.save_read_position(str(ids["notifications"]))
    return _read_markers([name for name, id in ids.items() if id is not None])


def _read_markers(timelines: list[str]) -> Markers:
    markers: Markers = {}
    if "home" in timelines and (position := accounts.get_position()["position"]):
        id = status_id(position["entry_id"])
        markers["home"] = Marker(
            last_read_id=id, version=position["version"], updated_at=position["saved_at"]
        )
    if "notifications" in timelines and (read := notifications.get_read_position())["read_up_to"]:
        updated_at = format_time(created_at(int(read["read_up_to"])))
        markers["notifications"] = Marker(
            last_read_id=read["app_id"], version=0, updated_at=updated_at
        )
    return markers
