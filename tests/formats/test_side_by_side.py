"""The last release runs on the same database and cache as this code, as during an upgrade."""

from pathlib import Path

import pytest
from django.core.management import call_command
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts.models import User
from media.models import Media
from media.services import claims
from notifications.expected import Key
from notifications.services import refresh
from tests.formats.changing_messages import write_messages
from tests.formats.released_code import authorize, run_released, serve_released
from tests.support.factories import PASSWORD
from tests.support.features.messages import ids_of, readers
from tests.support.features.timelines import Person
from tests.support.features.uploads import loads, make_image
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient, app_of
from tweets.models import Draft, Tweet

pytestmark = [pytest.mark.real, pytest.mark.long, pytest.mark.django_db(transaction=True)]

# Uses a token of the new code on Mastodon's API, and issues one for it.
_STEPS_OF_AN_APP = """
import json
from django.test import Client
from accounts import services
from accounts.models import App, User

app = Client(headers={{"host": "localhost", "authorization": "Bearer {token}"}})
read = app.get("/api/v1/statuses/{tweet}").json()
reply = app.post("/api/v1/statuses", {{"status": "from old code", "in_reply_to_id": read["id"]}})
user = User.objects.get(id={user})
token = services.create_grant(app=App.objects.get(), user=user, scope="read")
print(json.dumps([read["content"], reply.json()["id"], token]))
"""
# Writes a notification, and refreshes, lists and audits those of the new code.
_STEPS_OF_NOTIFICATIONS = """
import json
from notifications import audit, lists, services
from notifications.expected import Key

services.refresh([Key({user}, "mention", {tweet}, {author})])
services.refresh_caused_by_actor({stranger})
wrong = [problem for keys in audit.iter_stored() for problem in audit.find_wrong(keys).values()]
listed = [item.actor_ids[0] for item in lists.list_items({user}, lists.Selection(), None, 10)]
print(json.dumps([listed, wrong, audit.find_miscounted([{user}])]))
"""
# Lets two days pass for the worker, repairs, and lets them pass again. Prints the audit's findings.
_PRUNING = """
import json
from datetime import timedelta
from django.utils import timezone
from media.models import Media
from media.services import claims, pruning
from upkeep.auditing import media as audit

findings, then = [], timezone.now() - timedelta(days=2)
for _ in range(3):
    Media.objects.exclude(unused_since=None).update(unused_since=then)
    Media.objects.exclude(claimed_at=None).update(claimed_at=then)
    claims.confirm_claims()
    pruning.prune_media()
    found = [finding for checked in audit.find() for finding in checked.findings]
    audit.repair(found)
    findings += [finding.problem for finding in found]
print(json.dumps(findings))
"""
_DELETING = """
from tweets import services

services.delete_tweet(tweet_id={tweet}, user_id={author})
print("null")
"""


@pytest.fixture(autouse=True)
def _own_storage(settings: Settings, tmp_path: Path) -> None:
    """The old audit would find the files of other tests."""
    settings.MEDIA_ROOT = tmp_path / "test_media"


def test_the_last_release_changes_messages_and_adds_no_reader(
    alice: User, bob: User, carol: User, empty_redis: None, tmp_path: Path
) -> None:
    _, reader, _ = people = [Person(alice), Person(bob), Person(carol)]
    message, _, code = write_messages(*people, drafts_module="tweets.services.drafts.saving")

    ends = run_released(tmp_path, code)

    assert ends == ["done", "done", "done", "done", "done", [False]]
    assert (Tweet.objects.count(), Draft.objects.count()) == (3, 0)
    for id in Tweet.objects.values_list("id", flat=True):
        assert readers(id, people) == ["alice", "bob"]
    [cached] = reader.client.get(f"/tweets?ids={message}").json()["tweets"]
    assert (cached["content"], cached["recipient_ids"]) == ("three", ids_of(reader))
    [chat] = reader.client.get("/users/me/conversations").json()["conversations"]
    assert chat["id"] == cached["conversation_id"]


def test_the_last_release_shares_tokens_and_tweets_with_this_code(
    alice: User, bob: User, empty_redis: None, tmp_path: Path
) -> None:
    tweet = Person(alice).post("from new code")
    code = _STEPS_OF_AN_APP.format(token=app_of(bob).token, tweet=tweet, user=alice.id)

    content, reply_id, alices_token = run_released(tmp_path, code)

    assert content == "<p>from new code</p>"
    reply = AppClient(alices_token).get(f"statuses/{reply_id}")
    assert (reply["content"], reply["account"]["username"]) == ("<p>from old code</p>", "bob")


def test_the_last_release_keeps_the_pictures_of_earlier_versions(
    alice: User, empty_redis: None, drain: Drain, tmp_path: Path
) -> None:
    """No worker of this code runs before the old code does."""
    author = Person(alice)
    confirmed, claimed, added, _unused = (str(make_image(alice.id).id) for _ in range(4))
    tweet = author.post(media_ids=[confirmed])
    claims.confirm_claims()
    author.edit(tweet, "two", media_ids=[claimed])
    author.edit(tweet, "three", media_ids=[added])

    assert run_released(tmp_path, _PRUNING) == []

    assert {str(media.id) for media in Media.objects.all()} == {confirmed, claimed, added}
    call_command("audit", wait=0, only=["media"])
    versions = author.client.get(f"/tweet/{tweet}/history").json()["versions"]
    urls = [version["media"][0]["url"] for version in versions]
    assert list(map(loads, urls)) == [True, True, True]

    drain()
    run_released(tmp_path, _DELETING.format(tweet=tweet, author=alice.id))
    drain()

    assert list(map(loads, urls)) == [False, False, False]
    assert not Media.objects.filter(unused_since=None).exists()


def test_the_last_release_writes_notifications_and_leaves_held_ones_alone(
    alice: User, bob: User, carol: User, empty_redis: None, tmp_path: Path
) -> None:
    app = app_of(alice)
    app.patch("/api/v2/notifications/policy", for_not_following="filter")
    Person(alice).follow(Person(bob))
    refresh([Key(alice.id, "mention", Person(carol).post("@alice boo"), carol.id)])
    tweet = Person(bob).post("@alice hi")
    code = _STEPS_OF_NOTIFICATIONS.format(
        user=alice.id, tweet=tweet, author=bob.id, stranger=carol.id
    )

    assert run_released(tmp_path, code) == [[bob.id], [], {}]

    [request] = app.get("notifications/requests")
    app.post(f"notifications/requests/{request['id']}/accept")
    old, held = app.get("notifications")
    assert (old["account"]["acct"], held["account"]["acct"]) == ("bob", "carol")
    assert int(held["id"]) < int(old["id"]) < 2**53


def test_each_version_obeys_the_reply_and_quote_limits_of_the_other(
    alice: User, bob: User, empty_redis: None, tmp_path: Path
) -> None:
    limits = {"reply_policy": "mentioned", "quote_policy": "nobody"}
    new_tweet = Person(alice).post("from new code", **limits)

    with serve_released(tmp_path) as released:
        authorize(released, bob)
        reply = released.post(f"/tweet/{new_tweet}/reply", json={"content": "hi"})
        quote = released.post("/tweet", json={"quote_of": str(new_tweet)})
        old_tweet = released.post("/tweet", json={"content": "old", **limits}).json()["tweet"]["id"]

    assert (reply.status_code, quote.status_code) == (403, 403)
    client = Person(alice).client
    assert client.post(f"/tweet/{old_tweet}/reply", {"content": "hi"}).status_code == 403
    assert client.post("/tweet", {"quote_of": old_tweet}).status_code == 403


def test_each_version_resolves_the_former_names_of_the_other(
    alice: User, bob: User, empty_redis: None, tmp_path: Path
) -> None:
    client = Person(alice).client
    assert client.get("/users/bob").json()["user"]["username"] == "bob"  # now it is cached
    client.post("/users/me/username", {"username": "alicia", "password": PASSWORD})

    with serve_released(tmp_path) as released:
        assert released.get("/users/alice").json()["user"]["username"] == "alicia"
        authorize(released, bob)
        released.post("/users/me/username", json={"username": "robert", "password": PASSWORD})

    assert APIClient().get("/users/bob").json()["user"]["username"] == "robert"


def test_the_bell_that_the_last_release_sets_notifies_of_new_tweets(
    alice: User, bob: User, empty_redis: None, drain: Drain, tmp_path: Path
) -> None:
    author, follower = Person(alice), Person(bob)
    follower.follow(author)
    with serve_released(tmp_path) as released:
        authorize(released, bob)
        released.patch("/users/alice/follow", json={"notifies": True}).raise_for_status()

    tweet = author.post()
    drain()

    [notification] = follower.client.get("/users/me/notifications").json()["notifications"]
    assert (notification["kind"], notification["tweet"]["id"]) == ("post", str(tweet))
