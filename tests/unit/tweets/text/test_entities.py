"""The mentions, hashtags and links of a tweet."""

# ruff: noqa: RUF001
from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts import services as accounts_services
from accounts.models import Block, User
from common.ids import new_id
from common.redis.client import redis_client
from deploy.local import claims
from tests.support.factories import UserFactory
from tests.support.responses import assert_refused
from tests.support.samples.public_data import read_conformance
from tweets.text.entities import entities_of


def post(client: APIClient, content: str) -> Any:
    """The new tweet's entities."""
    return client.post("/tweet", {"content": content}).json()["tweet"]["entities"]


def mentions(client: APIClient, content: str) -> list[tuple[str, str]]:
    """The username and the text of each mention."""
    found = post(client, content)["mentions"]
    return [(one["username"], content[one["start"] : one["end"]]) for one in found]


def block(user: User, target: User) -> None:
    Block.objects.create(id=new_id(), user=user, target=target)


# Hashtags and links


def test_hashtags_and_links_are_those_of_twitter_text() -> None:
    for case in read_conformance("hashtags_with_indices"):
        hashtags = entities_of(case["text"], ()).hashtags
        assert [(one.tag, [one.start, one.end]) for one in hashtags] == [
            (one["hashtag"], one["indices"]) for one in case["expected"]
        ]
    for case in read_conformance("urls_with_indices"):
        urls = entities_of(case["text"], ()).urls
        assert [(one.url, [one.start, one.end]) for one in urls] == [
            (one["url"], one["indices"]) for one in case["expected"]
        ]


@pytest.mark.core
def test_an_answer_has_all_entities_by_code_points(as_alice: APIClient, bob: User) -> None:
    assert post(as_alice, "❄️ 👩‍🚀 @bob ＃雪 example.com") == {
        "mentions": [{"user_id": str(bob.id), "username": "bob", "start": 7, "end": 11}],
        "hashtags": [{"tag": "雪", "start": 12, "end": 14}],
        "urls": [{"url": "example.com", "start": 15, "end": 26}],
    }


# Mentions


@pytest.mark.parametrize(
    ("content", "found"),
    [
        ("@dr.no.", [("dr.no", "@dr.no")]),
        ("@dr.who", [("dr", "@dr")]),
        ("@dr...", [("dr", "@dr")]),
        ("@DR.NO-thanks", [("dr.no", "@DR.NO")]),
        ("@user-1a2b3c4d-", [("user-1a2b3c4d", "@user-1a2b3c4d")]),
        ("@user-1a2b", []),
        ("@dr @dr", [("dr", "@dr"), ("dr", "@dr")]),
        ("@alice: me", [("alice", "@alice")]),
        ("@nobody dr@no @ dr", []),
    ],
)
def test_a_mention_is_the_longest_run_that_names_an_account(
    as_alice: APIClient, content: str, found: list[tuple[str, str]]
) -> None:
    for name in ("dr", "dr.no", "user-1a2b3c4d"):
        UserFactory.create(username=name)
    assert mentions(as_alice, content) == found


@pytest.mark.core
def test_names_of_blocked_blocking_and_suspended_people_stay_text(
    as_alice: APIClient, alice: User, bob: User, carol: User
) -> None:
    block(alice, bob)
    block(carol, alice)
    accounts_services.suspend(user_id=UserFactory.create(username="dora").id)
    assert mentions(as_alice, "@bob @carol @dora") == []


def test_a_renamed_user_stays_mentioned(as_alice: APIClient, bob: User) -> None:
    tweet = as_alice.post("/tweet", {"content": "@bob hello"}).json()["tweet"]
    User.objects.filter(id=bob.id).update(username="robert")
    UserFactory.create(username="bob", email="new@example.com")

    edited = as_alice.patch(f"/tweet/{tweet['id']}", {"content": "hello @bob"}).json()["tweet"]

    shown = as_alice.get(f"/tweet/{tweet['id']}").json()["tweet"]
    assert shown["entities"] == edited["entities"]
    assert [one["user_id"] for one in shown["entities"]["mentions"]] == [str(bob.id)]


def test_a_mention_of_a_deleted_account_is_text(as_alice: APIClient, bob: User) -> None:
    tweet = as_alice.post("/tweet", {"content": "@bob hello"}).json()["tweet"]
    as_alice.patch(f"/tweet/{tweet['id']}", {"content": "@bob hi"})
    accounts_services.delete_user(user_id=bob.id)
    UserFactory.create(username="bob")  # as when names could be taken over
    claims.empty_redis(redis_client())

    answer = as_alice.get(f"/tweet/{tweet['id']}").json()["tweet"]
    versions = as_alice.get(f"/tweet/{tweet['id']}/history").json()["versions"]

    assert [one["entities"]["mentions"] for one in (answer, *versions)] == [[], [], []]


def test_only_the_first_50_names_are_mentions(as_alice: APIClient, bob: User) -> None:
    assert mentions(as_alice, "@bob " * 51) == mentions(as_alice, "@bob " * 50)


def test_mentions_need_accounts(as_alice: APIClient, bob: User, accounts_down: Any) -> None:
    """A tweet without its mentions would never notify them."""
    tweet = {"content": "hello", "visibility": "public"}
    accounts_down()
    assert_refused(as_alice.post("/tweet", tweet | {"content": "@bob"}), 503)
    assert as_alice.post("/tweet", tweet).status_code == 200
