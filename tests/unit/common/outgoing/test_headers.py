"""Responses may have long headers and many of them, within limits."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from common.outgoing.client import Client, Download, Failed, Post
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Site, respond

HTML = {"Content-Type": "text/html"}
ALLOWED = {
    "long": {"Content-Security-Policy": "a" * 64_000},
    "many": {f"Link-{n}": "a" for n in range(240)},
}
EXCESSIVE = {
    "too long": {"Link": "a" * 66_000},
    "too many": {f"Link-{n}": "a" for n in range(260)},
    "too long together": {f"Link-{n}": "a" * 60_000 for n in range(20)},
}


@pytest.fixture(params=["http", "https"])
def site(
    request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Site]:
    authority = Authority(tmp_path) if request.param == "https" else None
    if authority:
        monkeypatch.setenv("SSL_CERT_FILE", str(authority.file))
    with Site(authority) as running:
        yield running


@pytest.fixture
def client(site: Site) -> Iterator[Client]:
    with closing(Client(may_connect=site.is_at)) as made:
        yield made


def download(client: Client, site: Site, file: Path) -> Download:
    return client.download(
        site.url, file, max_bytes={"text/html": 2_000_000}, user_agent="bot"
    ).result()


@pytest.mark.parametrize("headers", ALLOWED.values(), ids=ALLOWED)
def test_large_headers_are_read(
    client: Client, site: Site, tmp_path: Path, headers: dict[str, str]
) -> None:
    body, file = b"a" * 1_000_000, tmp_path / "page"
    site.otherwise = respond(200, body, HTML | headers)

    download(client, site, file)
    [posted] = client.post_all([Post(site.url, b"hello", {})])

    assert file.read_bytes() == body
    assert posted.result().status == 200


@pytest.mark.parametrize("headers", EXCESSIVE.values(), ids=EXCESSIVE)
def test_excessive_headers_fail(client: Client, site: Site, headers: dict[str, str]) -> None:
    site.otherwise = respond(201, headers=headers)

    with pytest.raises(Failed):
        client.post_all([Post(site.url, b"hello", {})])[0].result()


@pytest.mark.parametrize(("status", "name"), [(200, "Content-Type"), (302, "Location")])
def test_a_long_header_is_not_parsed(
    client: Client, site: Site, tmp_path: Path, status: int, name: str
) -> None:
    site.otherwise = respond(status, headers={name: "text/html;a=" + "a" * 9000})

    with pytest.raises(Failed, match=f"its {name} is too long"):
        download(client, site, tmp_path / "page")
