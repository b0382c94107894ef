"""A member keeps their tweets out of other people's searches."""

from collections.abc import Callable

import pytest
from rest_framework.test import APIClient

from accounts import services
from accounts.models import Block, User
from hydration.audit import find_stale, iter_cached
from hydration.codec import relations_key
from hydration.unsearchable import HIDING_KEY
from tests.support.features.timelines import Person
from tests.support.visitors.third_party import app_of
from tests.unit.web.conftest import visit  # noqa: F401 fixture

pytestmark = pytest.mark.django_db(transaction=True)  # a commit invalidates the cache

PRIVACY = "/settings/privacy"


@pytest.fixture
def post(drain, refresh):
    def post(client, *texts):
        for text in texts:
            client.post("/tweet", {"content": text})
        drain()
        refresh()

    return post


def search(client, query):
    page = client.get("/search", {"q": query}).json()
    return [tweet["content"] for tweet in page["results"]], page["total"]


@pytest.mark.parametrize("query", ["otter", "#river", "from:alice", "otter OR heron", '"an otter"'])
def test_only_the_author_finds_them_at_once(as_alice, as_bob, post, query):
    post(as_alice, "an otter #river")
    found = (["an otter #river"], 1)
    assert search(as_bob, query) == found

    as_alice.patch("/users/me", {"hides_from_search": True})
    assert (search(as_bob, query), search(as_alice, query)) == (([], 0), found)

    as_alice.patch("/users/me", {"hides_from_search": False})
    assert search(as_bob, query) == found


def test_hashtags_and_tweets_about_the_author_stay(alice, bob, as_alice, as_bob, post):
    as_alice.patch("/users/me", {"hides_from_search": True})
    post(as_alice, "an otter #river")
    [status] = app_of(bob).get("timelines/tag/river")
    app_of(bob).post("statuses", status="@alice nice otter", quoted_status_id=status["id"])
    post(as_bob)

    assert search(as_bob, "otter") == search(as_bob, "@alice") == (["@alice nice otter"], 1)


def test_an_app_pages_past_them(carol, as_alice, as_bob, post):
    as_alice.patch("/users/me", {"hides_from_search": True})
    for number in range(3):
        post(as_bob, f"otter {number}")
        post(as_alice, "otter", "otter")
    app = app_of(carol)

    pages = [app.get("/api/v2/search", q="otter", limit=2, offset=n)["statuses"] for n in (0, 2, 4)]

    texts = [status["content"] for page in pages for status in page]
    assert sorted(texts) == [f"<p>otter {number}</p>" for number in range(3)]


def test_the_page_has_the_switch(alice, bob, as_alice, post, visit):  # noqa: F811 fixture
    post(as_alice, "a rare otter")
    browser = visit(alice)
    assert 'name="searchable" checked' in browser.get(PRIVACY).text

    browser.post(PRIVACY)
    browser.post(PRIVACY, {})  # a page from before the upgrade

    assert 'name="searchable" checked' not in browser.get(PRIVACY).text
    pages = [visit(user).get("/explore?q=otter") for user in (alice, bob)]
    assert ["rare" in page.text for page in pages] == [True, False]


def test_excluding_the_author_leaves_their_tweets_out_of_the_total(
    as_alice: APIClient, as_bob: APIClient, post: Callable[..., None]
) -> None:
    as_alice.patch("/users/me", {"hides_from_search": True})
    post(as_alice, "otter 1", "otter 2")
    post(as_bob, "otter 3")

    page = as_bob.get("/search", {"q": "otter -from:alice", "sort": "newest", "limit": 1}).json()

    assert (page["count"], page["total"]) == (1, 1)


@pytest.mark.parametrize("reason", ["blocks", "is blocked", "hides"])
def test_nothing_tells_a_right_guess_from_a_wrong_one(
    alice,
    bob,
    as_alice,
    as_bob,
    post,
    visit,  # noqa: F811 fixture
    reason,
):
    post(as_alice, "secret otter plan", "secret otter plan")
    assert search(as_bob, "otter")[1] == 2
    if reason == "hides":
        as_alice.patch("/users/me", {"hides_from_search": True})
    else:
        user, target = (alice, bob) if reason == "blocks" else (bob, alice)
        services.block(user_id=user.id, target_id=target.id)

    for offset in (0, 1):
        query = {"q": '"secret otter"', "offset": offset, "limit": 1}
        page = as_bob.get("/search", query).json()
        assert (page["total"], page["next"]) == (0, None)
    assert "muted words" not in visit(bob).get("/explore?q=otter").text


def test_the_page_names_muted_words_if_they_removed_a_hit(bob, as_alice, post, visit):  # noqa: F811 fixture
    post(as_alice, "a rare otter")
    Person(bob).mute_word("rare")
    assert "muted words hide" in visit(bob).get("/explore?q=otter").text


def test_the_audit_finds_stale_lists_of_unsearchable_authors(alice, bob, as_bob):
    search(as_bob, "otter")
    User.objects.filter(id=alice.id).update(hides_from_search=True)
    Block.objects.create(id=1, user=alice, target=bob)

    stale = {name for names in iter_cached() for name, _ in find_stale(names)}

    assert stale == {HIDING_KEY, relations_key(bob.id)}
