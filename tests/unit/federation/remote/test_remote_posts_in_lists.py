"""The lists that show remote posts, and those that leave them out. alice follows the author."""

from datetime import timedelta

import pytest
from django.core.management import call_command
from django.utils import timezone

from common.times import to_ms
from feed.repair import rebuilding
from feed.storage import reads
from grpc_services.clients import accounts, remote_people
from grpc_services.clients.tweets import FollowedTag
from search.index import index
from search.indexing import routing
from search.indexing.rebuild import rebuild
from tests.support.features.federating import account_of
from tests.support.features.live import live_process
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tests.support.features.timelines import Person
from tests.support.servers import peers
from tests.unit.mastodon_api.test_streaming import Socket, deliver_all
from tests.unit.search.conftest import _prepared_index, empty_index  # noqa: F401 fixtures
from tweets import trending_tweets, trends
from tweets.selectors import timelines

MISSING = "https://gone.example/1"


@pytest.fixture
def author(fediverse):
    return make_remote_user()


@pytest.fixture
def reader(alice, author, drain):
    reader = Person(alice)
    reader.follow(author)
    remote_people.set_relation("follower", user_id=author.id, target_id=alice.id)
    drain()
    return reader


def read_ids(client, path, key="tweets", **query):
    return [int(tweet["id"]) for tweet in client.get(path, query).json()[key]]


def edit(author, tweet, text):
    make_remote_tweet(author, text, uri=tweet.uri, version=to_ms(timezone.now()))


def make_old_tweet(author, text, **fields):
    published_ms = to_ms(timezone.now() - timedelta(days=3))
    return make_remote_tweet(author, text, published_ms=published_ms, **fields)


def test_remote_hashtags_neither_trend_nor_use_up_the_scan(alice, bob, carol, monkeypatch):
    monkeypatch.setattr(trends, "_MAX_USES", 3)
    for user in (alice, bob, carol):
        Person(user).post("#Snow")
    for number in range(4):
        make_remote_tweet(make_remote_user(f"u{number}@far.example"), "#rain #SNOW")

    assert trends.read() == {"Snow": trends.Trend("snow", 3)}


def test_remote_posts_neither_trend_nor_use_up_the_scan(reader, author, bob, monkeypatch):
    monkeypatch.setattr(trending_tweets, "_MAX_ROWS", 1)
    liked, reposted = Person(bob).post("one"), Person(bob).post("two")
    reader.like(liked)
    reader.repost(reposted)
    remote = make_remote_tweet(author)
    reader.like(remote.id)
    reader.repost(remote.id)

    assert trending_tweets.calculate() == [reposted, liked]
    assert accounts.find_trend_eligible([author.id, bob.id]) == {bob.id}


@pytest.mark.parametrize("is_rebuilt", [False, True])
@pytest.mark.usefixtures("empty_index")
def test_the_posts_of_people_who_are_not_indexable_are_not_indexed(
    reader, author, drain, is_rebuilt
):
    local_id = reader.post("snow")
    make_remote_tweet(author, "snow")
    make_remote_tweet(author, "snow", visibility="followers")
    make_old_tweet(author, "snow")
    edit(author, make_remote_tweet(author, "rain"), "snow")
    drain()
    if is_rebuilt:
        rebuild()
    index().refresh()

    assert [id for target, _ in routing.list_indexes() for id in target.iter_ids()] == [local_id]


@pytest.mark.usefixtures("empty_index")
def test_a_search_finds_the_replies_to_a_remote_person(reader, author, drain):
    path = f"/tweet/{make_remote_tweet(author).id}/reply"
    reply_id = int(reader.client.post(path, {"content": "snow"}).json()["tweet"]["id"])
    other_id = reader.post("snow")
    drain()
    index().refresh()

    assert read_ids(reader.client, "/search", "results", q="to:@Dora@far.example") == [reply_id]
    assert read_ids(reader.client, "/search", "results", q="snow -to:dora@far.example") == [
        other_id
    ]


@pytest.mark.usefixtures("empty_index")
def test_a_search_by_handle_does_not_find_a_local_namesake(reader, drain):
    make_remote_tweet(make_remote_user("alice@far.example"), "snow")
    local_id = reader.post("snow")
    drain()
    index().refresh()

    assert read_ids(reader.client, "/search", "results", q="from:alice snow") == [local_id]
    assert read_ids(reader.client, "/search", "results", q="from:alice@far.example snow") == []


def test_rss_has_no_remote_posts_even_for_a_member(reader, author, alice, visit):
    reader.post("#snow at home")
    make_remote_tweet(author, "#snow abroad")

    feed = visit(alice).get("/tags/snow/rss").text

    assert "at home" in feed
    assert "abroad" not in feed
    assert visit(alice).get(f"/@{author.handle}/rss").status_code == 404


@pytest.mark.parametrize("query", [{}, {"any_of": "rain"}])
def test_only_members_see_remote_posts_under_a_hashtag(reader, author, client, query):
    local_id, remote_id = reader.post("#snow"), make_remote_tweet(author, "#snow").id

    assert read_ids(reader.client, "/tags/snow/tweets", **query) == [remote_id, local_id]
    assert read_ids(client, "/tags/snow/tweets", **query) == [local_id]
    assert read_ids(client, "/tags/snow/tweets", origin="remote", **query) == []


def test_strangers_do_not_see_old_or_edited_remote_posts_under_a_hashtag(author, client):
    make_old_tweet(author, "#snow")
    edit(author, make_remote_tweet(author), "#snow")

    assert read_ids(client, "/tags/snow/tweets") == []


@pytest.mark.parametrize(
    ("query", "names"),
    [({}, ["dora", "alice"]), ({"local": "true"}, ["alice"]), ({"remote": "true"}, ["dora"])],
)
def test_an_app_chooses_the_origin_under_a_hashtag(reader, author, alices, query, names):
    reader.post("#snow")
    make_remote_tweet(author, "#snow")

    statuses = alices.get("timelines/tag/snow", **query)

    assert [status["account"]["username"] for status in statuses] == names


def test_a_reply_without_its_parent_stays_out_of_feeds_and_lists(reader, author, drain):
    list_id = reader.make_list(author)
    post = make_remote_tweet(author)
    make_remote_tweet(author, parent_url=MISSING)
    drain()

    assert reads.peek(reader.id).ids == [post.id]
    assert read_ids(reader.client, f"/lists/{list_id}/feed") == [post.id]
    rebuilding.rebuild(reader.id)
    assert reader.feed_ids() == [post.id]


def test_a_hashtags_follower_gets_remote_posts_but_no_reply_without_its_parent(author, bob, drain):
    follower = Person(bob)
    follower.follow_tag("snow")
    drain()
    follower.feed()
    post = make_remote_tweet(author, "#snow")
    make_remote_tweet(author, "#snow", parent_url=MISSING)
    edit(author, make_remote_tweet(author, parent_url=MISSING), "#snow")
    drain()

    assert follower.feed_ids() == [post.id]
    rebuilding.rebuild(bob.id)
    assert follower.feed_ids() == [post.id]


@pytest.mark.parametrize(("num_replies", "is_listed"), [(4, True), (5, False)])
def test_a_timeline_skips_a_limited_number_of_replies_under_a_hashtag(
    author, monkeypatch, num_replies, is_listed
):
    monkeypatch.setattr(timelines, "_MIN_FURTHER_TAG_READ", 1)
    post = make_remote_tweet(author, "#snow")
    for _ in range(num_replies):
        make_remote_tweet(author, "#snow", parent_url=MISSING)

    entries = timelines.list_entries([], tags=[FollowedTag(tag="snow", after_id=0)], limit=1)

    assert [entry.id for entry in entries] == ([post.id] if is_listed else [])


def test_a_message_or_a_repost_needs_no_parent(reader, author, alice, drain):
    message = make_remote_tweet(author, to=[alice], visibility="mentioned", parent_url=MISSING)
    reply = make_remote_tweet(author, parent_url=MISSING)
    reader.repost(reply.id)
    drain()

    assert reader.feed_ids() == [reply.id, message.id]
    rebuilding.rebuild(reader.id)
    assert reader.feed_ids() == [reply.id, message.id]


@pytest.mark.parametrize(
    ("stream", "first"),
    [
        ("user", "abroad"),
        ("list", "abroad"),
        ("hashtag", "abroad"),
        ("hashtag:local", "at home"),
        ("public", "at home"),
    ],
)
def test_streams_show_what_their_lists_show(
    transactional_db, reader, author, alices, stream, first
):
    list_id = str(reader.make_list(author))
    with live_process() as process:
        socket = Socket(process, alices).subscribe(stream, tag="snow", list=list_id)
        make_remote_tweet(author, "a reply", parent_url=MISSING)
        make_remote_tweet(author, "#snow abroad")
        deliver_all()
        reader.post("#snow at home")
        deliver_all()

        assert first in socket.next_text()


@pytest.mark.usefixtures("empty_index")
def test_the_audit_is_clean_with_all_kinds_of_remote_posts(fediverse, peer, dora, alice):
    emil, reader = peers.Person(peer, "emil"), Person(alice)
    fediverse.follow(dora, alice)
    fediverse.follow(emil, alice)
    author, other = account_of(dora), account_of(emil)
    reader.follow_tag("snow")
    fediverse.run()
    reader.feed()
    old = make_old_tweet(author, "#snow for @alice")
    make_old_tweet(other, "#snow", parent_id=old.id, to=[author])
    make_old_tweet(author, "late", to=[alice])
    edit(author, old, "#rain")
    post = make_remote_tweet(author, "#snow", to=[alice, other])
    make_remote_tweet(author, "#snow", parent_url=MISSING)
    make_remote_tweet(author, visibility="followers")
    make_remote_tweet(author, visibility="mentioned", to=[alice, other])
    make_remote_tweet(other, parent_id=reader.reply(post.id))
    reader.like(post.id)
    reader.repost(old.id)
    fediverse.run()
    reader.feed()

    call_command("audit", wait=0)
