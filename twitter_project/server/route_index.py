"""Finds a request's route among the few that share its path's prefix.

Without this, Django tries several hundred routes one after the other, which can take longer than
the view.
"""

import re
from collections.abc import Iterator
from functools import cache, lru_cache

from django.urls import ResolverMatch, URLPattern, URLResolver
from django.urls.resolvers import RoutePattern

_MAX_MEMOIZED_LENGTH = 200


def resolve(root: URLResolver, path: str) -> ResolverMatch:
    """Returns the same result as `root.resolve`.

    The result is cached and shared between requests, so a converter's value must depend on the path
    alone.
    """
    return (_find if len(path) <= _MAX_MEMOIZED_LENGTH else _find.__wrapped__)(root, path)


@lru_cache(512)
def _find(root: URLResolver, path: str) -> ResolverMatch:
    prefix = _compile_prefixes(root).match(path, 1)
    return _narrow(root, prefix[0] if prefix else "").resolve(path)


@cache
def _compile_prefixes(root: URLResolver) -> re.Pattern[str]:
    longest_first = sorted(set(_list_prefixes(root)), key=len, reverse=True)
    return re.compile("|".join(map(re.escape, longest_first)))


def _list_prefixes(group: URLResolver) -> Iterator[str]:
    for route in group.url_patterns:
        yield (route_prefix := _prefix_of(route))
        if isinstance(route, URLResolver) and route_prefix == str(route.pattern):
            yield from (route_prefix + nested_prefix for nested_prefix in _list_prefixes(route))


@cache
def _narrow(group: URLResolver, prefix: str) -> URLResolver:
    """Copies the group without the routes that cannot match a path with this prefix."""
    routes: list[URLPattern | URLResolver] = []
    for route in group.url_patterns:
        route_prefix = _prefix_of(route)
        if not prefix.startswith(route_prefix):
            continue
        if isinstance(route, URLResolver) and route_prefix == str(route.pattern):
            routes.append(_narrow(route, prefix.removeprefix(route_prefix)))
        else:
            routes.append(route)
    return URLResolver(group.pattern, routes, group.default_kwargs, group.app_name, group.namespace)


def _prefix_of(route: URLPattern | URLResolver) -> str:
    """Returns the route's text before its first parameter, or "" for a regular expression."""
    return str(route.pattern).partition("<")[0] if isinstance(route.pattern, RoutePattern) else ""
