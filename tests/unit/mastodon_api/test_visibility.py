"""Each route with a status shows what the named row of our own API's `visibility_table` shows."""

from collections.abc import Callable, Sequence
from functools import cache
from typing import Any, get_args, get_type_hints, is_typeddict

import pytest

from mastodon_api.entities.statuses import Poll, Status
from mastodon_api.ids import status_id
from tests.support.fixture_types import SignIn
from tests.support.rollback import rolled_back
from tests.support.visitors.third_party import AppClient, app_of
from tests.unit.access import test_visibility_table as ours
from tests.unit.access.test_visibility_table import clean_index  # noqa: F401 fixture
from tests.unit.mastodon_api.scenario import ENDPOINTS
from tweets.models import Tweet, TweetMedia

ONE = "GET /tweet/<tweet_id>"
REQUESTS = "GET /users/me/notifications/requests"
OF_USER = "GET /users/<name>/tweets"
# A route, the request, and our row. Before the request, our row's preparation runs.
SHOWN = [
    ("statuses/<id>", "statuses/{made}", f"{ONE}: by the id of a repost"),
    ("statuses/<id>", "statuses/{made}", f"{ONE}: quoted"),
    ("statuses/<id>/context", "statuses/{made}/context", f"{ONE}: ancestors"),
    ("statuses/<id>/context", "statuses/{topic}/context", f"{ONE}: below"),
    ("statuses/<id>/quotes", "statuses/{topic}/quotes?limit=40", f"{ONE}/quotes: of another tweet"),
    ("statuses", "statuses?id[]={tweet}", "GET /tweets"),
    ("accounts/<id>/statuses", "accounts/{author}/statuses", OF_USER),
    ("accounts/<id>/statuses", "accounts/{author}/statuses?only_media=1", f"{OF_USER}: media"),
    ("accounts/<id>/statuses", "accounts/{author}/statuses?pinned=1", f"{OF_USER}: pinned"),
    ("accounts/<id>/statuses", "accounts/{friend}/statuses?limit=40", f"{OF_USER}: reposts"),
    ("timelines/home", "timelines/home?limit=40", "GET /feed: by cursor"),
    ("timelines/home", "timelines/home?limit=40&min_id=0", "GET /feed: reposts"),
    ("timelines/list/<id>", "timelines/list/{made}?limit=40", "GET /lists/<list_id>/feed"),
    ("timelines/public", "timelines/public?limit=40", "GET /public"),
    ("timelines/tag/<name>", "timelines/tag/snow?limit=40", "GET /tags/<tag>/tweets"),
    ("trends/statuses", "trends/statuses?limit=40", "GET /trends/tweets"),
    ("bookmarks", "bookmarks?limit=40", "GET /users/me/bookmarks"),
    ("favourites", "favourites?limit=40", "GET /users/me/likes"),
    ("conversations", "conversations", "GET /users/me/conversations"),
    ("notifications", "notifications?limit=80", "GET /users/me/notifications"),
    ("notifications/<id>", "notifications/{tweet}", "GET /users/me/notifications"),
    ("v2/notifications", "/api/v2/notifications?limit=80", "GET /users/me/notifications"),
    (
        "v2/notifications/<key>",
        "/api/v2/notifications/ungrouped-{tweet}",
        "GET /users/me/notifications",
    ),
    ("notifications/requests", "notifications/requests?limit=80", REQUESTS),
    ("notifications/requests/<id>", "notifications/requests/{made}", REQUESTS),
    ("v2/search", "/api/v2/search?q=hello&limit=40", "GET /search"),
]
# Routes that take a status's id, and our row.
TAKEN = {
    "GET statuses/<id>": ONE,
    "GET statuses/<id>/history": f"{ONE}/history",
    "GET statuses/<id>/favourited_by": f"{ONE}/likes",
    "GET statuses/<id>/reblogged_by": f"{ONE}/reposts",
    "GET polls/<id>": ONE,
    "POST polls/<id>/votes": "POST /tweet/<tweet_id>/vote",
    "POST statuses/<id>/favourite": "POST /tweet/<tweet_id>/like",
    "POST statuses/<id>/bookmark": "POST /tweet/<tweet_id>/bookmark",
    "POST statuses/<id>/mute": "POST /tweet/<tweet_id>/mute",
    "POST statuses/<id>/pin": "POST /tweet/<tweet_id>/pin",
    "POST statuses/<id>/reblog": "POST /tweet/<tweet_id>/repost",
    "POST statuses/<id>/unfavourite": "DELETE /tweet/<tweet_id>/like",
    "POST statuses/<id>/unbookmark": "DELETE /tweet/<tweet_id>/bookmark",
    "POST statuses/<id>/unmute": "DELETE /tweet/<tweet_id>/mute",
    "POST statuses/<id>/unpin": "DELETE /tweet/<tweet_id>/pin",
    "POST statuses/<id>/unreblog": "DELETE /tweet/<tweet_id>/repost",
    "POST statuses": "POST /tweet: quote_of",
    "PUT statuses/<id>/interaction_policy": "PATCH /tweet/<tweet_id>/policy",
    "POST statuses/<id>/quotes/<quote_id>/revoke": "DELETE /tweet/<tweet_id>/quotes/<quote_id>",
}
# These read the status as `GET statuses/<id>` does, and then need a user or its author.
AFTER_READING = {
    "GET statuses/<id>/source": "{letter}",
    "PUT statuses/<id>": "!",
    "DELETE statuses/<id>": "!",
}
# They show a chat that the viewer has, by the operation of `conversations`.
OF_OWN_CHATS = {"POST conversations/<id>/read", "POST conversations/<id>/unread"}

Ask = Callable[[AppClient, Sequence[Tweet]], list[str]]


def sign(response: Any, tweet: Tweet, *, is_shown: bool = True) -> str:
    if response.status_code == 200:
        return tweet.visibility[0] if is_shown else "-"
    return ours.REFUSED[response.status_code]


def look(scenario: ours.Scenario, path: str, row: str) -> Ask:
    def ask(app: AppClient, tweets: Sequence[Tweet]) -> list[str]:
        made, read = ours.SHOWN[row][0](scenario, tweets), cache(app.ask)
        others = {"topic": scenario.topic.id, "friend": scenario.friend.id}
        signs = []
        for tweet in tweets:
            named = {"tweet": tweet.id, "author": tweet.user_id, "made": made.get(tweet.id)}
            response = read("GET", path.format(**named, **others))
            is_shown = status_id(str(tweet.id)) in ours.ids(response.json())
            signs.append(sign(response, tweet, is_shown=is_shown))
        return signs

    return ask


def act(scenario: ours.Scenario, route: str, row: str = "") -> Ask:
    def ask(app: AppClient, tweets: Sequence[Tweet]) -> list[str]:
        method, path = route.replace("<quote_id>", "1").split()
        ours.TAKING_BACK.get(row, ours.nothing)(scenario, tweets)
        signs = []
        for tweet in tweets:
            params = {"status": "hi", "choices": [0]}
            if path == "statuses":
                params["quoted_status_id"] = str(tweet.id)
            if method == "PUT":
                params["poll"] = {"options": ["a", "b"]}
                params["media_ids"] = [
                    str(one.pk) for one in TweetMedia.objects.filter(tweet_id=tweet.id)
                ]
            response = app.ask(method, path.replace("<id>", str(tweet.id)), **params)
            signs.append(sign(response, tweet))
        return signs

    return ask


def find_cells(scenario: ours.Scenario, app: AppClient, ask: Ask) -> dict[str, str]:
    with rolled_back():
        signs = iter(ask(app, [tweet for own in scenario.tweets.values() for tweet in own]))
        found = {
            relation: ours.join([next(signs) for _ in ours.VISIBILITIES])
            for relation in scenario.tweets
        }
    with rolled_back():
        return found | {"anonymous": ours.join(ask(AppClient(), scenario.tweets["stranger"]))}


def expect(row: str) -> dict[str, str]:
    """Apps are not told the ids of hidden statuses that the viewer marked."""
    cells = {relation: cell.replace(".", "-") for relation, cell in ours.EXPECTED[row].items()}
    # A guest's search for words is not refused, but finds nothing.
    return cells | {"anonymous": "----"} if row == "GET /search" else cells


def test_apps_see_what_our_own_api_shows(
    db: None,
    sign_in: SignIn,
    clean_index: None,  # noqa: F811
) -> None:
    scenario = ours.Scenario(sign_in)
    app = app_of(scenario.viewer)
    asked = {(path, row): look(scenario, path, row) for _, path, row in SHOWN}
    asked |= {(route, row): act(scenario, route, row) for route, row in TAKEN.items()}

    found = {key: find_cells(scenario, app, ask) for key, ask in asked.items()}

    assert {key: cells for key, cells in found.items() if cells != expect(key[1])} == {}


@pytest.mark.core
def test_only_the_author_edits_or_deletes_what_others_may_read(db: None, sign_in: SignIn) -> None:
    scenario = ours.Scenario(sign_in)
    app = app_of(scenario.viewer)

    for route, if_readable in AFTER_READING.items():
        expected = {
            relation: "".join(
                letter if letter == "-" else if_readable.format(letter=letter) for letter in cell
            )
            for relation, cell in expect(ONE).items()
        }
        found = find_cells(scenario, app, act(scenario, route))
        assert found == expected | {"self": "pufm", "anonymous": "401"}, route


def has_status(kind: Any, seen: frozenset[Any] = frozenset()) -> bool:
    if kind in (Status, Poll):
        return True
    inner = get_type_hints(kind).values() if is_typeddict(kind) else get_args(kind)
    return kind not in seen and any(has_status(one, seen | {kind}) for one in inner)


def test_every_route_that_shows_a_status_has_a_row() -> None:
    showing = {
        row.replace("/api/v1/", "").replace("/api/", "")
        for row, (function, *_) in ENDPOINTS.items()
        if has_status(get_type_hints(getattr(function, "func", function))["return"])
    }

    listed = {f"GET {route}" for route, *_ in SHOWN} | {*TAKEN, *AFTER_READING, *OF_OWN_CHATS}
    assert showing - listed == set()
    assert len(showing) > 30
