"""Members find the public posts of remote people who are `indexable`. alice follows dora."""

from datetime import timedelta

import pytest
from django.db.models import F
from django.utils import timezone

from accounts import services as accounts
from accounts.models import User
from common.times import to_ms
from federation.models import Actor
from search import handlers
from search.index import MISSING, TOMBSTONE_RETENTION, TOMBSTONED, Tombstone, index
from search.indexing import audit, outdated
from search.indexing.rebuild import rebuild
from tests.support.features.federating import account_of, tweet_of
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tests.support.features.search import document
from tests.support.visitors.third_party import app_of
from tests.unit.search.conftest import _prepared_index, empty_index  # noqa: F401 fixtures
from tweets.models import RemoteTweet
from tweets.services.remote_pruning import prune_remote_posts

pytestmark = pytest.mark.usefixtures("empty_index")


@pytest.fixture
def author(fediverse, dora, alice):
    dora.document["indexable"] = True
    fediverse.follow_remote(alice, dora)
    return account_of(dora)


@pytest.fixture
def choose(fediverse, dora):
    def choose(is_indexable):
        dora.document["indexable"] = is_indexable
        fediverse.send(dora, "Update", dora.uri)

    return choose


@pytest.fixture
def search(fediverse, sign_in, bob):
    """Searches as bob. It also checks the total, and that `audit` finds nothing."""
    client = sign_in(bob)

    def search(query):
        fediverse.run()
        index().refresh()
        page = client.get("/search", {"q": query}).json()
        assert page["total"] == len(page["results"])
        assert find_differences() == {}
        return sorted(tweet["content"] for tweet in page["results"])

    return search


def find_differences():
    return {id: problem for _, page in audit.find() for id, problem in page.items()}


def days_ago(days):
    return to_ms(timezone.now() - timedelta(days))


@pytest.mark.parametrize("is_rebuilt", [False, True])
def test_only_public_posts_are_indexed(author, search, is_rebuilt):
    make_remote_tweet(author, "new snow")
    make_remote_tweet(author, "old snow", published_ms=days_ago(3))
    make_remote_tweet(author, "lost snow", parent_url="https://gone.example/1")
    make_remote_tweet(author, "unlisted snow", visibility="unlisted")
    make_remote_tweet(author, "private snow", visibility="followers")
    if is_rebuilt:
        rebuild()

    assert search("snow") == ["lost snow", "new snow", "old snow"]
    assert list(index().restricted.iter_ids()) == []


@pytest.mark.parametrize("properties", [{}, {"indexable": False}, {"indexable": "true"}])
def test_nothing_is_indexed_without_consent(fediverse, dora, alice, search, properties):
    dora.document |= properties
    fediverse.follow_remote(alice, dora)
    fediverse.publish(dora, "snow")

    assert search("snow") == []
    assert list(index().iter_ids()) == []


def test_the_operators_apply(fediverse, dora, author, search):
    fediverse.publish(dora, "#snow here", summary="weather")
    make_remote_tweet(make_remote_user("dora@far.example", is_indexable=True), "snow there")

    assert search(f"from:{dora.handle}") == search("weather") == ["#snow here"]
    assert search("#snow") == search("snow -from:@Dora@far.example") == ["#snow here"]


def test_strangers_find_nothing(fediverse, dora, author, bob, client, visit, search):
    fediverse.publish(dora, "first snow")
    assert search("snow") == ["first snow"]

    assert "first snow" in visit(bob).get("/explore?q=snow").text
    assert len(app_of(bob).client.get("/api/v2/search?q=snow").json()["statuses"]) == 1
    assert "first snow" not in client.get("/explore?q=snow").text
    assert client.get("/api/v2/search?q=snow").json()["statuses"] == []
    assert client.get("/search?q=snow").status_code == 401


def test_the_posts_follow_their_authors_choice(author, choose, search, monkeypatch):
    monkeypatch.setattr(handlers, "BATCH_SIZE", 2)
    make_remote_tweet(author, "snow 1", published_ms=days_ago(3))
    make_remote_tweet(author, "snow 2", parent_url="https://gone.example/1")
    make_remote_tweet(author, "snow 3")
    assert len(search("snow")) == 3

    choose(False)
    make_remote_tweet(author, "snow 4")
    assert search("snow") == search(f"from:{author.handle}") == []
    assert index().find_by_author(author.id, limit=10).items == []

    choose(True)
    assert search("snow") == ["snow 1", "snow 2", "snow 3", "snow 4"]


def test_a_rebuild_drops_the_erased_posts(fediverse, dora, author, choose, search):
    fediverse.publish(dora, "snow")
    choose(False)

    rebuild()

    assert (search("snow"), list(index().iter_ids())) == ([], [])


def test_an_edit_and_a_deletion_reach_the_index(fediverse, dora, author, search):
    note = fediverse.publish(dora, "rain")
    make_remote_tweet(author, "snow", uri=note["id"], version=days_ago(-1))
    assert (search("rain"), search("snow")) == ([], ["snow"])

    fediverse.send(dora, "Delete", note["id"])

    assert (search("snow"), list(index().iter_ids())) == ([], [])


def test_a_pruned_post_leaves_and_can_return(fediverse, dora, author, search):
    note = fediverse.publish(dora, "snow")
    RemoteTweet.objects.update(check_at=F("check_at") - timedelta(31))

    prune_remote_posts()
    assert (search("snow"), list(index().iter_ids())) == ([], [])

    fediverse.look_up(note["id"])
    assert search("snow") == ["snow"]


def test_a_deleted_person_leaves_nothing(fediverse, dora, author, search):
    fediverse.publish(dora, "snow")

    fediverse.send(dora, "Delete", dora.uri)

    assert (search("snow"), list(index().iter_ids())) == ([], [])


def test_a_limited_server_stays_out(fediverse, peer, dora, author, search):
    fediverse.publish(dora, "snow before")
    fediverse.set_rule(peer, "silence")
    fediverse.publish(dora, "snow after")
    assert search("snow") == []

    fediverse.lift_rules()
    assert search("snow") == ["snow after", "snow before"]


def test_a_lifted_limit_restores_no_erased_post(fediverse, peer, dora, author, choose, search):
    fediverse.publish(dora, "snow")
    fediverse.set_rule(peer, "silence")
    choose(False)

    fediverse.lift_rules()

    assert search("snow") == []


def test_a_blocked_persons_posts_do_not_count(fediverse, dora, author, bob, search):
    fediverse.publish(dora, "snow")

    accounts.block(user_id=bob.id, target_id=author.id)

    assert search("snow") == []


def test_the_audit_erases_a_post_that_must_not_be_indexed(fediverse, dora, author, search):
    tweet = tweet_of(fediverse.publish(dora, "snow"))
    User.objects.filter(id=author.id).update(hides_from_search=True)  # without its event
    assert list(find_differences()) == [tweet.id]

    audit.rewrite([tweet.id])

    assert search("snow") == []


def test_a_profile_of_an_earlier_version_is_read_again_when_its_person_posts(
    fediverse, dora, author, search
):
    fediverse.publish(dora, "snow before")
    User.objects.filter(id=author.id).update(hides_from_search=True)  # as the migration does
    index().clear()
    assert search("snow") == []
    Actor.objects.update(fetched_at=F("fetched_at") - timedelta(1))

    fediverse.publish(dora, "snow after")

    assert search("snow") == ["snow after", "snow before"]


def test_old_tombstones_are_deleted(fediverse):
    old, recent = document(1, "snow"), document(2, "snow")
    now = timezone.now()
    index().write(
        [
            Tombstone(id=old.id, deleted_at=now - 2 * TOMBSTONE_RETENTION),
            Tombstone(id=recent.id, deleted_at=now),
        ]
    )

    outdated.rewrite_outdated()

    assert index().differences([old, recent]) == {old.id: MISSING, recent.id: TOMBSTONED}
