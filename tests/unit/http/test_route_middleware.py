"""Routes name their middleware and headers, one by one or as a group."""

from collections.abc import Callable

import pytest
from django.contrib.messages.middleware import MessageMiddleware
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.middleware.csrf import CsrfViewMiddleware
from django.test import Client
from django.urls import URLPattern, URLResolver, include, path
from pytest_django import Settings

from twitter_project.server.headers import route_headers
from twitter_project.server.routes import decorate_routes, route_middleware

Handler = Callable[[HttpRequest], HttpResponseBase]


def named(name: str) -> Callable[[Handler], Handler]:
    """Middleware that adds its name to the response's `Passed` header."""

    def factory(get_response: Handler) -> Handler:
        def answer(request: HttpRequest) -> HttpResponseBase:
            response = get_response(request)
            response["Passed"] = f"{response.get('Passed', '')} {name}".strip()
            return response

        return answer

    return factory


def bare(request: HttpRequest, word: str = "") -> HttpResponse:
    return HttpResponse(word)


@route_headers({"Referrer-Policy": "no-referrer"})
def failing(request: HttpRequest) -> HttpResponse:
    raise Http404


handler404 = "common.http.exceptions.not_found"
group: list[URLPattern | URLResolver] = [
    path("failing", failing),
    path("nested/<word>", route_middleware(named("view"))(bare)),
]
urlpatterns = [
    path("bare", bare),
    path("csrf", route_middleware(MessageMiddleware, CsrfViewMiddleware)(bare)),
    path(
        "group/",
        decorate_routes(
            include(([path("", include(group))], "group")),
            route_headers({"Referrer-Policy": "origin", "X-Frame-Options": "SAMEORIGIN"}),
            route_middleware(named("outer"), named("inner")),
        ),
    ),
]


@pytest.fixture(autouse=True)
def _urls(settings: Settings) -> None:
    settings.ROOT_URLCONF = __name__


def test_the_hooks_of_middleware_run_where_a_route_asks_for_it() -> None:
    client = Client(enforce_csrf_checks=True)

    assert client.post("/csrf").status_code == 403
    assert client.post("/bare").status_code == 200


def test_a_group_names_middleware_and_headers_for_all_its_routes(client: Client) -> None:
    answer = client.get("/group/nested/zebra")

    assert answer.content == b"zebra"
    assert answer["Passed"] == "view inner outer"
    assert answer["Referrer-Policy"] == "origin"
    assert answer["X-Content-Type-Options"] == "nosniff"


def test_a_group_leaves_the_view_of_other_routes_alone(client: Client) -> None:
    answer = client.get("/bare")

    assert "Passed" not in answer
    assert answer["Referrer-Policy"] == "same-origin"


def test_a_views_own_headers_replace_those_of_its_group_and_come_with_its_errors(
    client: Client,
) -> None:
    answer = client.get("/group/failing")

    assert answer.status_code == 404
    assert answer["Referrer-Policy"] == "no-referrer"
    assert answer["X-Frame-Options"] == "SAMEORIGIN"
