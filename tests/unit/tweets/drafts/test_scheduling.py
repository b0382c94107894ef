"""A scheduled draft is posted at its time, once, or its author learns why not."""

from datetime import timedelta
from functools import partial

import pytest
from django.utils import timezone
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services as accounts
from accounts.models import User
from common.errors import Conflict, Unavailable
from tests.support.channels import outage_of
from tests.support.features.drafts import DRAFTS, body_of, later, make_due, posted, schedule
from tests.support.features.uploads import make_image
from tests.support.fixture_types import Drain
from tests.support.races import run_concurrently
from tweets.models import Draft, OpenPoll, Tweet
from tweets.services import threads
from tweets.services.drafts import saving
from tweets.services.scheduling import post_due_drafts


@pytest.mark.core
def test_it_is_posted_at_its_time_and_its_poll_begins_then(as_alice: APIClient) -> None:
    schedule(as_alice, "a", {"content": "b", "poll": {"options": ["x", "y"], "expires_in": 600}})
    post_due_drafts()
    assert posted() == []

    began = timezone.now()
    make_due()
    post_due_drafts()
    post_due_drafts()

    assert (posted(), Draft.objects.count()) == (["a", "b"], 0)
    assert OpenPoll.objects.get().expires_at >= began + timedelta(seconds=600)


def test_a_failure_keeps_the_draft_and_notifies_until_it_is_changed(
    as_alice: APIClient, tweet: Tweet, drain: Drain
) -> None:
    def notified() -> list[str]:
        drain()
        found = as_alice.get("/users/me/notifications").json()["notifications"]
        return [one["kind"] for one in found]

    schedule(as_alice, "too late", reply_to=str(tweet.id))
    as_alice.delete(f"/tweet/{tweet.id}")
    make_due()
    post_due_drafts()

    [kept] = as_alice.get(DRAFTS).json()["drafts"]
    assert (kept["parts"], posted()) == ([{"content": "too late"}], [])
    assert kept["failure"] == "reply_to: the tweet to answer is unavailable"
    assert notified() == ["draft_failed"]

    as_alice.patch(f"{DRAFTS}/{kept['id']}", {"reply_to": ""})
    assert notified() == []


def test_a_suspended_author_posts_nothing(as_alice: APIClient, alice: User) -> None:
    schedule(as_alice, "spam")
    accounts.suspend(user_id=alice.id)
    make_due()
    post_due_drafts()
    assert posted() == []
    assert "suspended" in Draft.objects.get(scheduled_at=None).failure


def test_an_outage_delays_only_the_drafts_that_need_the_service(
    as_alice: APIClient, alice: User, settings: Settings
) -> None:
    schedule(as_alice, {"content": "picture", "media_ids": [str(make_image(alice.id).id)]})
    schedule(as_alice, "text")
    make_due()

    with outage_of("accounts", settings), pytest.raises(Unavailable):
        post_due_drafts()
    with outage_of("media", settings):
        post_due_drafts()
    assert posted() == ["text"]

    make_due()
    post_due_drafts()
    assert posted() == ["text", "picture"]


def test_an_unreadable_draft_holds_up_no_other(as_alice: APIClient) -> None:
    Draft.objects.filter(id=schedule(as_alice, "a")["id"]).update(parts=[{}])
    schedule(as_alice, "b")
    make_due()
    post_due_drafts()
    assert posted() == ["b"]
    assert Draft.objects.get().failure


def test_unlocking_the_account_does_not_widen_it(as_alice: APIClient, alice: User) -> None:
    as_alice.patch("/users/me", {"locked": True})
    assert schedule(as_alice, "a")["visibility"] == "followers"


@pytest.mark.parametrize(("visibility", "name"), [("mentioned", "bob"), ("followers", "unused")])
def test_the_new_owner_of_a_name_gets_no_private_text(
    as_alice: APIClient, bob: User, carol: User, visibility: str, name: str
) -> None:
    secret = f"a secret, @{name}."
    path = f"{DRAFTS}/{schedule(as_alice, secret, visibility=visibility)['id']}"
    schedule(as_alice, f"@{name} in public")
    User.objects.filter(id=bob.id).update(username="robert")
    User.objects.filter(id=carol.id).update(username=name)

    assert as_alice.patch(path, {"scheduled_at": later(hours=2)}).status_code == 422
    make_due()
    post_due_drafts()
    assert posted() == [f"@{name} in public"]
    assert Draft.objects.get().failure.startswith(f"@{name} no longer means")

    as_alice.patch(path, {"scheduled_at": later(hours=2)})
    make_due()
    post_due_drafts()
    assert secret in posted()


def test_a_text_that_was_replaced_meanwhile_is_not_posted(as_alice: APIClient) -> None:
    read = Draft.objects.get(id=schedule(as_alice, "typo")["id"])
    as_alice.patch(f"{DRAFTS}/{read.id}", body_of("mended"))
    with pytest.raises(Conflict):
        saving.replace_by_tweets(read, saving.prepare(read))


@pytest.mark.core
@pytest.mark.usefixtures("transactional_db")
def test_parallel_relays_and_requests_post_once(as_alice: APIClient, alice: User) -> None:
    texts = [str(number) for number in range(30)]
    for text in texts:
        schedule(as_alice, text)
    texts += [part["content"] for part in schedule(as_alice, "a thread", "of two")["parts"]]
    make_due()
    assert run_concurrently([post_due_drafts] * 3) == [None] * 3
    assert posted() == texts

    post = partial(threads.post_thread, user_id=alice.id, idempotency_key="k", **body_of("a", "b"))
    first, *others = run_concurrently([post] * 4)
    assert (others, posted()) == ([first] * 3, [*texts, "a", "b"])
