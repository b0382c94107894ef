"""Followed, featured and trending hashtags."""

from collections import Counter
from collections.abc import Callable, Collection
from contextlib import suppress
from functools import partial
from typing import NotRequired, TypedDict

from accounts import operations as accounts
from common.errors import Unavailable, no_such
from common.http.pagination import MAX_LIMIT
from common.text.folding import fold
from common.text.html import tag_url
from common.text.tags import require_hashtag
from common.tokens.scopes import covers
from grpc_services.domain.constants import MAX_FEATURED_TAGS
from hydration.shapes import Json
from mastodon_api.endpoints import ANY_SCOPE, Call, endpoint
from mastodon_api.names import require_account_id
from mastodon_api.paging import PageSizes, read_limit
from tweets import operations as tweets


class TagHistory(TypedDict):
    day: str
    accounts: str
    uses: str


class Tag(TypedDict):
    id: str
    name: str
    url: str
    history: list[TagHistory]
    following: NotRequired[bool]
    featuring: NotRequired[bool]


class FeaturedTag(TypedDict):
    id: str
    name: str
    url: str
    statuses_count: str
    last_status_at: str | None  # a date


@endpoint("GET /api/v1/tags/<str:name>", scope=ANY_SCOPE)
def get(call: Call, name: str) -> Tag:
    require_hashtag(name)
    return _serialize_within_scope(call, [name])[0]


def change(write: Callable[[str], Json], call: Call, name: str) -> Tag:
    write(name)
    require_hashtag(name)
    return serialize_tags(call, [name])[0]


for _name, _write, _scope in (
    ("follow", accounts.follow_tag, "write:follows"),
    ("unfollow", accounts.unfollow_tag, "write:follows"),
    ("feature", accounts.feature_tag, "write:accounts"),
    ("unfeature", accounts.unfeature_tag, "write:accounts"),
):
    endpoint(f"POST /api/v1/tags/<str:name>/{_name}", scope=_scope)(partial(change, _write))


@endpoint("GET /api/v1/followed_tags", scope="read:follows")
def list_followed(call: Call) -> list[Tag]:
    """Lists all followed hashtags on one page, because a user follows at most 100."""
    return serialize_tags(call, [tag["name"] for tag in accounts.list_tags()["tags"]])


@endpoint("GET /api/v1/trends", scope=ANY_SCOPE)
@endpoint("GET /api/v1/trends/tags", scope=ANY_SCOPE)
def list_trends(call: Call) -> list[Tag]:
    trends = tweets.list_trends()["trends"][call.params.number("offset") or 0 :]
    trends = trends[: read_limit(call, PageSizes(10, 20))]
    return _serialize_within_scope(call, [trend["name"] for trend in trends])


@endpoint("GET /api/v1/featured_tags", scope="read:accounts")
def list_own_featured(call: Call) -> list[FeaturedTag]:
    return list_featured(call, call.require_user())


@endpoint("GET /api/v1/accounts/<id:id>/featured_tags", scope="read:accounts")
def list_featured(call: Call, id: str) -> list[FeaturedTag]:
    tags = accounts.list_featured_tags(require_account_id(id))["tags"]
    uses = tweets.count_tag_uses(id, ",".join(tag["tag"] for tag in tags)) if tags else {}
    return [
        {
            "id": tag["id"],
            "name": tag["name"],
            "url": tag_url(tag["name"], call.site),
            "statuses_count": str(usage["num_tweets"] if (usage := uses.get(tag["tag"])) else 0),
            "last_status_at": usage["used_at"][:10] if usage else None,
        }
        for tag in tags
    ]


@endpoint("GET /api/v1/featured_tags/suggestions", scope="read:accounts")
def suggest_featured(call: Call) -> list[Tag]:
    """Returns the unfeatured hashtags of the user's newest public tweets, most used first."""
    recent_tweets = tweets.list_public_of_user(call.require_user(), limit=MAX_LIMIT)["tweets"]
    names = [hashtag["tag"] for tweet in recent_tweets for hashtag in tweet["entities"]["hashtags"]]
    spellings, uses = {fold(name): name for name in names}, Counter(map(fold, names))
    tags = _serialize_without_history(call, [spellings[tag] for tag, _ in uses.most_common()])
    return _add_histories([tag for tag in tags if not tag["featuring"]][:MAX_FEATURED_TAGS])


@endpoint("POST /api/v1/featured_tags", scope="write:accounts")
def feature(call: Call) -> FeaturedTag:
    accounts.feature_tag(name := call.params.required("name").strip().removeprefix("#"))
    return _find(list_own_featured(call), lambda tag: fold(tag["name"]) == fold(name))


@endpoint("DELETE /api/v1/featured_tags/<id:id>", scope="write:accounts")
def unfeature(call: Call, id: str) -> None:
    tags = accounts.list_featured_tags(call.require_user())["tags"]
    accounts.unfeature_tag(_find(tags, lambda tag: tag["id"] == id)["name"])


def serialize_tags(call: Call, names: Collection[str]) -> list[Tag]:
    """Serializes up to 100 hashtags."""
    return _add_histories(_serialize_without_history(call, names))


def _add_histories(tags: list[Tag]) -> list[Tag]:
    """Fills in `history`. It stays empty during an outage, so that following a hashtag works."""
    if not tags:
        return tags
    with suppress(Unavailable):
        histories = tweets.get_tag_histories([tag["id"] for tag in tags])["histories"]
        for tag in tags:
            tag["history"] = list(map(_serialize_day, histories[tag["id"]]))
    return tags


def _serialize_day(day: Json) -> TagHistory:
    return {
        "day": str(day["start"]),
        "accounts": str(day["num_authors"]),
        "uses": str(day["num_tweets"]),
    }


def _serialize_without_history(call: Call, names: Collection[str]) -> list[Tag]:
    tags = [
        Tag(id=fold(name), name=name, url=tag_url(name, call.site), history=[]) for name in names
    ]
    if tags and call.viewer_id:
        followed = {tag["tag"] for tag in accounts.list_tags()["tags"]}
        featured = {tag["tag"] for tag in accounts.list_featured_tags(call.viewer_id)["tags"]}
        for tag in tags:
            tag["following"], tag["featuring"] = tag["id"] in followed, tag["id"] in featured
    return tags


def _serialize_within_scope(call: Call, names: Collection[str]) -> list[Tag]:
    """Serializes the hashtags. Omits `following` unless the app has the scope `read:follows`."""
    tags = serialize_tags(call, names)
    if call.session and not covers(call.session.scopes, "read:follows"):
        for tag in tags:
            tag.pop("following", None)
    return tags


def _find[T](tags: list[T], is_wanted: Callable[[T], bool]) -> T:
    if (tag := next(filter(is_wanted, tags), None)) is None:
        raise no_such("featured hashtag")
    return tag
