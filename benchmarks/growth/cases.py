"""Parses the cases in reads.txt and writes.txt, and finds the routes that have no case."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

from django.conf import settings
from django.urls import Resolver404, URLPattern, URLResolver, get_resolver, resolve

from mastodon_api.endpoints import DECLARED
from web.urls import ACTIONS

REMOTE_READS, REMOTE_WRITES = "remote_reads.txt", "remote_writes.txt"

_WRITE_CASE_PATTERN = re.compile(r"([*+] )?(\S+) ([A-Z]+) (\S+) ?(.*?)(?: ?> (\w+)=(\S+))?")
_METHODS = ("GET", "POST", "PUT", "PATCH", "DELETE")
# These routes keep a connection open or send a file, and do not query the database.
_EXEMPT_ROUTES = {("GET", "live"), ("GET", "live/events"), ("GET", "static/<path:path>")}


@dataclass(frozen=True, kw_only=True)
class Case:
    """A request to measure. Its person, path and body may contain `$name` placeholders."""

    # "api" or "page"; a path below /api/ uses an app's token. With the prefix "club-", the site is
    # for members only during the request.
    client: str = "api"
    person: str
    method: str = "GET"
    path: str
    body: str = ""
    # True if the cost must grow with the site. Its growth is then divided by the scale factor.
    is_linear: bool = False
    # The maximum number of rows that the request reads. It is set where the smaller site's tables
    # have fewer disk pages than that, and is a lower bound for that site's cost.
    cap: int = 0
    # The name of a placeholder to define, and the path to its value in the response's JSON.
    capture: tuple[str, str] | None = None

    def __str__(self) -> str:
        return f"{self.person} {self.method} {self.path} {self.body}".strip()


def list_reads(file: str = "reads.txt") -> Iterator[Case]:
    for line in _lines(file):
        mark, client, people, *paths = line.split()
        cap = int(mark) if mark.isdecimal() else 0
        for person in people.split(","):
            for path in paths:
                yield Case(client=client, person=person, path=path, is_linear=mark == "*", cap=cap)


def list_writes(file: str = "writes.txt") -> Iterator[Case]:
    for line in _lines(file):
        match = _WRITE_CASE_PATTERN.fullmatch(line)
        assert match, line
        mark, person, method, path, body, name, source = match.groups()
        capture = (name, source) if name else None
        yield Case(
            person=person,
            method=method,
            path=path,
            body=body,
            is_linear=mark == "* " or (mark == "+ " and settings.FEDERATES),
            capture=capture,
        )


def list_all() -> list[Case]:
    return [*list_reads(), *list_writes(), *list_reads(REMOTE_READS), *list_writes(REMOTE_WRITES)]


def _lines(name: str) -> list[str]:
    lines = Path(__file__).with_name(name).read_text().splitlines()
    return [line for line in lines if line and not line.startswith("#")]


def find_missing(cases: Iterable[Case]) -> list[str]:
    """Returns the API methods, pages and admin lists that no case requests.

    The pages' forms need no case, because they call the API's operations.
    """
    covered_routes = {(case.method, _find_route(case)) for case in cases}
    mastodon_routes = {
        (method, path[1:]) for path, methods in DECLARED.items() for method in methods
    }
    missing = (
        {*_list_routes(get_resolver().url_patterns), *mastodon_routes}
        - covered_routes
        - _EXEMPT_ROUTES
    )
    missing -= set(_list_unsupported())
    return sorted(f"{method} /{route}" for method, route in missing)


def _find_route(case: Case) -> str | None:
    try:
        return resolve(re.sub(r"\$\w+", "1", case.path).partition("?")[0]).route
    except Resolver404:  # it is no request, or needs federation
        return None


def _list_unsupported() -> Iterator[tuple[str, str]]:
    """Yields the stub endpoints for Mastodon features that we lack. They run no queries."""
    for path, methods in DECLARED.items():
        for method, endpoint in methods.items():
            if getattr(endpoint.function, "func", endpoint.function).__module__.endswith(
                ".unsupported"
            ):
                yield method, path[1:]


def _list_routes(
    patterns: Iterable[URLPattern | URLResolver], prefix: str = ""
) -> Iterator[tuple[str, str]]:
    for pattern in patterns:
        route = f"{prefix}{pattern.pattern}"
        if isinstance(pattern, URLResolver):
            yield from _list_routes(pattern.url_patterns, route)
        elif pattern.callback.__module__.startswith("mastodon_api."):
            continue  # DECLARED has their methods
        elif prefix == "ap/":
            yield "POST" if "inbox" in route else "GET", route.replace("^", "", 1)
        elif prefix:  # the admin
            if (pattern.name or "").endswith("_changelist"):
                yield "GET", route
        elif view := getattr(pattern.callback, "view_class", None):
            yield from ((method, route) for method in _METHODS if hasattr(view, method.lower()))
        elif pattern.name not in {action.name for action in ACTIONS} and not route.endswith("/"):
            yield "GET", route
