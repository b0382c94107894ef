"""A busy server drops abandoned reads, refuses what it cannot serve, and keeps crowds apart."""

import pytest
from prometheus_client import REGISTRY

from common.limits.media import MAX_ARRIVING_UPLOADS
from tests.support.servers.queues import FORM, Site, make_scope, play
from tests.support.visitors.uploading import AFTER_FILE, BEFORE_FILE, CONTENT_TYPE
from twitter_project.server import request_queue, threaded_wsgi

JSON = "application/json"


def multipart(name: bytes, value: bytes) -> bytes:
    return (
        b'--part\r\nContent-Disposition: form-data; name="%b"\r\n\r\n%b' % (name, value)
        + AFTER_FILE
    )


def count_refusals() -> float:
    return REGISTRY.get_sample_value("microblog_requests_refused_total", {"queue": "request"}) or 0


@pytest.mark.parametrize("path", ["/home", "/static/a.js"])
def test_an_abandoned_read_is_dropped(path: str) -> None:
    async def story(site: Site) -> None:
        site.ask("GET /?hold")
        abandoned, waiting = site.ask(f"GET {path}"), site.ask("GET /waiting")
        abandoned.leave()
        assert await abandoned.read_status() is None
        site.release.set()
        assert await waiting.read_status() == 200
        assert site.served == ["/waiting"]

    play(story)


def test_only_an_abandoned_write_outlasts_the_time_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(threaded_wsgi, "MAX_WAIT_SECONDS", 0.01)

    async def story(site: Site) -> None:
        running, abandoned = site.ask("GET /?hold"), site.ask("POST /abandoned", b"content=Hi")
        abandoned.leave()
        waiting = [site.ask(line) for line in ("POST /tweet", "GET /home", "GET /static/a.js")]
        assert [await client.read_status() for client in waiting] == [503] * 3
        site.release.set()
        assert await running.read_status() == 200
        await abandoned.task
        assert await site.ask("GET /later").read_status() == 200
        assert site.served == ["/abandoned", "/later"]

    play(story)


def test_an_abandoned_log_in_is_dropped() -> None:
    async def story(site: Site) -> None:
        for _ in range(3):
            site.ask("POST /?hold", b"password=secret")
        abandoned = site.ask("POST /abandoned", b"password=secret")
        abandoned.leave()
        assert await abandoned.read_status() is None
        site.release.set()
        assert await site.ask("POST /login", b"password=secret").read_status() == 200
        assert site.served == ["/login"]

    play(story)


def test_reads_are_refused_before_writes_and_files(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(request_queue, "MAX_EXPECTED_READ_SECONDS", 0)

    async def story(site: Site) -> None:
        await site.ask("GET /timed").task
        site.ask("GET /?hold")
        lines = ("GET /first", "GET /second", "POST /tweet", "GET /static/a.js")
        _, second, _, last = map(site.ask, lines)
        assert await second.read_status() == 503
        assert (await site.server.get_response(make_scope("GET /live", {}))).status == 503
        site.release.set()
        await last.task
        assert site.served == ["/timed", "/first", "/tweet", "/static/a.js"]

    play(story)


def test_tickets_are_refused_before_reads(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(request_queue, "MAX_WAITING_FOR_REPEATED", 1)

    async def story(site: Site) -> None:
        site.ask("GET /?hold")
        _, ticket, last = map(site.ask, ("GET /first", "POST /ticket", "GET /home"))
        assert await ticket.read_status() == 503
        site.release.set()
        assert await last.read_status() == 200

    play(story)


def test_a_full_queue_counts_each_refusal_and_logs_once(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(request_queue, "MAX_WAITING", 2)
    before = count_refusals()

    async def story(site: Site) -> None:
        site.ask("GET /?hold")
        clients = [site.ask("POST /tweet") for _ in range(5)]
        await clients[-1].task
        site.release.set()
        assert [await client.read_status() for client in clients] == [200, 200, 503, 503, 503]

    play(story)
    assert count_refusals() - before == 3
    assert caplog.text.count("the server is busy") == 1


@pytest.mark.parametrize("path", ["/health", "/ready"])
def test_a_probe_does_not_wait_for_other_requests(path: str) -> None:
    async def story(site: Site) -> None:
        site.ask("GET /?hold")
        assert await site.ask(f"GET {path}").read_status() == 200

    play(story)


@pytest.mark.parametrize(
    ("path", "body", "content_type"),
    [
        ("/login", b"email=alice&password=secret", FORM),
        ("/login", b"email=alice&pass%77ord=secret", FORM),
        ("/users/login", rb'{"pass\u0077ord": "secret"}', JSON),
        ("/forgot", b"new_password=secret&link=x", FORM),
        ("/admin/password_change/", b"new_password1=secret", FORM),
        ("/users/login", b'{"email": "alice", "password": "secret"}', JSON),
        ("/oauth/token", multipart(b"password", b"secret"), CONTENT_TYPE),
    ],
)
def test_only_those_who_log_in_wait(path: str, body: bytes, content_type: str) -> None:
    async def story(site: Site) -> None:
        crowd = [site.ask(f"POST {path}?hold", body, content_type) for _ in range(300)]
        assert await site.ask("GET /home").read_status() == 200
        site.release.set()
        assert {await client.read_status() for client in crowd} == {200}

    play(story)


@pytest.mark.parametrize(
    ("body", "content_type"),
    [
        (b"content=my+password%3Dsecret&password=", FORM),
        (b'{"content": "my \\"password\\": \\"secret\\""}', JSON),
        (multipart(b"content", b"my password"), CONTENT_TYPE),
    ],
)
def test_a_text_about_passwords_is_no_log_in(body: bytes, content_type: str) -> None:
    async def story(site: Site) -> None:
        for _ in range(10):
            site.ask("POST /login?hold", b"password=secret")
        assert await site.ask("POST /compose", body, content_type).read_status() == 200

    play(story)


def test_further_uploads_wait_but_a_form_without_a_file_does_not() -> None:
    small, large = (BEFORE_FILE + bytes(size) + AFTER_FILE for size in (10, 100_000))
    no_file = BEFORE_FILE.replace(b"a.png", b"") + AFTER_FILE

    async def story(site: Site) -> None:
        for _ in range(MAX_ARRIVING_UPLOADS):
            site.ask("POST /media?hold", small, CONTENT_TYPE)
        waiting = site.ask("POST /media", large, CONTENT_TYPE)
        assert await site.ask("POST /compose", no_file, CONTENT_TYPE).read_status() == 200
        assert site.served == ["/compose"]
        assert not waiting.received.empty()  # its body is unread
        waiting.leave()
        site.release.set()
        assert await waiting.read_status() == 200

    play(story)
