"""`TWEET_LENGTH` applies to each way of writing a tweet."""

from itertools import product
from pathlib import Path
from string import ascii_lowercase

import pytest
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts.models import User
from grpc_services.channels import MAX_MESSAGE_BYTES
from grpc_services.clients.calls import MAX_IDS
from grpc_services.generated.tweet_service_pb2 import GetTweetsReq
from tests.support.commands import run
from tests.support.factories import TweetFactory
from tests.support.features.drafts import DRAFTS, body_of, make_due, posted, save, schedule
from tests.support.fixture_types import Drain, SignIn
from tests.unit.web.conftest import Visit
from tweets.servicer import TweetServicer
from tweets.services.scheduling import post_due_drafts

TAGS = ["".join(letters) for letters in product(ascii_lowercase, repeat=2)][:500]


@pytest.fixture(autouse=True)
def _longest(settings: Settings) -> None:
    settings.TWEET_LENGTH = 2000


@pytest.mark.core
def test_a_tweet_may_have_the_sites_length(as_alice: APIClient) -> None:
    accepted, refused = (as_alice.post("/tweet", {"content": "a" * n}) for n in (2000, 2001))

    assert (accepted.status_code, refused.status_code) == (200, 422)
    assert "at most 2000 characters" in refused.text
    assert as_alice.get("/site").json()["tweet_length"] == 2000


@pytest.mark.slow
@pytest.mark.parametrize("value", ["279", "2001", "long"])
def test_another_value_stops_the_start(value: str, tmp_path: Path) -> None:
    result = run(
        "manage.py", "check", environment={"TWEET_LENGTH": value, "DATA_DIR": str(tmp_path)}
    )

    assert result.returncode == 1
    assert "TWEET_LENGTH" in result.stderr
    assert "Traceback" not in result.stderr


def test_a_thread_counts_7000_at_most(as_alice: APIClient) -> None:
    posts = ["a" * 1750] * 4

    refused = as_alice.post("/threads", body_of(*posts, "b"))

    assert (refused.status_code, posted()) == (422, [])
    assert "parts: must be at most 7000" in refused.text
    assert as_alice.post("/threads", body_of(*posts)).status_code == 200


def test_a_page_says_that_a_thread_is_too_long(
    as_alice: APIClient, alice: User, visit: Visit
) -> None:
    draft = save(as_alice, *["a" * 2000] * 4)

    page = visit(alice).post(f"/drafts/{draft['id']}/publish", follow=True)

    assert "at most 7000" in page.text


def test_an_edit_may_be_as_long_as_the_tweet(
    as_alice: APIClient, alice: User, settings: Settings, visit: Visit
) -> None:
    settings.TWEET_LENGTH = 280
    tweet = TweetFactory.create(user_id=alice.id, content="a" * 479, imported=True)

    assert 'data-length="479"' in visit(alice).get(f"/@alice/{tweet.id}/edit").text
    assert as_alice.patch(f"/tweet/{tweet.id}", {"content": "b" * 479}).status_code == 200
    assert "at most 479" in as_alice.patch(f"/tweet/{tweet.id}", {"content": "b" * 480}).text


def test_a_scheduled_tweet_that_has_become_too_long_stays_a_draft(
    as_alice: APIClient, settings: Settings
) -> None:
    schedule(as_alice, "a" * 500)
    settings.TWEET_LENGTH = 280

    make_due()
    post_due_drafts()

    [draft] = as_alice.get(DRAFTS).json()["drafts"]
    assert (draft["parts"], posted()) == ([{"content": "a" * 500}], [])
    assert "at most 280" in draft["failure"]


def test_a_tweet_of_500_hashtags_reaches_the_followers_of_the_first_100(
    as_alice: APIClient, bob: User, sign_in: SignIn, drain: Drain
) -> None:
    as_bob = sign_in(bob)
    as_bob.post(f"/tags/{TAGS[99]}/follow")
    drain()
    assert as_bob.get("/feed").json()["tweets"] == []

    tweet = as_alice.post("/tweet", {"content": "#" + " #".join(TAGS)}).json()["tweet"]
    drain()

    assert [item["id"] for item in as_bob.get("/feed").json()["tweets"]] == [tweet["id"]]


def test_a_batch_of_tweets_full_of_hashtags_fits_a_grpc_message(as_alice: APIClient) -> None:
    tweet = as_alice.post("/tweet", {"content": "#ก " * 667}).json()["tweet"]

    response = TweetServicer().GetTweets(GetTweetsReq(tweet_ids=[tweet["id"]]), None)

    assert 2000 < response.ByteSize() < MAX_MESSAGE_BYTES / MAX_IDS


def test_a_word_of_over_280_letters_is_no_hashtag(as_alice: APIClient) -> None:
    tweet = as_alice.post("/tweet", {"content": "#" + "ก" * 1999}).json()["tweet"]

    assert tweet["entities"]["hashtags"] == []


@pytest.mark.parametrize("path", ["/drafts", "/notifications"])
def test_a_page_that_only_refers_to_a_long_text_cuts_it(
    path: str,
    as_alice: APIClient,
    alice: User,
    bob: User,
    sign_in: SignIn,
    visit: Visit,
    drain: Drain,
) -> None:
    text = f"Upstream {'and on ' * 200}downstream"
    save(as_alice, text)
    sign_in(bob).post(f"/tweet/{TweetFactory.create(user_id=alice.id, content=text).id}/like")
    drain()

    page = visit(alice).get(path).text

    assert "Upstream" in page
    assert "downstream" not in page
