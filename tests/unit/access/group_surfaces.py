"""Requests every GET route, as one person, with the ids of a scenario."""

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from typing import Any

from django.test import Client
from django.urls import get_resolver

from accounts.models import User
from tests.support.factories import PASSWORD
from tests.support.features.timelines import Person
from tests.support.visitors.third_party import AppClient, app_of
from tests.unit.access.test_permissions import walk_routes

# Maps a kind of thing, such as "tweets", to its values in the scenario.
Things = Mapping[str, Sequence[object]]

_PARAMETER = re.compile(r"<(?:\w+:)?(\w+)>|\(\?P<(\w+)>(?:[^()]|\([^()]*\))*\)")
# The kind of thing that fills a parameter. For `id` and `object_id`, the word before it decides.
_KINDS = {
    "tweets": "tweet_id tweet polls",
    "statuses": "statuses",
    "names": "name names",
    "users": "user_id accounts user case",
    "groups": "group_id lists list",
    "slugs": "slug",
    "media": "media_id media",
    "drafts": "draft_id scheduled_statuses",
    "likes": "like",
    "events": "outboxevent",
    "notifications": "notification_id notifications notification key",
    "tags": "tag",
}
_KIND_OF = {word: kind for kind, words in _KINDS.items() for word in words.split()}
# No step creates these things, or they have no post. Their routes are requested with the id 1.
_WITHOUT_POSTS = """
action action_id announcement announcement_id announcements app_id app_label application chat_id
code colour content_type_id conversation_id conversations digest domain extension featured_tags
filter_id filters follow follow_requests following_id group hiddentrend hiddentrendingtweet initials
invitation job_id keywords kind list_id logentry lookup_id passkey_id path quote_id refuseddomain
request_id requests session_id side sitepage siteprofile subject_id suggestions topic unknown url
"""
_EXCUSED = {
    "media/files/": "a file's URL is itself a secret, which is looked for in all responses",
    "live": "the test records the events",
    "api/v1/streaming": "these are the same events",
    "docs": "it is static, and slow",
    "schema": "it is static, and slow",
}
# The queries with which a route shows more.
_QUERIES = {
    r"^(api/v./)?search|^explore$": ("q=hush", "q=hush from:me", "q=in:bookmarks", "q=zq"),
    r"^(search|explore)$": ("q=group:{slugs}", "q=hush&tab=latest", "q=from:{names}", "q=%23zq"),
    r"^api/v2/search$": ("q=https://our.example/t/{tweets}&resolve=true",),
    r"^complete$": ("text=%23zq",),
    r"^(tweets|api/v1/statuses)$": ("ids={tweets}&id[]={statuses}",),
    r"feed$": ("view=conversations",),
    r"^home$": ("tab=everybody", "tab=following"),
    r"^compose$": ("reply={tweets}", "quote={tweets}", "group={groups}"),
    r"^(messages/new|settings/filters|moderate|@.*/report)$": ("tweet={tweets}",),
    r"^users/<.*name>/tweets$": ("only=media", "only=private"),
    r"^tweet/<[^/]*>$": ("depth=3",),
    r"^admin/(tweets|media|notifications|messaging)/\w+/$": ("q={tweets}", "q={users}", "q=hush"),
}


class Viewer:
    """One person's API client, browser and app. None stands for an anonymous visitor."""

    def __init__(self, user: User | None) -> None:
        self.api, self.browser, self.app = Client(), Client(), AppClient()
        if user:
            self.person = Person(user)
            self.api, self.app = self.person.client, app_of(user)
            self.browser.post("/login", {"email": user.email, "password": PASSWORD})
            self.browser.force_login(user)

    def request_all(self, things: Things) -> Iterator[tuple[str, Any]]:
        """Yields each path with its response."""
        routes = dict(walk_routes(get_resolver(), ""))
        for route, pattern in routes.items():
            if route.startswith(tuple(_EXCUSED)) or (route[-1:] == "/" and route[:-1] in routes):
                continue
            module = pattern.callback.__module__
            if route.startswith("admin/") or module.startswith("web."):
                client = self.browser
            else:
                client = self.app.client if module.startswith("mastodon_api.") else self.api
            for path in list_paths(route, things):
                response = client.get(path)
                if response.status_code == 405:
                    break
                yield path, response


def list_paths(route: str, things: Things) -> Iterator[str]:
    """Raises `KeyError` for a parameter that this module does not know."""
    route = route.replace("(?:site|users/", "users/").replace("))/", ")/")
    parts, end = [], 0
    for match in _PARAMETER.finditer(route):
        text, name, end = route[end : match.start()], match[1] or match[2], match.end()
        if name in ("id", "object_id"):
            name = text.rstrip("/").rpartition("/")[2] or "action"
        if name in ("name", "id") and "tag" in text:
            name = "tag"
        is_unused = name in _WITHOUT_POSTS.split() or "federation/" in route
        values = [1] if is_unused else things[_KIND_OF[name]]
        # A post's page is found under any name.
        parts += [[text], values[:1] if name == "name" and "tweet_id" in route else values]
    queries = [query for key, some in _QUERIES.items() if re.search(key, route) for query in some]
    for pieces in product(*parts, [route[end:]]):
        path = "/" + re.sub(r"[$^]", "", "".join(map(str, pieces)))
        yield path
        for query in queries:
            kinds = re.findall(r"{(\w+)}", query)
            rows = zip(*(things[kind] for kind in kinds), strict=True) if kinds else [()]
            for row in rows:
                yield f"{path}?{query.format(**dict(zip(kinds, row, strict=True)))}"
