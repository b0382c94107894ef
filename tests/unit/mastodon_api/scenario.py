"""Creates a user who owns a status, a list, a filter and so on, and builds a valid request for each
Mastodon API route.
"""

import re
from collections.abc import Callable
from functools import cached_property
from typing import Any

from accounts.models import Announcement, FollowRequest, User
from common.ids import new_id
from mastodon_api import views  # noqa: F401 declares the endpoints
from mastodon_api.endpoints import DECLARED, Endpoint
from mastodon_api.ids import tweet_id_of
from notifications.expected import Key
from notifications.services import refresh
from tests.support.factories import PASSWORD, FollowFactory, UserFactory
from tests.support.features.drafts import later
from tests.support.features.notifications import add_request
from tests.support.features.push import ENDPOINT, Device
from tests.support.visitors.third_party import REDIRECT_URI, AppClient, app_of, check, register_app
from tests.unit.mastodon_api.conftest import image_file, upload

# Each key is a method and a route, such as `GET /api/v1/lists/<id>`.
ENDPOINTS: dict[str, Endpoint] = {
    f"{method} {re.sub(r'<[a-z]+:', '<', path)}": endpoint
    for path, methods in DECLARED.items()
    for method, endpoint in methods.items()
}
POLL = {"options": ["a", "b"], "expires_in": 3600}


class Scenario:
    def __init__(self) -> None:
        self.owner: User = UserFactory.create(username="owner")
        self.other: User = UserFactory.create(username="other")
        friend = FollowFactory.create(follower=self.owner, following__username="friend").following
        requester = UserFactory.create(username="asker")
        FollowRequest.objects.create(id=new_id(), user=requester, target=self.owner)

        self.app = app = app_of(self.owner)
        status_id = app.post("statuses", status="Tea? #snow", poll=POLL)["id"]
        app_of(friend).post("statuses", status="@owner Hi", visibility="direct")
        app_of(friend).post(f"statuses/{status_id}/favourite")
        refresh([Key(self.owner.id, "like", tweet_id_of(int(status_id)), friend.id)])
        v2_filter = app.post("/api/v2/filters", **self._filter("rain"))
        # Each key is the path segment that precedes `<id>` or `<key>`.
        self.ids: dict[str, str] = {
            **dict.fromkeys(("accounts", "suggestions"), str(friend.id)),
            "follow_requests": str(requester.id),
            "statuses": status_id,
            "polls": status_id,
            "scheduled_statuses": app.post("statuses", status="Hi", scheduled_at=later(days=1))[
                "id"
            ],
            "conversations": app.get("conversations")[0]["id"],
            "media": upload(app)["id"],
            **dict.fromkeys(("lists", "list"), app.post("lists", title="Friends")["id"]),
            "v2/filters": v2_filter["id"],
            **dict.fromkeys(("v1/filters", "keywords"), v2_filter["keywords"][0]["id"]),
            "featured_tags": app.post("featured_tags", name="snow")["id"],
            "announcements": str(Announcement.objects.create(text="Hello").id),
            "reactions": "star",
            "v1/notifications": app.get("notifications")[0]["id"],
            "notifications/requests": str(add_request(self.owner.id, tweet_id_of(int(status_id)))),
            "v2/notifications": f"favourite-{status_id}",
        }
        self.registration = register_app()

    def send_request(self, app: AppClient, method_and_route: str, **changes: Any) -> Any:
        method, route = method_and_route.split()
        if method_and_route.endswith("/media") and method == "POST" and not changes:
            return check(app.client.post(route, {"file": image_file()}))
        return app.ask(method, self.build_path(route), **self.params_of(method_and_route) | changes)

    def build_path(self, route: str, transform_id: Callable[[str], str] = str) -> str:
        def find_id(match: re.Match[str]) -> str:
            before = route[: match.start() - 1]
            return transform_id(
                next((id for word, id in self.ids.items() if before.endswith(f"/{word}")), "snow")
            )

        return re.sub(r"<\w+>", find_id, route).replace("/quotes/snow", "/quotes/1")

    def params_of(self, method_and_route: str) -> dict[str, Any]:
        return self._params.get(re.sub(r"/api/v1/|/api/|/<\w+>", "", method_and_route), {})

    @cached_property
    def _params(self) -> dict[str, dict[str, Any]]:
        """The parameters, keyed by method and route, without the API prefix and placeholders."""
        friend_id, client = self.ids["accounts"], ("client_id", "client_secret")
        return {
            "POST apps": {"client_name": "Chirper", "redirect_uris": REDIRECT_URI},
            "POST /oauth/token": {"grant_type": "client_credentials"}
            | {name: self.registration[name] for name in client},
            "POST /oauth/revoke": {"token": "unknown"},
            "POST accounts": {"username": "newcomer", "email": "new@example.com"}
            | {"password": PASSWORD, "agreement": True},
            "GET accounts": {"id": [friend_id]},
            "GET accounts/relationships": {"id": [friend_id]},
            "GET accounts/lookup": {"acct": "friend"},
            "GET accounts/search": {"q": "friend"},
            "GET v2/search": {"q": "snow"},
            "GET statuses": {"id": [self.ids["statuses"]]},
            "POST statuses": {"status": "Hello"},
            "PUT statuses": {"status": "Hello", "poll": POLL},
            "POST polls/votes": {"choices": [0]},
            "PUT scheduled_statuses": {"scheduled_at": later(days=2)},
            "PUT media": {"description": "Teal"},
            "PATCH accounts/update_credentials": {"note": "Hello"},
            "POST accounts/note": {"comment": "Hello"},
            "POST featured_tags": {"name": "ice"},
            "POST lists": {"title": "Family"},
            "PUT lists": {"title": "Family"},
            "POST lists/accounts": {"account_ids": [friend_id]},
            "DELETE lists/accounts": {"account_ids": [friend_id]},
            "POST filters": {"phrase": "hail", "context": ["home"]},
            "PUT filters": {"phrase": "hail"},
            "POST v2/filters": self._filter("hail"),
            "PUT v2/filters": {"title": "Hail"},
            "POST v2/filters/keywords": {"keyword": "hail"},
            "PUT v2/filters/keywords": {"keyword": "hail"},
            "POST markers": {"home": {"last_read_id": self.ids["statuses"]}},
            "GET markers": {"timeline": ["home", "notifications"]},
            "POST push/subscription": {"subscription": Device(ENDPOINT).subscription},
            "POST reports": {"account_id": friend_id},
        }

    def _filter(self, word: str) -> dict[str, Any]:
        return {"title": word, "context": ["home"], "keywords_attributes": [{"keyword": word}]}
