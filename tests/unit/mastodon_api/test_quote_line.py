"""A quote's content begins with a link to the quoted status, for apps that do not show quotes."""

from typing import Any

import pytest

from accounts.models import User
from mastodon_api.ids import tweet_id_of
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient

Status = dict[str, Any]


@pytest.fixture
def quoted(alices: AppClient) -> Status:
    return alices.post("statuses", status="Snow")


def quote(app: AppClient, status: Status, text: str = "look") -> Status:
    return app.post("statuses", status=text, quoted_status_id=status["id"])


def line_to(url: str) -> str:
    return f'<p class="quote-inline">RE: <a href="{url}">{url}</a></p>'


@pytest.mark.parametrize(("text", "html"), [("look", "<p>look</p>"), ("", "")])
def test_a_quote_begins_with_the_link(
    quoted: Status, alices: AppClient, bobs: AppClient, drain: Drain, text: str, html: str
) -> None:
    status = quote(bobs, quoted, text)
    drain()

    copies = [
        status,
        alices.get("timelines/public")[0],
        alices.get("notifications")[0]["status"],
        alices.get(f"statuses/{status['id']}/history")[0],
        alices.post(f"statuses/{status['id']}/reblog")["reblog"],
    ]

    assert {copy["content"] for copy in copies} == {line_to(quoted["url"]) + html}


def test_the_source_and_a_redraft_lack_the_link(quoted: Status, bobs: AppClient) -> None:
    path = f"statuses/{quote(bobs, quoted)['id']}"

    assert bobs.get(f"{path}/source")["text"] == bobs.delete(path)["text"] == "look"


def test_a_nested_quote_links_by_the_id_alone(
    quoted: Status, bobs: AppClient, carols: AppClient
) -> None:
    url = quoted["url"].replace("/@alice/", "/t/")

    nested = quote(carols, quote(bobs, quoted))["quote"]["quoted_status"]

    assert nested["content"] == line_to(url) + "<p>look</p>"
    assert carols.client.get(url, follow=True).status_code == 200


def test_only_a_reader_of_the_quoted_status_gets_the_link(
    quoted: Status, carol: User, alices: AppClient, bobs: AppClient, carols: AppClient
) -> None:
    alices.post(f"accounts/{carol.id}/block")
    id = quote(bobs, quoted)["id"]

    assert "quote-inline" in alices.get("statuses", id=[id])[0]["content"]
    assert carols.get("statuses", id=[id])[0]["content"] == "<p>look</p>"
    assert carols.get(f"statuses/{id}/history")[0]["content"] == "<p>look</p>"


@pytest.mark.parametrize("action", ["DELETE {quoted}", "POST {quoted}/quotes/{quote}/revoke"])
def test_the_link_goes_with_the_quoted_status(
    transactional_db: None, quoted: Status, alices: AppClient, bobs: AppClient, action: str
) -> None:
    id = quote(bobs, quoted)["id"]
    method, path = action.format(quoted=quoted["id"], quote=id).split()

    alices.ask(method, f"statuses/{path}")

    assert bobs.get(f"statuses/{id}")["content"] == "<p>look</p>"


def test_a_text_with_the_link_gets_no_second_link(quoted: Status, bobs: AppClient) -> None:
    assert "quote-inline" not in quote(bobs, quoted, f"see {quoted['url']}")["content"]


@pytest.mark.parametrize(
    "text", ["look", "look\n\nRE: {url}", "RE: {url} look", "look\n\nRE: https://far.example/other"]
)
def test_a_remote_quote_has_one_link(alices: AppClient, text: str) -> None:
    dora = make_remote_user()
    original = make_remote_tweet(dora)
    fields = {"quote_url": original.uri, "quoted_id": original.id, "consent": "given"}
    tweet = make_remote_tweet(dora, text.format(url=original.url), **fields)

    status = alices.get(f"statuses/{tweet.id}")

    assert tweet_id_of(int(status["quote"]["quoted_status"]["id"])) == original.id
    assert status["content"].count("RE: ") == 1
