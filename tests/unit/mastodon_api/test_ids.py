"""Apps know a tweet by its id plus an offset, and may still hold the id without it."""

import pytest
from django.test import Client

from accounts.models import User
from tests.support.factories import TweetFactory
from tests.support.visitors.third_party import AppClient

TWEET_ID = 926037324361512170
STATUS_ID = "2926037324361512170"
FORMS = [STATUS_ID, "926037324361512170", "0926037324361512170"]


@pytest.fixture(autouse=True)
def _tweet(alice: User) -> None:
    TweetFactory.create(id=TWEET_ID, user_id=alice.id, content="Snow")


@pytest.mark.parametrize("id", FORMS)
def test_every_form_names_the_status(id: str, alice: User, bobs: AppClient) -> None:
    status = bobs.get(f"statuses/{id}")
    [listed] = bobs.get("statuses", id=[id])
    reply = bobs.post("statuses", status="Yes", in_reply_to_id=id)
    quote = bobs.post("statuses", status="Look", quoted_status_id=id)
    report = bobs.post("reports", account_id=alice.id, status_ids=[id])
    markers = bobs.post("markers", home={"last_read_id": id})

    assert status["id"] == listed["id"] == STATUS_ID
    assert status["url"] == status["uri"] == f"http://testserver/@alice/{TWEET_ID}"
    assert reply["in_reply_to_id"] == quote["quote"]["quoted_status"]["id"] == STATUS_ID
    assert report["status_ids"] == [markers["home"]["last_read_id"]] == [STATUS_ID]


@pytest.mark.parametrize("id", FORMS)
def test_a_url_may_have_every_form(id: str, bobs: AppClient) -> None:
    page = Client().get(f"/@alice/{id}", follow=True)
    short_link = Client().get(f"/t/{id}", follow=True)
    found = bobs.get("/api/v2/search", q=f"http://testserver/@alice/{id}")

    assert (page.status_code, short_link.status_code) == (200, 200)
    assert b"Snow" in page.content
    assert short_link.request["PATH_INFO"] == f"/@alice/{TWEET_ID}"
    assert [status["id"] for status in found["statuses"]] == [STATUS_ID]


def test_a_page_prefers_the_tweet_that_has_the_id_itself(alice: User, bobs: AppClient) -> None:
    """Tweets get such ids from 2035 on."""
    TweetFactory.create(id=int(STATUS_ID), user_id=alice.id, content="Hail")

    assert b"Hail" in Client().get(f"/@alice/{STATUS_ID}").content
    assert bobs.get(f"statuses/{STATUS_ID}/source")["text"] == "Snow"
    assert bobs.get("statuses/4926037324361512170/source")["text"] == "Hail"
