"""A busy server refuses each client in its own format. No test here may use the database."""

import json
from urllib.parse import unquote

import pytest
from pytest_django import Settings

from tests.support.servers.queues import FORM, Site, make_scope, play
from tests.support.visitors.uploading import AFTER_FILE, CONTENT_TYPE
from twitter_project.server import back_soon, request_queue

BROWSER = {"accept": "text/html", "host": "club.example"}
OWN_FORM = BROWSER | {"origin": "https://club.example", "content-type": FORM}


def refuse(line: str, headers: dict[str, str], form: bytes = b"") -> tuple[dict[str, str], str]:
    status, response_headers, [body] = back_soon.refuse(make_scope(line, headers), form)
    usual = {"Retry-After": "5", "Cache-Control": "no-store", "X-Frame-Options": "DENY"}
    assert status == 503
    assert dict(response_headers).items() >= (usual | {"Content-Length": str(len(body))}).items()
    return dict(response_headers), body.decode()


def test_each_api_gets_its_own_format() -> None:
    assert json.loads(refuse("GET /feed", {})[1])["error"]["code"] == "unavailable"
    headers, body = refuse("GET /api/v1/timelines/home", {})
    assert json.loads(body)["error"].startswith("the server is busy")
    assert headers["Access-Control-Allow-Origin"] == "*"


def test_an_allowed_origin_can_read_the_refusal(settings: Settings) -> None:
    settings.CORS_ALLOWED_ORIGINS = ["https://app.example"]
    headers, _ = refuse("GET /feed", {"origin": "https://app.example"})
    assert headers["access-control-allow-origin"] == "https://app.example"


def test_a_browser_gets_a_page_in_its_language(settings: Settings) -> None:
    settings.LANGUAGES = [("en", "English"), ("de", "Deutsch")]
    assert "<h1>Back soon</h1>" in refuse("GET /home", BROWSER)[1]
    assert "Try again</a>" not in refuse("GET /home", BROWSER | {"accept-language": "de"})[1]


def test_a_script_gets_a_reason() -> None:
    headers, _ = refuse("POST /compose", {"hx-request": "true"})
    assert unquote(headers["X-Reason"]).startswith("The site is busy")


@pytest.mark.parametrize(
    ("content_type", "form"),
    [
        (FORM, b"content=%3CHi%3E"),
        (
            CONTENT_TYPE,
            b'--part\r\nContent-Disposition: form-data; name="content"\r\n\r\n<Hi>' + AFTER_FILE,
        ),
    ],
)
def test_the_page_keeps_a_form(content_type: str, form: bytes) -> None:
    _, page = refuse("POST /compose", OWN_FORM | {"content-type": content_type}, form)
    assert 'name="content" value="&lt;Hi&gt;"' in page


@pytest.mark.parametrize(
    "header",
    [
        {"origin": "https://other.example"},
        {"origin": "null"},
        {"content-type": "multipart/form-data"},
        {"content-type": f"{FORM}; charset=latin-1"},
    ],
)
def test_the_page_does_not_repeat_a_foreign_or_unreadable_form(header: dict[str, str]) -> None:
    _, page = refuse("POST /compose", OWN_FORM | header, b"content=Hi")
    assert "<form" not in page
    assert "Reload this page" in page


@pytest.mark.parametrize(("field", "is_kept"), [(b"content", True), (b"password", False)])
def test_the_page_never_holds_a_password(
    monkeypatch: pytest.MonkeyPatch, field: bytes, is_kept: bool
) -> None:
    monkeypatch.setattr(request_queue, "MAX_WAITING", 0)

    async def story(site: Site) -> None:
        client = site.ask("POST /login", field + b"=secret", headers=OWN_FORM)
        assert await client.read_status() == 503
        assert (b"secret" in client.sent[1]["body"]) is is_kept

    play(story)
