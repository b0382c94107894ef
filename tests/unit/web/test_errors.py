"""How the pages word and mark errors."""

from html import unescape
from urllib.parse import unquote

import pytest

from accounts.models import User
from tests.unit.web.conftest import Visit

INVISIBLE = "\u200b"


@pytest.mark.parametrize(
    ("form", "field", "reason"),
    [
        ({"content": INVISIBLE}, "content", "The text must not be empty"),
        ({"content_warning": "x" * 501}, "content_warning", "The warning must have at most"),
        ({"poll_1": "Yes"}, "poll", "A poll needs at least 2 options"),
        ({"poll_1": "Yes", "poll_2": "x" * 200}, "poll", "The poll's options must"),
        ({"reply_policy": "cats"}, "reply_policy", "The reply policy must"),
    ],
)
def test_a_refusal_names_its_field(
    alice: User, visit: Visit, form: dict[str, str], field: str, reason: str
) -> None:
    browser, form = visit(alice), {"content": "Tea?"} | form

    partial = browser.post("/compose", form, headers={"hx-request": "true"})
    page = browser.post("/compose", form)

    assert unquote(partial["X-Reason"]).startswith(reason)
    assert partial["X-Field"] == field
    assert reason in unescape(page.text)


def test_an_error_after_a_redirect_is_an_alert(alice: User, visit: Visit) -> None:
    browser = visit(alice)
    url = browser.post("/compose", {"content": "x" * 281, "do": "add"}).url
    form = {"content": "Short", "part": "1", "opened": "new", "do": "post"}

    page = browser.post(url, form, follow=True)

    assert 'class="note bad" role="alert">Saved, but not posted' in page.text
