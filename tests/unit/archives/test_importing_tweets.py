"""Imported tweets in all services."""

import re
from datetime import timedelta

import pytest
from django.core.management import call_command
from django.db import connections
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from accounts.models import User
from common.errors import TooMany
from common.ids import EPOCH, created_at
from grpc_services.clients import media
from grpc_services.clients.tweets import FollowedTag
from media.models import Media
from media.services import encoding
from messaging import draining
from messaging.codec import decode
from messaging.models import OutboxEvent
from notifications.models import Notification
from search.index import index
from tests.support.factories import TweetFactory
from tests.support.features.timelines import Person
from tests.support.samples import media as media_samples
from tests.support.samples.archives import (
    import_file,
    import_with_videos,
    own_tweet,
    own_zip,
    x_file,
    x_photos,
    x_protection,
    x_tweet,
    zipped,
)
from tweets import handlers, services, trends
from tweets.models import Origin, Tweet
from tweets.selectors import listings, timelines
from tweets.services.importing import saving

THREAD = x_file(
    x_tweet(4, "four", "2021-06-01T12:00:00", reply_to=3),
    x_tweet(3, "three", "2019-12-31T23:59:59", reply_to=2),
    x_tweet(2, "two", "2007-01-01T00:00:00", reply_to=1),
    x_tweet(1, "one", "2007-01-01T00:00:00"),
)


@pytest.fixture
def empty_index(db):
    index().clear()
    yield
    index().clear()


def stored(field="content", **conditions):
    return list(Tweet.objects.filter(**conditions).order_by("id").values_list(field, flat=True))


def recent(text):
    return x_file(x_tweet(9, text, (timezone.now() - timedelta(seconds=1)).isoformat()))


@pytest.mark.core
def test_a_thread_keeps_its_dates_and_its_order(alice, api):
    for _ in range(2):
        assert import_file(alice, THREAD) == (4, [])
    ids = stored("id")
    assert stored() == ["one", "two", "three", "four"]
    assert stored("parent_id") == [None, *ids[:3]]
    assert stored("num_replies") == [1, 1, 1, 0]
    assert created_at(ids[2]).date() == EPOCH.date()
    assert created_at(ids[3]) == stored("created_at")[3]
    shown = api.get("/users/alice/tweets").json()["tweets"][-1]
    assert (shown["created_at"], shown["imported"]) == ("2007-01-01T00:00:00.000Z", True)


def test_the_card_has_the_mark_and_the_text_stays_text(alice, client):
    import_file(alice, x_file(x_tweet(1, "&lt;b&gt;bold\0", "2007-01-01T00:00:00")))
    page = client.get(f"/@alice/{stored('id')[0]}", headers={"Accept": "text/html"}).text
    assert "Imported from an archive" in page
    assert "&lt;b&gt;bold</div>" in page


def test_a_taken_id_is_drawn_again_even_if_its_tweet_is_deleted(alice, bob, carol, monkeypatch):
    monkeypatch.setattr(saving, "_SPREADS", (1, 2**22))
    import_file(alice, THREAD)
    import_file(bob, THREAD)
    services.remove_tweets(stored("id", user_id=alice.id))
    import_file(carol, THREAD)
    assert stored(user_id=bob.id) == stored(user_id=carol.id) == ["one", "two", "three", "four"]


def test_a_later_archive_continues_a_thread_and_restores_nothing(alice):
    import_file(alice, x_file(x_tweet(1), x_tweet(2)))
    first, second = stored("id")
    services.delete_tweet(tweet_id=second, user_id=alice.id)
    later = x_file(x_tweet(2), x_tweet(3, at="2023-01-01", reply_to=1))
    assert import_file(alice, later) == (1, ["this tweet was on this site before, and was deleted"])
    assert (stored("parent_id"), stored("num_replies")) == ([None, first], [1, 0])


def test_they_are_found_and_counted_and_reach_nobody(
    alice, bob, carol, drain, empty_index, monkeypatch
):
    author, follower, reader = map(Person, (alice, bob, carol))
    follower.client.post("/users/alice/follow")
    reader.follow_tag("snow")
    reader.follow_tag("rain")
    drain()
    assert reader.feed()["tweets"] == []
    import_file(alice, THREAD)
    import_file(alice, recent("@bob #snow"))
    author.edit(stored("id")[-1], "@bob #snow #rain")
    author.delete(stored("id")[1])
    services.backfill_tweets(tweet_ids=stored("id"))
    drain()
    events = OutboxEvent.objects.filter(routing_key="tweet.imported")
    handlers.count_imported([decode(one.routing_key, one.body.encode()) for one in events])

    index().refresh()
    assert len(reader.client.get("/search?q=three since:2019-12-30").json()["results"]) == 1
    assert User.objects.get(id=alice.id).num_tweets == 4
    assert author.feed()["tweets"] == follower.feed()["tweets"] == reader.feed()["tweets"] == []
    assert reader.client.get("/public").json()["tweets"] == []
    assert not any(stored("mentions"))
    assert not Notification.objects.filter(user_id=bob.id).exists()
    monkeypatch.setattr(draining, "HANDLING_SECONDS", 0.0)
    call_command("audit", wait=0)


def test_timelines_read_indexes_without_them(alice):
    import_file(alice, x_file(*(x_tweet(id, "#snow") for id in range(1, 400))))
    database = connections[Tweet.objects.db]
    with CaptureQueriesContext(database) as queries:
        listings.public(None, 20)
        timelines.list_entries([alice.id], tags=[FollowedTag(tag="snow", after_id=0)], limit=20)
    assert len(queries) == 3
    with database.cursor() as cursor:
        if database.vendor == "postgresql":  # it reads so small a table as a whole
            cursor.execute("SET LOCAL enable_seqscan = off")
            # Replaces the statistics that earlier tests have left.
            cursor.execute("ANALYZE tweets_tweet, tweets_tweettag")
        # Each of these partial indexes leaves out imported tweets.
        for query in queries.captured_queries:
            cursor.execute(f"{database.ops.explain_query_prefix()} {query['sql']}")
            assert re.search(r"_posted|tweets_tweet_local\b", str(cursor.fetchall())), query


def test_they_make_no_trend(alice, bob, carol):
    for user in (alice, bob, carol):
        import_file(user, recent("#snow"))
    assert trends.calculate() == []


@pytest.mark.core
def test_nothing_becomes_more_public(alice, bob, carol):
    files = {
        "data/tweets.js": x_file(x_tweet(1), x_tweet(2)),
        "data/twitter-circle-tweet.js": x_file(x_tweet(2), name="twitter_circle_tweet"),
    }
    import_file(alice, zipped(files | x_protection("Unprotect", "Protect")))
    assert stored("visibility") == ["followers", "mentioned"]

    ours = own_tweet(1) + own_tweet(2, visibility="followers") + own_tweet(3, visibility="new")
    import_file(bob, ours, visibility="unlisted")
    assert stored("visibility", user_id=bob.id) == ["unlisted", "followers", "mentioned"]
    User.objects.filter(id=carol.id).update(locked=True)
    import_file(carol, own_tweet(1), visibility=None)
    assert stored("visibility", user_id=carol.id) == ["followers"]


def test_ones_own_tweets_are_not_doubled_and_those_of_others_not_touched(alice, bob):
    own, other = (TweetFactory(user_id=user.id) for user in (alice, bob))
    now = timezone.now().isoformat()
    lines = own_tweet(own.id) + own_tweet(1, parent_id=other.id, quote_of=other.id, created_at=now)
    used, causes = import_file(alice, own_zip({"tweets.jsonl": lines}))
    assert (used, causes) == (2, ["the quoted tweet is left out"])
    assert stored("parent_id") == stored("quote_of") == [None] * 3


def test_a_very_long_tweet_goes_on_in_replies(alice):
    text = " ".join(["word"] * 1000)
    for _ in range(2):
        assert import_file(alice, x_file(x_tweet(1, text))) == (1, [])
    assert " ".join(stored()) == text
    assert stored("num_replies") == [1, 1, 0]


def test_wrong_dates_empty_tweets_and_too_many_are_named(alice, monkeypatch):
    monkeypatch.setattr(saving, "MAX_IMPORTED_TWEETS", 1)
    lines = [own_tweet(year, created_at=f"{year}-01-01T00:00:00Z") for year in (1900, 9999)]
    used, causes = import_file(
        alice, "".join([*lines, own_tweet(1, " "), own_tweet(2), own_tweet(3)])
    )
    assert used == 1
    assert causes == [
        *["the date is before 2006 or in the future"] * 2,
        "this tweet has neither text nor picture",
        "you can import at most 1 tweets",
    ]


def test_an_import_during_the_accounts_deletion_leaves_nothing(alice, drain, empty_index):
    import_file(alice, THREAD)
    User.objects.filter(id=alice.id).delete()
    drain()
    assert not Tweet.objects.exists()
    assert not Origin.objects.exists()


@pytest.mark.core
def test_photos_come_along_once_and_in_order(alice):
    archive = zipped(
        {
            "data/tweets.js": x_file(x_photos(1, "B.jpg", "a.jpg", "c.jpg")),
            "data/tweets_media/1-a.jpg": media_samples.photo((60, 40)),
            "data/tweets_media/1-B.jpg": media_samples.photo((90, 60)),
            "data/tweets_media/1-c.jpg": "no picture",
        }
    )
    for _ in range(2):
        _, [cause] = import_file(alice, archive)
        assert cause.startswith("an attachment is left out: it ")
    assert stored() == ["look https://x.com/a/status/1/photo/1"]
    assert [one.width for one in media.load(stored("media")[0])] == [90, 60]
    assert Media.objects.count() == 2


def test_a_reply_to_somebody_else_stands_under_replies_with_a_link(alice, api, client):
    reply = x_tweet(2, "@zoe yes", reply_to=7, in_reply_to_screen_name="zoe")
    import_file(alice, x_file(x_tweet(1, "mine"), reply))

    def tab(name):
        return api.get(f"/users/alice/tweets?only={name}").json()["tweets"]

    assert [one["content"] for one in tab("tweets")] == ["mine"]
    [shown] = tab("replies")
    assert (shown["parent_id"], shown["parent_name"]) == (None, "zoe")
    for path in ("/@alice/replies", f"/@alice/{shown['id']}"):
        page = client.get(path, headers={"Accept": "text/html"}).text
        assert '<a href="https://x.com/zoe/status/7" rel="nofollow noopener ugc"' in page
        assert "<bdi>Reply to @zoe</bdi> on x.com" in page


@pytest.mark.parametrize("url", ["javascript:alert(1)", "https://a.org@b.org/", 'https://a.org/"'])
def test_a_reply_links_only_to_a_plain_web_address(alice, url):
    import_file(alice, own_tweet(1, parent_url=url, parent_name="<b>"))
    assert (stored("parent_url"), stored("parent_name")) == ([""], [""])


def test_a_link_to_ones_own_tweet_becomes_a_quote(alice):
    texts = ["I will", "I did https://x.com/alice/status/1?s=20", "Oh https://x.com/zoe/status/9"]
    archive = x_file(*(x_tweet(id, text) for id, text in enumerate(texts, 1)))
    for _ in range(2):
        assert import_file(alice, archive) == (3, [])
    assert stored() == ["I will", "I did", texts[2]]
    assert (stored("quote_of"), stored("num_quotes")) == ([None, stored("id")[0], None], [1, 0, 0])


def test_recent_tweets_stay_off_the_pages_of_hashtags(alice, api):
    import_file(alice, x_file(x_tweet(1, "old #snow")))
    import_file(alice, recent("new #snow"))
    Person(alice).edit(stored("id")[-1], "new #snow #rain")
    services.backfill_tweets(tweet_ids=stored("id"))

    assert [one["content"] for one in api.get("/tags/snow/tweets").json()["tweets"]] == [
        "old #snow"
    ]
    assert api.get("/tags/rain/tweets").json()["tweets"] == []


def test_a_tweet_whose_only_picture_is_refused_links_to_it(alice):
    tweet = x_photos(1, "a.jpg")
    tweet["tweet"]["full_text"] = "https://t.co/pic"
    files = {"data/tweets.js": x_file(tweet), "data/tweets_media/1-a.jpg": ""}
    assert import_file(alice, zipped(files)) == (1, ["an attachment is left out: it is empty"])
    assert stored() == ["https://x.com/a/status/1/photo/1"]


def test_a_video_that_fails_in_the_encoder_ends_the_wait(alice, monkeypatch):
    files = {
        "data/tweets.js": x_file(x_photos(1, "a.jpg")),
        "data/tweets_media/1-a.mp4": media_samples.video(),
    }
    monkeypatch.setattr(encoding, "MAX_ATTEMPTS", 0)
    _, [cause] = import_with_videos(alice, zipped(files))
    assert "could not be processed" in cause
    assert stored() == ["look https://x.com/a/status/1/photo/1"]


@pytest.mark.long
def test_a_batch_waits_for_its_video(alice):
    tweet = own_tweet(1, "", media=[{"path": "media/1.mp4", "alt": "Waves"}])
    archive = own_zip({"tweets.jsonl": tweet, "media/1.mp4": media_samples.video()})
    with pytest.raises(TooMany):
        import_file(alice, archive)
    encoding.encode(encoding.take_next())
    assert import_file(alice, archive) == (1, [])
    [video] = media.load(stored("media")[0])
    assert (video.id, video.kind, video.alt) == (Media.objects.get().id, "video", "Waves")
