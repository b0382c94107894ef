"""Lists of statuses."""

import orjson
from django.conf import settings

from common.errors import NotFound
from federation import operations as federation
from feed import operations as feed
from grpc_services.domain.constants import MENTIONED
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.statuses import Status
from mastodon_api.groups import find_group
from mastodon_api.names import require_account_id
from mastodon_api.paging import read_statuses
from mastodon_api.presentation import serialize_tweets
from tweets import operations as tweets


@endpoint("GET /api/v1/timelines/home", scope="read:statuses")
def home(call: Call) -> list[Status]:
    return read_statuses(call, feed.read_for_app)


@endpoint("GET /api/v1/timelines/list/<id:id>", scope="read:lists")
def list_timeline(call: Call, id: str) -> list[Status]:
    try:
        return read_statuses(call, feed.read_for_app, list_id=id)
    except NotFound:
        if not find_group(id):
            raise
    return read_statuses(call, feed.read_for_app, group_id=id)


@endpoint("GET /api/v1/timelines/public", scope="read:statuses")
def public(call: Call) -> list[Status]:
    if call.params.flag("remote"):
        return []
    return read_statuses(call, tweets.list_public, only=_read_media_filter(call), threads=True)


@endpoint("GET /api/v1/timelines/tag/<str:name>", scope="read:statuses")
def hashtag_timeline(call: Call, name: str) -> list[Status]:
    origin = _read_origin(call)
    if origin == "remote" and not settings.FEDERATES:
        return []
    tag_filters = {
        f"{mode}_of": ",".join(call.params.texts(mode)) or None for mode in ("any", "all", "none")
    }
    try:
        return read_statuses(
            call,
            tweets.list_of_hashtag,
            tag=name,
            origin=origin,
            only=_read_media_filter(call),
            **tag_filters,
        )
    except NotFound:  # no tweet can have this hashtag
        return []


@endpoint("GET /api/v1/accounts/<id:id>/statuses", scope="read:statuses")
def account_timeline(call: Call, id: str) -> list[Status]:
    params, name = call.params, require_account_id(id)
    if params.flag("pinned"):
        pinned = tweets.list_of_user(name, limit=1)["pinned"]
        if params.flag("exclude_direct"):
            pinned = [tweet for tweet in pinned if tweet["visibility"] != MENTIONED]
        return [] if params.text("max_id") else serialize_tweets(call, pinned)
    exclusions = {
        "replies": params.flag("exclude_replies"),
        "reposts": params.flag("exclude_reblogs"),
        "messages": params.flag("exclude_direct"),
    }
    statuses = read_statuses(
        call,
        tweets.list_of_user,
        name=name,
        only=_read_media_filter(call),
        without=",".join(filter(exclusions.get, exclusions)) or None,
        all_of=params.text("tagged"),
    )
    if settings.FEDERATES and call.viewer_id and _may_be_remote_profile(call, statuses):
        federation.request_fill(name, is_post=False)
    return statuses


def _may_be_remote_profile(call: Call, statuses: list[Status]) -> bool:
    """Tells by the first page, which saves a call. An empty page may be anybody's."""
    if any(map(call.params.text, ("max_id", "min_id", "since_id"))):
        return False
    first_statuses = orjson.loads(orjson.dumps(statuses[:1]))  # they are already JSON
    return all("@" in status["account"]["acct"] for status in first_statuses)


@endpoint("GET /api/v1/statuses/<status:id>/quotes", scope="read:statuses")
def quotes(call: Call, id: str) -> list[Status]:
    return read_statuses(call, tweets.list_quotes, tweet_id=id)


@endpoint("GET /api/v1/bookmarks", scope="read:bookmarks")
def bookmarks(call: Call) -> list[Status]:
    return read_statuses(call, tweets.list_bookmarks)


@endpoint("GET /api/v1/favourites", scope="read:favourites")
def favourites(call: Call) -> list[Status]:
    return read_statuses(call, tweets.list_liked)


def _read_origin(call: Call) -> str | None:
    if call.params.flag("remote"):
        return "remote"
    return "local" if settings.FEDERATES and call.params.flag("local") else None


def _read_media_filter(call: Call) -> str | None:
    return "media" if call.params.flag("only_media") else None
