"""Moderators take a hashtag or a tweet out of the trends, and put it back."""

import pytest
from django.core.cache import cache
from django.test import Client

from accounts.models import User
from common.ids import STATUS_ID_OFFSET
from moderation.admin.log_details import describe
from tests.support.factories import UserFactory
from tests.support.features.moderation import CaseAdminClient
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import app_of
from tweets import trending_tweets
from tweets.models import HiddenTrend, HiddenTrendingTweet
from tweets.trends import Trend

ADD = "/admin/tweets/hiddentrend/add/"
ADD_TWEET = "/admin/tweets/hiddentrendingtweet/add/"
LOG = "/admin/moderation/logentry/"


@pytest.fixture
def trending(author: Person, reporter: Person, reader: Person, drain: Drain) -> None:
    for person in (author, reporter, reader):
        person.post("#Café #snow")
    drain()


def read_trends(person: Person) -> set[str]:
    return {trend["tag"] for trend in person.client.get("/trends").json()["trends"]}


@pytest.mark.django_db(transaction=True)  # the cache is invalidated after the commit
@pytest.mark.usefixtures("trending")
def test_a_hashtag_leaves_all_trends_at_once_and_returns(
    desk: CaseAdminClient, reader: Person, carol: User
) -> None:
    assert read_trends(reader) == {"cafe", "snow"}

    desk.client.post(ADD, {"tag": "#CAFÉ"})

    assert read_trends(reader) == {"snow"}
    assert [tag["name"] for tag in app_of(carol).get("trends/tags")] == ["snow"]
    page = Client().get("/sidebar").text
    assert ("snow" in page, "Café" in page) == (True, False)
    assert len(reader.client.get("/tags/cafe/tweets").json()["tweets"]) == 3

    desk.select("tweets/hiddentrend", "delete_selected", HiddenTrend.objects.get().id)

    assert read_trends(reader) == {"cafe", "snow"}


@pytest.mark.usefixtures("trending")
def test_trends_that_an_earlier_version_cached_are_ignored(
    desk: CaseAdminClient, reader: Person
) -> None:
    desk.client.post(ADD, {"tag": "cafe"})

    cache.set_many({"named-trends": {"Café": Trend("cafe", 3)}, "named-trends:fresh": 1})

    assert read_trends(reader) == {"snow"}


def test_both_steps_are_logged(desk: CaseAdminClient, drain: Drain) -> None:
    for _ in range(2):
        desk.client.post(ADD, {"tag": "#Snow"})
    id = HiddenTrend.objects.get().id
    desk.client.post(f"/admin/tweets/hiddentrend/{id}/delete/", {"post": "yes"})
    drain()

    page = desk.client.get(LOG)

    assert [(one.moderator, one.step, describe(one)) for one in page.context["cl"].result_list] == [
        ("mona", "show_trend", "#snow"),
        ("mona", "hide_trend", "#snow"),
    ]
    assert "(deleted)" not in page.text
    assert not desk.client.get(LOG, {"q": "nobody"}).context["cl"].result_list


@pytest.mark.parametrize("text", ["#", "two words", "<b>", "x" * 6000], ids=lambda text: text[:9])
def test_only_a_hashtag_is_accepted(desk: CaseAdminClient, text: str) -> None:
    assert "Enter one hashtag" in desk.client.post(ADD, {"tag": text}).text


@pytest.mark.parametrize("path", [ADD, ADD_TWEET])
def test_staff_need_the_permission_to_delete_tweets(alice: User, path: str) -> None:
    helper = CaseAdminClient(UserFactory.create(is_staff=True), alice.id)

    assert helper.client.post(path, {"tag": "snow"}).status_code == 403


@pytest.mark.django_db(transaction=True)  # the cache is invalidated after the commit
def test_a_tweet_leaves_the_trends_at_once_and_returns_and_both_are_logged(
    desk: CaseAdminClient, author: Person, reader: Person, drain: Drain
) -> None:
    reader.like(id := author.post("Buy now"))
    trending_tweets.invalidate()

    def is_trending() -> bool:
        return bool(reader.client.get("/trends/tweets").json()["tweets"])

    assert is_trending()
    desk.client.post(ADD_TWEET, {"id": f"http://testserver/@{author.username}/{id}"})
    assert not is_trending()
    assert "kept out of the trends already" in desk.client.post(ADD_TWEET, {"id": id}).text
    assert "Buy now" in desk.client.get("/admin/tweets/hiddentrendingtweet/").text
    desk.select("tweets/hiddentrendingtweet", "delete_selected", id)
    assert is_trending()

    drain()
    entries = desk.client.get(LOG).context["cl"].result_list
    assert [(one.moderator, one.step, describe(one)) for one in entries] == [
        ("mona", "show_trend", f"post {id}"),
        ("mona", "hide_trend", f"post {id}"),
    ]


def test_only_a_public_tweet_is_accepted(desk: CaseAdminClient, author: Person) -> None:
    """The list shows the text, and moderators may not read messages."""
    for text in (author.post("A note", visibility="mentioned"), 5, "9" * 30, "#snow"):
        assert "the id of a public post" in desk.client.post(ADD_TWEET, {"id": text}).text


@pytest.mark.parametrize("form", ["{}", "http://testserver/@alice/{}"])
def test_an_apps_id_names_the_tweet_too(desk: CaseAdminClient, author: Person, form: str) -> None:
    id = author.post("Buy now")

    desk.client.post(ADD_TWEET, {"id": form.format(id + STATUS_ID_OFFSET)})

    assert HiddenTrendingTweet.objects.get().id == id


def test_a_deleted_tweet_leaves_the_list(
    desk: CaseAdminClient, author: Person, drain: Drain
) -> None:
    deleted, kept = author.post("Buy now"), author.post("Buy later")
    for id in (deleted, kept):
        desk.client.post(ADD_TWEET, {"id": id})

    author.client.delete(f"/tweet/{deleted}")
    drain()

    assert [hidden.id for hidden in HiddenTrendingTweet.objects.all()] == [kept]
