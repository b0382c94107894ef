"""`manage.py seed_demo`."""

from collections import Counter
from datetime import timedelta
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from django.utils import timezone
from rest_framework.test import APIClient

from accounts.models import Follow, User
from common.ids import created_at
from grpc_services.clients import media
from media.models import LINK_PURPOSE, Media
from messaging.models import OutboxEvent
from notifications.models import Inbox, Notification
from search.index import index
from tests.support.factories import UserFactory
from tests.support.fixture_types import Drain
from tweets.models import Like, Tweet
from tweets.text.length import check_content
from upkeep.seeding import demo, seed_graph


@pytest.fixture
def _demo(db: None) -> None:
    call_command("seed_demo", verbosity=0)


@pytest.fixture
def friends(tmp_path: Path) -> list[str]:
    """The options for a small graph: a triangle with a tail, and seven tweets."""
    (tmp_path / "graph.edges").write_text("# a comment\n1 2\n2 3\n3 1\n3 4\n2 1\n4 4\n\n")
    tweets = [f"tweet {number} &amp; more" for number in range(7)]
    (tmp_path / "tweets.txt").write_text("\n".join([*tweets, "", "x" * 300]))
    return ["--graph", str(tmp_path / "graph.edges"), "--tweets", str(tmp_path / "tweets.txt")]


def count_rows() -> tuple[int, ...]:
    return tuple(model.objects.count() for model in (User, Follow, Tweet, Like, OutboxEvent))


def test_every_line_of_the_text_is_parsed() -> None:
    people, threads = demo.read()
    names = {person.username for person in people}

    assert {"alice", "bob", "carol"} < names
    assert all(set(person.follows) < names for person in people)
    assert {thread.author for thread in threads} == names
    assert {author for thread in threads for author, *_ in thread.follow_ups} <= names
    lines = [line for line in demo.TEXT_FILE.read_text().splitlines() if line and line[0] != "#"]
    read = len(people) + sum(1 + len(thread.follow_ups) for thread in threads)
    assert read == len(lines)


def test_every_tweet_is_valid_content() -> None:
    _, threads = demo.read()

    for thread in threads:
        for content in (thread.content, *(answer.content for answer in thread.follow_ups)):
            check_content(content)


@pytest.mark.usefixtures("_demo")
def test_it_writes_people_and_a_week_of_their_tweets_once() -> None:
    alice, bob, carol = (User.objects.named(name).get() for name in ("alice", "bob", "carol"))

    assert Follow.objects.filter(follower=bob, following=alice).exists()
    assert not Follow.objects.filter(follower=carol).exists()
    assert alice.check_password("password")
    assert not alice.is_staff
    assert Tweet.objects.tweets().count() > 300

    now = timezone.now()
    users = {user.id: user for user in User.objects.all()}

    for tweet in Tweet.objects.all():
        assert tweet.created_at == created_at(tweet.id)
        assert now - timedelta(days=8) < tweet.created_at < now
        assert users[tweet.user_id].created_at < tweet.created_at
        assert tweet.parent_id is None or tweet.parent_id < tweet.id

    before = count_rows()

    call_command("seed_demo")

    assert count_rows() == before


@pytest.mark.usefixtures("_demo")
def test_its_events_complete_the_data(drain: Drain, api: APIClient) -> None:
    rows = Notification.objects.order_by("id").values_list()
    inboxes = Inbox.objects.order_by("user_id").values_list("read_up_to", "num_unread")
    before, read = list(rows), list(inboxes)

    drain()

    call_command("reconcile_counters", wait=0)
    assert list(rows.all()) == before
    assert list(inboxes.all()) == read
    assert {num_unread for _, num_unread in read} == {3}
    assert created_at(before[-1][0]) < timezone.now()

    index().refresh()
    answer = api.post("/users/login", {"email": "bob@example.com", "password": "password"})
    api.credentials(HTTP_AUTHORIZATION=f"Bearer {answer.json()['token']}")

    authors = {tweet["author"]["username"] for tweet in api.get("/feed").json()["tweets"]}
    found = api.get("/search", {"q": "sourdough"}).json()["results"]

    assert "alice" in authors
    assert [hit["author"]["username"] for hit in found] == ["alice"]

    posts = [media.load(tweet.media) for tweet in Tweet.objects.exclude(media="")]
    (documents,) = [files for files in posts if files[0].kind == "file"]
    assert all(document.name for document in documents)
    posts.remove(documents)
    assert {len(pictures) for pictures in posts} == {1, 2, 3, 4}
    assert all(picture.alt for pictures in posts for picture in pictures)
    assert not Media.objects.filter(holder_id=None).exclude(purpose=LINK_PURPOSE).exists()
    for url in (posts[0][0].url, api.get("/users/alice").json()["user"]["avatar_url"]):
        assert api.get(url).getvalue().startswith(b"\xff\xd8")


def test_a_taken_name_writes_nothing(db: None) -> None:
    UserFactory.create(username="Peter", email="someone@example.org")

    with pytest.raises(CommandError, match=r"peter or peter@example\.com is taken"):
        call_command("seed_demo", verbosity=0)

    assert User.objects.count() == 1


def test_a_graph_becomes_mutual_follows_and_tweets_with_their_events(
    db: None, friends: list[str]
) -> None:
    call_command("seed_demo", *friends)

    third = User.objects.named("node-3").get()
    assert User.objects.count() == 4
    assert Follow.objects.count() == 8
    assert (third.num_followers, third.num_following) == (3, 3)
    assert third.check_password("password")

    tweets = list(Tweet.objects.order_by("id"))
    assert [tweet.content for tweet in tweets] == [f"tweet {n} & more" for n in range(7)]
    assert {tweet.user_id for tweet in tweets} <= set(User.objects.values_list("id", flat=True))
    assert len({tweet.user_id for tweet in tweets}) > 1
    assert all(tweet.created_at < timezone.now() for tweet in tweets)

    published = Counter(OutboxEvent.objects.values_list("routing_key", flat=True))
    assert published == {"user.registered": 4, "user.followed": 8, "tweet.created": 7}


def test_an_interrupted_graph_is_completed_by_the_next_run(
    db: None, friends: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(seed_graph, "BATCH_SIZE", 2)
    call_command("seed_demo", *friends)
    whole = count_rows()
    tweets = set(Tweet.objects.values_list("id", "user_id", "content"))
    Tweet.objects.order_by("id").last().delete()  # type: ignore[union-attr]
    Follow.objects.order_by("id").last().delete()  # type: ignore[union-attr]

    call_command("seed_demo", *friends)

    users, follows, _, likes, events = whole
    assert count_rows() == (users, follows, len(tweets), likes, events + 2)
    assert set(Tweet.objects.values_list("id", "user_id", "content")) == tweets


@pytest.mark.parametrize(
    ("content", "complaint"),
    [
        (b"1 2\n3\n", "line 2: expected two node names"),
        (b"1 ../x\n", "line 1: expected two node names"),
        (b"\xff\xfe1 2", "not UTF-8"),
        (b"# nothing\n", "holds no edges"),
    ],
)
def test_a_malformed_graph_is_refused_in_one_line(
    content: bytes, complaint: str, tmp_path: Path
) -> None:
    (tmp_path / "graph").write_bytes(content)

    with pytest.raises(CommandError, match=complaint) as refused:
        call_command("seed_demo", "--graph", str(tmp_path / "graph"))

    assert "\n" not in str(refused.value)


def test_a_missing_file_is_refused_in_one_line(tmp_path: Path) -> None:
    with pytest.raises(CommandError, match="can't be read: No such file"):
        call_command("seed_demo", "--graph", str(tmp_path / "nowhere"))


def test_tweets_need_a_graph(tmp_path: Path) -> None:
    with pytest.raises(CommandError, match="--graph"):
        call_command("seed_demo", "--tweets", str(tmp_path))
