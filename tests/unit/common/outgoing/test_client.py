"""The guard's rule is tested without sockets. Requests go only to servers of the test."""

from collections.abc import Iterator
from contextlib import closing
from ipaddress import ip_address, ip_network
from pathlib import Path

import pytest
from pytest_django import Settings

from common.outgoing.client import Client, Failed, Post, Refused, Response
from common.outgoing.public_addresses import is_public, may_connect
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Route, Site, hang, repeat, respond

PUBLIC = [
    "1.1.1.1",
    "9.255.255.255",
    "11.0.0.0",
    "100.63.255.255",
    "100.128.0.0",
    "172.15.255.255",
    "172.32.0.0",
    "192.0.1.1",
    "198.17.255.255",
    "198.20.0.0",
    "223.255.255.255",
    "2001:200::1",
    "2003::1",
    "2606:4700::1",
    "2a00:1450::1",
]
NOT_PUBLIC = [
    "0.0.0.0",
    "0.1.2.3",
    "10.0.0.1",
    "100.64.0.0",
    "100.100.100.200",
    "100.127.255.255",
    "127.0.0.1",
    "127.255.255.254",
    "168.63.129.16",
    "169.254.169.254",
    "172.16.0.0",
    "172.31.255.255",
    "192.0.0.192",
    "192.0.2.1",
    "192.88.99.1",
    "192.168.1.1",
    "198.18.0.0",
    "198.19.255.255",
    "198.51.100.1",
    "203.0.113.1",
    "224.0.0.1",
    "240.0.0.1",
    "255.255.255.255",
    "::",
    "::1",
    "::127.0.0.1",
    "::ffff:127.0.0.1",
    "::ffff:1.1.1.1",
    "64:ff9b::a00:1",
    "100::1",
    "2001::1",
    "2001:2::1",
    "2001:db8::1",
    "2002:a00:1::1",
    "3fff::1",
    "fc00::1",
    "fd00:ec2::254",
    "fe80::1",
    "fe80::1%eth0",
    "fec0::1",
    "ff02::1",
]


@pytest.mark.core
def test_only_public_addresses_are_public() -> None:
    assert [text for text in PUBLIC + NOT_PUBLIC if is_public(ip_address(text))] == PUBLIC


@pytest.mark.parametrize(
    ("ip", "port", "expected"),
    [
        ("1.1.1.1", 80, True),
        ("1.1.1.1", 443, True),
        ("1.1.1.1", 25, False),
        ("9.9.9.9", 443, False),
        ("10.1.0.1", 8443, True),
        ("10.1.2.1", 443, False),
        ("10.2.0.1", 443, False),
        ("2003::1", 443, True),
    ],
)
def test_the_operator_adds_networks(settings: Settings, ip: str, port: int, expected: bool) -> None:
    settings.OUTGOING_ALLOW = [ip_network("10.1.0.0/16")]
    settings.OUTGOING_DENY = [ip_network("9.9.9.0/24"), ip_network("10.1.2.0/24")]

    assert may_connect(ip, port) is expected


@pytest.fixture
def site() -> Iterator[Site]:
    with Site() as running:
        yield running


@pytest.fixture
def refused_site() -> Iterator[Site]:
    with Site() as running:
        yield running


@pytest.fixture
def client(site: Site) -> Iterator[Client]:
    with closing(Client(may_connect=site.is_at)) as made:
        yield made


def post(client: Client, url: str) -> Response:
    return client.post_all([Post(url, b"hello", {})])[0].result()


def test_a_request_is_sent_as_it_is_written(client: Client, site: Site) -> None:
    assert post(client, f"{site.url}/a%2Fb?c=%7E").status == 201
    assert [(one.path, one.body) for one in site.received] == [("/a%2Fb?c=%7E", b"hello")]


@pytest.mark.parametrize(
    "host", ["127.0.0.1", "localhost", "127.1", "2130706433", "[::ffff:127.0.0.1]"]
)
def test_a_refused_address_sees_no_connection(
    client: Client, refused_site: Site, host: str
) -> None:
    with pytest.raises(Refused):
        post(client, f"http://{host}:{refused_site.server_port}/")

    assert refused_site.num_connections == 0


@pytest.mark.core
def test_the_usual_guard_refuses_this_machine(site: Site) -> None:
    with closing(Client()) as client, pytest.raises(Refused):
        post(client, site.url)

    assert site.num_connections == 0


@pytest.mark.parametrize(
    "beginning",
    ["http://user:secret@", "http://user@", "ftp://", "ws://", ""],  # pragma: allowlist secret
)
def test_other_urls_are_refused(client: Client, site: Site, beginning: str) -> None:
    with pytest.raises(Refused):
        post(client, site.url.replace("http://", beginning))

    assert site.num_connections == 0


def test_a_post_follows_no_redirect(client: Client, site: Site) -> None:
    site.otherwise = respond(307, headers={"Location": f"{site.url}/other"})

    assert (post(client, site.url).status, len(site.received)) == (307, 1)


def test_no_cookie_and_no_proxy_is_used(
    client: Client, site: Site, refused_site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("http_proxy", refused_site.url)
    site.otherwise = respond(201, headers={"Set-Cookie": "a=b"})
    url = f"http://localhost:{site.server_port}/"

    assert [post(client, url).status, post(client, url).status] == [201, 201]
    assert [one.headers["Cookie"] for one in site.received] == [None, None]


@pytest.mark.parametrize(
    "route",
    [
        pytest.param(hang, id="silent"),
        pytest.param(repeat(b"HTTP/1.1 200 OK\r\nA: ", b"a", pause=0.02), id="dripping"),
        pytest.param(repeat(b"HTTP/1.1 200 OK\r\n", b"A: b\r\n"), id="endless headers"),
    ],
)
def test_a_response_that_does_not_come_fails(site: Site, route: Route) -> None:
    site.otherwise = route

    with closing(Client(may_connect=site.is_at, seconds=0.2)) as client, pytest.raises(Failed):
        post(client, site.url)


def test_a_post_does_not_wait_for_the_body(client: Client, site: Site) -> None:
    site.otherwise = repeat(b"HTTP/1.1 201 Created\r\n\r\n", b"a" * 65536)

    assert post(client, site.url).status == 201


def test_a_site_that_is_down_fails_in_plain_words(tmp_path: Path) -> None:
    with Site(Authority(tmp_path)) as site:
        pass

    with (
        closing(Client(may_connect=site.is_at)) as client,
        pytest.raises(Failed, match=r"^it accepts no connection$"),
    ):
        post(client, site.url)


def test_an_unknown_certificate_fails_without_naming_the_url(tmp_path: Path) -> None:
    with (
        Site(Authority(tmp_path)) as site,
        closing(Client(may_connect=site.is_at)) as client,
        pytest.raises(Failed, match=r"^its certificate is not valid$"),
    ):
        post(client, f"{site.url}/secret")

    assert site.received == []
