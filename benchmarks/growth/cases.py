"""Reads the cases, and finds the routes that have none."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

from django.urls import URLPattern, URLResolver, get_resolver, resolve

from mastodon_api.endpoints import DECLARED
from web.urls import ACTIONS

_WRITE = re.compile(r"(\* )?(\S+) ([A-Z]+) (\S+) ?(.*?)(?: ?> (\w+)=(\S+))?")
_METHODS = ("GET", "POST", "PUT", "PATCH", "DELETE")
# They keep a connection open or send a file, and read no table.
_WITHOUT_CASE = {("GET", "live"), ("GET", "live/events"), ("GET", "static/<path:path>")}


@dataclass(frozen=True, kw_only=True)
class Case:
    """A request. Its texts may contain `$names`."""

    client: str = "api"  # or page; a path below /api/ is requested with an app's token
    person: str
    method: str = "GET"
    path: str
    body: str = ""
    is_linear: bool = False  # by nature, so it is compared for each unit
    cap: int = 0  # the most rows that it reads, if the smaller site's tables have fewer pages
    keeps: tuple[str, str] | None = None  # a new name, and the path to its value in the response

    def __str__(self) -> str:
        return f"{self.person} {self.method} {self.path} {self.body}".strip()


def list_reads() -> Iterator[Case]:
    for line in _lines("reads.txt"):
        mark, client, people, *paths = line.split()
        cap = int(mark) if mark.isdecimal() else 0
        for person in people.split(","):
            for path in paths:
                yield Case(client=client, person=person, path=path, is_linear=mark == "*", cap=cap)


def list_writes() -> Iterator[Case]:
    for line in _lines("writes.txt"):
        match = _WRITE.fullmatch(line)
        assert match, line
        star, person, method, path, body, name, source = match.groups()
        keeps = (name, source) if name else None
        yield Case(
            person=person, method=method, path=path, body=body, is_linear=bool(star), keeps=keeps
        )


def _lines(name: str) -> list[str]:
    lines = Path(__file__).with_name(name).read_text().splitlines()
    return [line for line in lines if line and not line.startswith("#")]


def find_missing(cases: Iterable[Case]) -> list[str]:
    """The methods of the API, the pages and the admin's lists that none of the cases requests.

    The pages' forms need no case, because they call the API's operations.
    """
    asked = {
        (case.method, resolve(re.sub(r"\$\w+", "1", case.path).partition("?")[0]).route)
        for case in cases
        if case.method in _METHODS
    }
    of_apps = {(method, path[1:]) for path, methods in DECLARED.items() for method in methods}
    missing = {*_list_routes(get_resolver().url_patterns), *of_apps} - asked - _WITHOUT_CASE
    missing -= set(_list_absent())
    return sorted(f"{method} /{route}" for method, route in missing)


def _list_absent() -> Iterator[tuple[str, str]]:
    """Mastodon's endpoints for features that this server lacks. They read no table."""
    for path, methods in DECLARED.items():
        for method, found in methods.items():
            if getattr(found.function, "func", found.function).__module__.endswith(".absent"):
                yield method, path[1:]


def _list_routes(
    patterns: Iterable[URLPattern | URLResolver], prefix: str = ""
) -> Iterator[tuple[str, str]]:
    for one in patterns:
        route = f"{prefix}{one.pattern}"
        if isinstance(one, URLResolver):
            yield from _list_routes(one.url_patterns, route)
        elif one.callback.__module__.startswith("mastodon_api."):
            continue  # DECLARED has their methods
        elif prefix:  # the admin
            if (one.name or "").endswith("_changelist"):
                yield "GET", route
        elif view := getattr(one.callback, "view_class", None):
            yield from ((method, route) for method in _METHODS if hasattr(view, method.lower()))
        elif route not in ACTIONS and not route.endswith("/"):
            yield "GET", route
