"""The index of routes finds the same view as Django."""

import re
from collections.abc import Callable, Iterator
from functools import partial

import pytest
from django.urls import Resolver404, ResolverMatch, URLResolver, get_resolver

from twitter_project.server.route_index import resolve


def list_routes(group: URLResolver) -> Iterator[str]:
    for route in group.url_patterns:
        rests = list_routes(route) if isinstance(route, URLResolver) else [""]
        yield from (f"{route.pattern}{rest}" for rest in rests)


def describe(find: Callable[[str], ResolverMatch], path: str) -> object:
    try:
        match = find(path)
    except Resolver404:
        return None
    return match.func, match.kwargs, match.route, match.view_name


@pytest.mark.parametrize(("value", "end"), [("7", ""), ("me", ""), ("alice", "/"), ("", "s")])
def test_every_path_leads_where_django_leads_it(value: str, end: str) -> None:
    root = get_resolver()
    paths = ["", "*", *(f"/{re.sub('<.*?>', value, route)}{end}" for route in list_routes(root))]

    found = {path: describe(partial(resolve, root), path) for path in paths}

    assert found == {path: describe(root.resolve, path) for path in paths}


@pytest.mark.parametrize("path", ["/api/v1/accounts/7/statuses", "/users/me", "/@alice"])
def test_few_routes_are_tried(path: str) -> None:
    assert len(resolve(get_resolver(), path).tried) < 40
