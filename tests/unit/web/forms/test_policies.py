"""The pages for who may reply and quote."""

import re

import pytest

from tests.support.features.timelines import Person
from tweets.models import Draft, Tweet


@pytest.mark.parametrize(
    ("url", "reason"),
    [
        ("/@alice/{}", "takes replies only"),
        ("/compose?reply={}", "takes replies only"),
        ("/compose?quote={}", "lets nobody quote"),
    ],
)
def test_the_page_refuses_before_anybody_types(alice, bob, visit, url, reason):
    form = {"content": "Snow", "reply_policy": "mentioned", "quote_policy": "nobody"}
    visit(alice).post("/compose", form)
    html = visit(bob).get(url.format(Tweet.objects.get().id)).content.decode()
    assert reason in html
    assert "<textarea" not in html


def test_a_later_post_of_a_draft_sets_the_threads_policy(alice, visit):
    browser = visit(alice)
    url = browser.post("/compose", {"content": "a", "do": "add", "reply_policy": "following"}).url
    assert '"following" selected' in browser.get(url).content.decode()

    browser.post(url, {"content": "b", "part": "1", "opened": "new", "reply_policy": "followers"})
    assert [post.get("reply_policy") for post in Draft.objects.get().parts] == ["followers", None]


@pytest.mark.parametrize(("policy", "is_embedded"), [("everyone", True), ("nobody", False)])
def test_a_link_is_no_way_around_the_quote_policy(alice, bob, visit, settings, policy, is_embedded):
    settings.SITE_URL = "https://birds.example.com"
    id = Person(alice).post("A grey heron", quote_policy=policy)
    Person(bob).post(f"{settings.SITE_URL}/t/{id}")
    assert (b"A grey heron" in visit(bob).get("/@bob").content) is is_embedded


LIMITS = {"reply_policy": "mentioned", "quote_policy": "nobody"}
LIMIT_LABELS = ["Only people I mention (default)", "Only me (default)"]


def list_default_limits(browser, url="/home"):
    return re.findall(r'<option value="" data-shown>(.+?)<', browser.get(url).text)


def test_the_composer_names_the_default_limits(alice, visit):
    browser = visit(alice)
    browser.post("/settings/privacy", LIMITS)
    assert list_default_limits(browser) == LIMIT_LABELS
    assert list_default_limits(visit(alice)) == LIMIT_LABELS

    browser.post("/settings/privacy", dict.fromkeys(LIMITS, "everyone"))
    assert list_default_limits(browser) == []


def test_a_reply_names_only_the_limit_on_quotes(alice, bob, visit):
    browser, id = visit(alice), Person(bob).post("Snow")
    browser.post("/settings/privacy", LIMITS)
    assert list_default_limits(browser, f"/@bob/{id}") == ["Only me (default)"]


@pytest.mark.parametrize("url", ["/compose", "/settings"])
def test_a_page_learns_limits_that_were_set_elsewhere(alice, visit, url):
    browser = visit(alice)
    visit(alice).post("/settings/privacy", LIMITS)
    browser.get(url)
    assert list_default_limits(browser) == LIMIT_LABELS


def test_posting_learns_limits_that_were_set_elsewhere(alice, visit):
    browser = visit(alice)
    visit(alice).post("/settings/privacy", LIMITS)
    browser.post("/compose", {"content": "Snow"})
    assert list_default_limits(browser) == LIMIT_LABELS


def test_a_draft_names_limits_that_were_set_elsewhere(alice, visit):
    browser = visit(alice)
    url = browser.post("/compose", {"content": "Snow", "do": "add"}).url
    visit(alice).post("/settings/privacy", LIMITS)
    assert list_default_limits(browser, url) == LIMIT_LABELS


def test_a_damaged_cookie_names_no_limit(alice, visit):
    browser = visit(alice)
    browser.cookies["limits"] = "cats.dogs.mice"
    assert list_default_limits(browser) == []


def test_home_learns_the_limits_of_a_session_without_the_cookie(alice, visit):
    browser = visit(alice)
    Person(alice).client.patch("/users/me", {"reply_policy": "mentioned"})
    del browser.cookies["limits"]

    assert "Only people I mention (default)" in browser.get("/home").text
    assert browser.cookies["limits"].value == "mentioned.everyone"
