"""The pages of a members-only site. `access/test_members_only.py` requests every route."""

import pytest
from django.test import Client
from pytest_django import Settings

from accounts.models import User
from tests.support.factories import TweetFactory
from tests.support.visitors.third_party import AppClient, app_of
from tests.unit.web.conftest import Visit


@pytest.fixture(autouse=True)
def _members_only(settings: Settings, db: None) -> None:
    settings.MEMBERS_ONLY, settings.REGISTRATION = True, "closed"


@pytest.mark.parametrize(
    "path", ["/", "/login", "/signup", "/signup?sent=1", "/about", "/settings"]
)
def test_a_strangers_page_links_to_nothing_that_is_closed(path: str) -> None:
    response = Client().get(path)

    assert response.status_code == 200
    assert '"/explore' not in response.text
    assert '"/sidebar"' not in response.text


@pytest.mark.core
def test_a_shared_link_leads_to_the_log_in_and_back() -> None:
    assert Client().get("/@alice/12")["Location"] == "/login?next=/%40alice/12"


@pytest.mark.parametrize("path", ["/@alice", "/tags/snow"])
def test_a_member_gets_no_rss(path: str, alice: User, visit: Visit) -> None:
    client = visit(alice)

    assert client.get(f"{path}/rss").status_code == 404
    assert client.get(path).status_code == 200
    assert "/rss" not in client.get(path).text


@pytest.mark.parametrize("path", ["/compose", "/settings/privacy", "/settings/data", "/@alice/{}"])
def test_the_widest_audience_is_called_members(path: str, alice: User, visit: Visit) -> None:
    tweet = TweetFactory.create(user_id=alice.id)

    page = visit(alice).get(path.format(tweet.id)).text

    assert "Members" in page
    assert "Everyone" not in page


def test_a_member_can_report_the_tweets_of_a_blocked_user(
    alice: User, bob: User, visit: Visit
) -> None:
    TweetFactory.create(user_id=bob.id, content="An insult")
    TweetFactory.create(user_id=bob.id, content="A secret", visibility="followers")
    client = visit(alice)
    client.post("/@bob/block")
    assert "An insult" not in client.get("/@bob").text

    page = client.get("/@bob/report").text

    assert "An insult" in page
    assert "A secret" not in page


def test_about_warns_if_anybody_can_join(settings: Settings) -> None:
    assert "anybody can join" not in Client().get("/about").text
    settings.REGISTRATION = "open"
    assert "anybody can join" in Client().get("/about").text


def test_programs_learn_that_reading_needs_a_user(alice: User) -> None:
    access = AppClient().get("/api/v2/instance")["configuration"]["timelines_access"]

    assert access["live_feeds"]["local"] == access["hashtag_feeds"]["local"] == "authenticated"
    assert AppClient().get("instance")["stats"]["user_count"] == 0
    assert Client().get("/site").json()["members_only"] is True


@pytest.mark.parametrize(
    "path",
    [
        *("timelines/public", "trends/statuses", "trends/tags", "trends", "tags/snow"),
        *("accounts/{}", "accounts/{}/statuses", "accounts/{}/featured_tags"),
        "accounts/lookup?acct=alice",
    ],
)
def test_a_members_app_reads_what_a_public_site_shows_to_all(path: str, alice: User) -> None:
    assert app_of(alice).ask("GET", path.format(alice.id)).status_code == 200
