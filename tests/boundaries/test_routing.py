"""The routing table of docs/operations/running.md matches the proxies that the project ships."""

import re
from fnmatch import fnmatchcase

import pytest
from django.contrib.admindocs.views import extract_views_from_urlpatterns, simplify_regex
from django.urls import get_resolver

from tests.support.commands import ROOT

LIVE, MEDIA, WEB = "the live server", "the media server", "the web processes"
BACKENDS = {"live": LIVE, "media": MEDIA, "web_media": MEDIA}
BY_SERVICE = "deploy/stack/services.cfg"

MANUAL = (ROOT / "docs/operations/running.md").read_text()
SECTION = MANUAL.partition("### Routing\n")[2].partition("\n## ")[0]
HAPROXY_FILES = sorted(
    str(file.relative_to(ROOT))
    for file in (ROOT / "deploy").rglob("*.cfg")
    if "default_backend" in file.read_text()
)


def read_paths(text: str) -> list[str]:
    """Returns the paths that the manual names in this text, as patterns for `fnmatch`."""
    return [path.replace("…", "*") for path in re.findall(r"`(/[^`]*)`", text)]


TABLE = {
    path: server
    for requests, server in re.findall(r"(?m)^\| (.+) \| (the .+) \|$", SECTION)
    for path in read_paths(requests)
}


def route_by_table(path: str, table: dict[str, str] = TABLE) -> str:
    return next((table[pattern] for pattern in table if fnmatchcase(path, pattern)), WEB)


def route_by_haproxy(path: str, configuration: str) -> str:
    """Routes a small request of an API client, which meets none of the conditions on headers."""
    for backend, condition in re.findall(r"use_backend (\w+) if (.+)", configuration):
        for kind, patterns in re.findall(r"\{ (path\w*) (.+?) \}", condition):
            matches = {
                "path": path.__eq__,
                "path_beg": path.startswith,
                "path_reg": lambda pattern: re.search(pattern, path),
            }[kind]
            if any(map(matches, patterns.split())):
                return BACKENDS.get(backend, WEB)
    return WEB


@pytest.fixture(scope="module")
def paths() -> list[str]:
    """An example of each route of the site, without the copies that end in a slash."""
    routes = extract_views_from_urlpatterns(get_resolver().url_patterns)
    examples = (re.sub(r"<[^>]+>", "1", simplify_regex(route)) for _, route, _, _ in routes)
    return sorted({example.rstrip("/") or "/" for example in examples})


def test_each_path_in_the_table_is_a_route_of_the_site(paths: list[str]) -> None:
    unknown = [pattern for pattern in TABLE if not any(fnmatchcase(p, pattern) for p in paths)]

    assert set(TABLE.values()) == {LIVE, MEDIA}
    assert unknown == []


def test_the_configurations_of_haproxy_are_found() -> None:
    assert {"deploy/stack/one.cfg", "deploy/hosts/files/haproxy.cfg"} < set(HAPROXY_FILES)


@pytest.mark.parametrize("file", HAPROXY_FILES)
def test_haproxy_routes_each_path_as_the_table_says(file: str, paths: list[str]) -> None:
    configuration, table = (ROOT / file).read_text(), TABLE
    if file == BY_SERVICE:
        table = TABLE | dict.fromkeys(read_paths(SECTION.partition(BY_SERVICE)[2]), MEDIA)

    routed = {path: route_by_haproxy(path, configuration) for path in paths}

    assert routed == {path: route_by_table(path, table) for path in paths}


@pytest.mark.parametrize("file", HAPROXY_FILES)
def test_haproxy_routes_large_bodies_as_the_table_says(file: str) -> None:
    rule = r"use_backend (\w+) if \{ req.hdr_val\(content-length\) gt (\d+) \}"

    [(backend, size)] = re.findall(rule, (ROOT / file).read_text())

    assert f"a body over {int(size) // 1024} kB | {BACKENDS[backend]} |" in SECTION


@pytest.mark.parametrize("file", HAPROXY_FILES)
def test_haproxy_keeps_large_activities_from_the_media_server(file: str) -> None:
    earlier_rules = (ROOT / file).read_text().partition("req.hdr_val(content-length)")[0]

    assert re.search(r"use_backend web(_notifications)? if \{ path_beg /ap/ \}", earlier_rules)


def test_nginx_does_not_buffer_the_live_paths(paths: list[str]) -> None:
    """nginx and Caddy have one process behind them, so they only tell streams from the rest."""
    manual = (ROOT / "docs/operations/proxies.md").read_text()
    [location] = re.findall(r"location ~ (\S+) \{[^}]*proxy_buffering off", manual)

    unbuffered = [path for path in paths if re.search(location, path)]

    assert unbuffered == [path for path in paths if route_by_table(path) == LIVE]


def test_caddy_does_not_compress_the_live_paths(paths: list[str]) -> None:
    caddyfile = (ROOT / "twitter_project/installing/files/Caddyfile").read_text()
    [exempt] = re.findall(r"@compressible not path (.+)", caddyfile)

    compressed = [path for path in paths if not any(fnmatchcase(path, p) for p in exempt.split())]

    assert [path for path in compressed if route_by_table(path) == LIVE] == []
