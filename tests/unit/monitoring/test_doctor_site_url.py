"""`doctor` requests the site as a visitor, and names the step that fails."""

import socket
from collections.abc import Iterator
from pathlib import Path
from typing import NoReturn

import pytest
from django.test import Client
from pytest_django import Settings

from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Route, Site, respond
from upkeep.doctor.members_only import check_members_only
from upkeep.doctor.site_url import check_site_url

CLOSED_PORT = "https://127.0.0.1:1"


@pytest.fixture
def proxy(settings: Settings, tmp_path: Path) -> Iterator[Site]:
    authority = Authority(tmp_path, is_minimal=True)
    with Site(authority) as site:
        settings.IS_PRODUCTION, settings.SITE_URL = True, site.url
        settings.TLS_CA_FILE = authority.file
        yield site


def read_warning() -> str:
    [finding] = check_site_url()
    assert finding.is_warning
    return f"{finding.text} → {finding.remedy}"


@pytest.mark.parametrize("is_members_only", [False, True])
def test_a_site_that_responds_passes_whatever_http_proxy_is_set(
    proxy: Site,
    is_members_only: bool,
    settings: Settings,
    monkeypatch: pytest.MonkeyPatch,
    db: None,
) -> None:
    settings.MEMBERS_ONLY = is_members_only
    response = Client().get("/site")
    proxy.routes["/site"] = respond(response.status_code, response.content)
    monkeypatch.setenv("https_proxy", "http://127.0.0.1:1")
    monkeypatch.setenv("no_proxy", "")

    [finding] = check_site_url()

    assert (finding.text, finding.remedy) == (f"{proxy.url} responds", "")


def test_a_development_site_is_not_requested(proxy: Site, settings: Settings) -> None:
    settings.IS_PRODUCTION = False

    assert list(check_site_url()) == []


def test_a_missing_dns_record_is_named(proxy: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    def find_nothing(*_: object) -> NoReturn:
        raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")

    with monkeypatch.context() as without_dns:
        without_dns.setattr(socket, "getaddrinfo", find_nothing)
        warning = read_warning()

    assert "the name is not found" in warning
    assert "add a DNS record" in warning


def test_a_closed_port_is_named(proxy: Site, settings: Settings) -> None:
    settings.SITE_URL = CLOSED_PORT

    assert "the connection fails" in read_warning()


def test_an_untrusted_certificate_is_named(proxy: Site, settings: Settings) -> None:
    settings.TLS_CA_FILE = None

    assert "the certificate is missing or invalid" in read_warning()


@pytest.mark.parametrize("url", ["example", "https://[", "https://127.0.0.1:port"])
def test_a_malformed_url_is_named(proxy: Site, settings: Settings, url: str) -> None:
    settings.SITE_URL = url

    assert read_warning().endswith("correct SITE_URL")


@pytest.mark.parametrize(
    ("route", "words"),
    [
        (respond(503), "has the status 503 → read the site's log"),
        (respond(400), "has the status 400 → add the domain to ALLOWED_HOSTS"),
        (respond(200, b"<h1>This domain is for sale</h1>"), "is not this site's"),
        (respond(404), "is not this site's"),
        (respond(301, headers={"Location": "/site"}), "redirects without end"),
        (lambda exchange: exchange.wfile.write(b"not HTTP\r\n"), "is missing or broken"),
    ],
)
def test_a_wrong_response_is_named(proxy: Site, route: Route, words: str) -> None:
    proxy.routes["/site"] = route

    assert f"the response {words}" in read_warning()


def test_a_proxys_error_is_not_taken_for_an_open_site(proxy: Site, settings: Settings) -> None:
    settings.MEMBERS_ONLY, settings.REGISTRATION = True, "closed"
    proxy.otherwise = respond(503)

    [finding] = check_members_only()

    assert finding.text.endswith("could not be tested: the response has the status 503")
    assert finding.is_warning
