"""Every list comes from the cache, and shows a change before any worker has run."""

from collections.abc import Callable
from functools import partial
from typing import Any, NamedTuple

import pytest
from django.test import TestCase

from accounts import services as accounts
from accounts.models import User
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient

committing = partial(TestCase.captureOnCommitCallbacks, execute=True)

LISTS = ("home", "public", "hashtag", "profile", "thread", "notifications", "bookmarks")
NOWHERE = dict.fromkeys(LISTS)


class Scene(NamedTuple):
    """Alice has continued her own tweet, and bob finds that reply on each list."""

    id: str
    lists: dict[str, Callable[[], list[Any]]]

    def read(self, field: str) -> dict[str, Any]:
        """Returns the reply's field by list, or None where the reply is missing."""
        return {
            name: next((status[field] for status in read() if status["id"] == self.id), None)
            for name, read in self.lists.items()
        }


@pytest.fixture
def scene(alices: AppClient, bobs: AppClient, alice: User, carol: User, drain: Drain) -> Scene:
    with committing():
        bobs.post(f"accounts/{alice.id}/follow")
    first = alices.post("statuses", status="Winter")["id"]
    id = alices.post("statuses", status="@bob @carol #snow", in_reply_to_id=first)["id"]
    bobs.post(f"statuses/{id}/bookmark")
    drain()

    def read(path: str, key: str = "") -> list[Any]:
        response = bobs.ask("GET", path)
        if response.status_code == 404:
            return []
        return response.json()[key] if key else response.json()

    lists = {
        "home": partial(read, "timelines/home"),
        "public": partial(read, "timelines/public"),
        "hashtag": partial(read, "timelines/tag/snow"),
        "profile": partial(read, f"accounts/{alice.id}/statuses?exclude_replies=true"),
        "thread": partial(read, f"statuses/{first}/context", "descendants"),
        "notifications": lambda: [item["status"] for item in read("notifications")],
        "bookmarks": partial(read, "bookmarks"),
    }
    made = Scene(id, lists)
    assert made.read("id") == made.read("id") == dict.fromkeys(LISTS, id)
    return made


def test_a_warm_list_asks_the_database_only_for_ids(
    scene: Scene, django_assert_num_queries: Any
) -> None:
    queries = dict.fromkeys(LISTS, 1) | {"home": 0, "thread": 2, "notifications": 2}
    for name, read in scene.lists.items():
        with django_assert_num_queries(queries[name], info=name):
            read()


def test_a_deletion_counts_at_once(scene: Scene, alices: AppClient) -> None:
    with committing():
        alices.delete(f"statuses/{scene.id}")

    assert scene.read("id") == NOWHERE


@pytest.mark.core
def test_a_block_counts_at_once(scene: Scene, alices: AppClient, bob: User) -> None:
    with committing():
        alices.post(f"accounts/{bob.id}/block")

    assert scene.read("id") == NOWHERE


def test_a_suspension_counts_at_once(scene: Scene, alice: User) -> None:
    with committing():
        accounts.suspend(user_id=alice.id)

    assert scene.read("id") == NOWHERE


def test_an_edit_and_a_like_count_at_once(scene: Scene, alices: AppClient, bobs: AppClient) -> None:
    with committing():
        alices.put(f"statuses/{scene.id}", status="@bob #snow", spoiler_text="cold")
    assert scene.read("spoiler_text") == dict.fromkeys(LISTS, "cold")

    with committing():
        bobs.post(f"statuses/{scene.id}/favourite")
    assert scene.read("favourited") == dict.fromkeys(LISTS, True)


def test_a_mention_follows_its_account(scene: Scene, carol: User) -> None:
    def read_names() -> list[list[str]]:
        return [[user["acct"] for user in users] for users in scene.read("mentions").values()]

    with committing():
        accounts.suspend(user_id=carol.id)
    assert read_names() == [["bob"]] * len(LISTS)

    with committing():
        accounts.restore(user_id=carol.id)
    assert read_names() == [["bob", "carol"]] * len(LISTS)


def test_a_lock_hides_a_repost_from_strangers_even_by_its_id(
    alices: AppClient, bobs: AppClient, carols: AppClient, guest: AppClient
) -> None:
    tweet = alices.post("statuses", status="Winter")
    path = "statuses/" + bobs.post(f"statuses/{tweet['id']}/reblog")["id"]
    assert carols.get(path) == carols.get(path)

    with committing():
        bobs.patch("accounts/update_credentials", locked=True)

    for _ in ("cold", "warm"):
        codes = [app.ask("GET", path).status_code for app in (alices, bobs, carols, guest)]
        assert codes == [200, 200, 404, 404]


def test_no_reader_gets_the_status_that_was_made_for_another(
    alices: AppClient, bobs: AppClient, carols: AppClient, guest: AppClient, drain: Drain
) -> None:
    """A single status is not memoized, so it is the reference."""
    poll = alices.post("statuses", status="Tea?", poll={"options": ["a", "b"], "expires_in": 600})
    quote = bobs.post("statuses", status='{"user_id":"7"} \\u0000', quoted_status_id=poll["id"])
    repost = carols.post(f"statuses/{quote['id']}/reblog")
    carols.post(f"statuses/{poll['id']}/favourite")
    drain()
    ids = [poll["id"], quote["id"], repost["id"]]

    for app in (alices, bobs, carols, guest) * 2:
        listed = app.get("statuses", id=ids)
        assert listed == [app.get(f"statuses/{id}") for id in ids]
        assert listed[1]["quote"]["quoted_status"] == listed[0]
