"""Muted words on each surface. Bob mutes them, and follows alice."""

from collections.abc import Callable, Iterator
from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone

from accounts import services
from accounts.models import Filter, User
from common.ids import new_ids
from common.redis.client import redis_client
from grpc_services.clients.filters import CONTEXTS
from hydration.audit import find_stale
from hydration.filter_codec import filters_key
from media.models import Media
from notifications.expected import BATCH_SIZE, Key
from notifications.services import refresh
from search.index import index
from search.indexing.rebuild import rebuild
from tests.support.factories import FollowFactory
from tests.support.features.timelines import Person, deliver_all
from tests.support.features.tweets import write
from tests.support.features.uploads import make_image
from tests.support.fixture_types import Drain
from tweets.models import Tweet

# By path: the context of its filters, and the field with its tweets.
SURFACES = {
    "/feed?": ("home", "tweets"),
    "/feed?cursor=&": ("home", "tweets"),
    "/feed?view=conversations&": ("home", "tweets"),
    "/lists/{list}/feed?": ("home", "tweets"),
    "/public?": ("public", "tweets"),
    "/tags/snow/tweets?": ("public", "tweets"),
    "/tweet/{topic}/quotes?": ("public", "tweets"),
    "/search?q=snow&sort=newest&": ("public", "results"),
    "/tweet/{topic}?sort=newest&": ("threads", "replies"),
    "/tweet/{topic}?sort=newest&depth=3&": ("threads", "replies"),
    "/users/alice/tweets?": (None, "tweets"),
}


@pytest.fixture
def reader(alice: User, bob: User) -> Person:
    FollowFactory.create(follower=bob, following=alice)
    return Person(bob)


@pytest.fixture
def clean_index() -> Iterator[None]:
    index().clear()
    yield
    index().clear()


def change(reader: Person, path: str, **fields: Any) -> None:
    assert reader.client.patch(path, fields).status_code == 200
    deliver_all()


def notified(reader: Person) -> tuple[int, list[str]]:
    """The number of unread notifications, and the texts of all."""
    shown = reader.client.get("/users/me/notifications").json()["notifications"]
    unread = reader.client.get("/users/me/notifications/unread").json()["unread"]
    return unread, [one["tweet"]["content"] for one in shown]


@pytest.mark.core
def test_each_surface_obeys_its_context_and_stays_full(
    reader: Person, alice: User, carol: User, clean_index: None
) -> None:
    writer, topic = Person(alice), write(carol, "topic").id
    for content in ["fine"] * 3 + ["Spoiler"] * 4:
        write(carol, content, parent_id=topic, root_id=topic)
        writer.post(f"{content} #snow", quote_of=str(topic))
    rebuild()
    ids = {"topic": topic, "list": reader.make_list(alice)}

    def read(surface: str) -> list[tuple[str, Any]]:
        page = reader.client.get(surface.format(**ids) + "limit=2").json()
        return [(t["content"].split()[0], t.get("filtered")) for t in page[SURFACES[surface][1]]]

    path = reader.mute_word("spoiler", action="warn")
    deliver_all()
    for surface, (context, _) in SURFACES.items():
        assert read(surface) == [("Spoiler", ["spoiler"] if context else None)] * 2, surface
    for chosen in CONTEXTS:
        change(reader, path, action="hide", contexts=[chosen])
        for surface, (context, _) in SURFACES.items():
            expected = "fine" if context == chosen else "Spoiler"
            assert read(surface) == [(expected, None)] * 2, (surface, chosen)


def test_the_first_page_is_filled_unless_it_names_an_offset(reader: Person, alice: User) -> None:
    reader.mute_word("spoiler")
    oldest, older, _, newest = map(Person(alice).post, ("a", "b", "spoiler", "c"))

    assert reader.feed_ids(limit=2) == [newest, older]
    assert reader.feed_ids(cursor=reader.feed(limit=2)["next"]) == [oldest]
    assert reader.feed_ids(limit=2, offset=0) == [newest]


def test_search_fills_its_pages_and_skips_no_result(
    reader: Person, alice: User, clean_index: None
) -> None:
    fine = [write(alice, "snow").id for _ in range(5)]
    for _ in range(15):
        write(alice, "snow spoiler")
    rebuild()
    reader.mute_word("spoiler")

    pages, query = [], {"q": "snow", "sort": "newest", "limit": "2"}
    for _ in range(3):
        page = reader.client.get("/search", query).json()
        pages.append([int(one["id"]) for one in page["results"]])
        query["cursor"] = page["next"]

    assert pages == [[fine[4], fine[3]], [fine[2], fine[1]], [fine[0]]]


def test_every_text_counts_but_ones_own(reader: Person, alice: User, carol: User) -> None:
    reader.mute_word("the end")
    writer, picture, theirs = Person(alice), make_image(alice.id), write(carol, "the end").id
    Media.objects.filter(id=picture.id).update(alt="The end")
    writer.post(content_warning="the end")
    writer.post(media_ids=[str(picture.id)])
    writer.post(poll={"options": ["the start", "the end"], "expires_in": 3600})
    writer.post(quote_of=str(theirs))
    writer.repost(theirs)
    own = reader.post("the end", quote_of=str(theirs))
    kept = [own, writer.post(quote_of=str(own)), writer.post("at the", content_warning="end")]

    for _ in ("from the services", "from the cache"):
        assert reader.feed_ids() == kept[::-1]


def test_a_hidden_tweet_does_not_stand_above_its_reply(reader: Person, alice: User) -> None:
    reader.mute_word("spoiler")
    writer = Person(alice)
    reply = writer.reply(writer.post("spoiler"))

    assert reader.feed_ids(view="conversations") == [reply]


def test_a_thread_folds_its_own_parts_and_hides_deeper_replies(
    reader: Person, alice: User, carol: User
) -> None:
    reader.mute_word("spoiler")
    writer = Person(alice)
    opened = writer.reply(writer.post("spoiler 1"), "spoiler 2")
    Person(carol).reply(writer.reply(opened, "spoiler 3"), "spoiler 4")

    page = reader.client.get(f"/tweet/{opened}?depth=3").json()

    [above], [part] = page["ancestors"], page["replies"]
    assert above["filtered"] == page["tweet"]["filtered"] == part["filtered"] == ["spoiler"]
    assert (part["replies"], part["more"]) == ([], 0)


def test_notifications_and_their_count_follow_filters_and_edits(
    reader: Person, alice: User, drain: Drain
) -> None:
    writer, own = Person(alice), reader.post("my spoiler")
    reply = writer.reply(own, "a spoiler")
    drain()

    path = reader.mute_word("spoiler", contexts=["notifications"])
    drain()
    writer.post("@bob spoiler")
    drain()
    assert notified(reader) == (0, [])

    writer.like(own)
    writer.edit(reply, "nothing")
    drain()
    assert notified(reader) == (2, ["my spoiler", "nothing"])

    reader.client.patch(path, {"action": "warn"})
    drain()
    [mention] = reader.client.get("/users/me/notifications?kinds=mention").json()["notifications"]
    assert (notified(reader)[0], mention["tweet"]["filtered"]) == (3, ["spoiler"])


def test_a_filter_ends_by_itself(reader: Person, alice: User, drain: Drain) -> None:
    reader.mute_word("spoiler", duration=60)
    tweet_id = Person(alice).post("@bob spoiler")
    drain()
    assert services.end_filters() == 0

    Filter.objects.update(until=timezone.now() - timedelta(seconds=1))

    assert reader.feed_ids() == [tweet_id]
    assert reader.client.get("/users/me/filters").json()["filters"] == []
    assert services.end_filters() == 1
    drain()
    assert notified(reader) == (1, ["@bob spoiler"])


@pytest.mark.long
def test_thousands_of_hidden_replies_are_handled_in_steps(
    reader: Person, alice: User, drain: Drain
) -> None:
    own, ids = reader.post(), new_ids(3 * BATCH_SIZE)
    fields = {"content": "spoiler", "parent_id": own, "parent_user_id": reader.id}
    Tweet.objects.bulk_create(
        Tweet(id=id, user_id=alice.id, created_at=timezone.now(), **fields) for id in ids
    )
    refresh(Key(reader.id, "reply", id, alice.id) for id in ids)
    assert notified(reader)[0] == len(ids)

    reader.mute_word("spoiler")
    drain()

    assert notified(reader) == (0, [])
    first = reader.client.get(f"/tweet/{own}").json()
    assert first["replies"] == []
    assert reader.client.get(f"/tweet/{own}?cursor={first['next']}").json()["next"] is None


def test_filters_are_read_only_for_those_who_have_some_and_apply_at_once(
    reader: Person,
    alice: User,
    django_capture_on_commit_callbacks: Any,
    django_assert_num_queries: Any,
) -> None:
    tweet_id, key = write(alice, "spoiler").id, filters_key(reader.id)
    assert reader.feed_ids() == [tweet_id]
    assert not redis_client().exists(key)

    with django_capture_on_commit_callbacks(execute=True):
        path = reader.mute_word("spoiler")
    assert reader.feed_ids() == []
    with django_assert_num_queries(0):
        assert reader.feed_ids() == []

    with django_capture_on_commit_callbacks(execute=True):
        reader.client.delete(path)
    assert reader.feed_ids() == [tweet_id]
    assert not redis_client().exists(key)


def test_junk_is_replaced_and_the_audit_finds_stale_words(reader: Person, alice: User) -> None:
    reader.mute_word("spoiler")
    write(alice, "spoiler")
    key = filters_key(reader.id)
    redis_client().rpush(key, "junk")

    assert (reader.feed_ids(), find_stale([key])) == ([], [])
    Filter.objects.update(phrase="changed by hand")
    assert find_stale([key]) == [(key, 0)]


def test_without_accounts_a_feed_needs_cached_filters(
    reader: Person, alice: User, accounts_down: Callable[[], None]
) -> None:
    reader.mute_word("spoiler")
    write(alice, "spoiler")
    reader.feed()

    accounts_down()

    assert reader.feed_ids() == []
    redis_client().delete(filters_key(reader.id))
    assert reader.client.get("/feed").status_code == 503
