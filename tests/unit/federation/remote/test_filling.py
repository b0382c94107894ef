"""A member's visit completes a remote profile. Limits and pages apply to threads, too."""

from datetime import timedelta
from itertools import count
from urllib.parse import urlsplit

import pytest
from django.test import Client
from django.utils import timezone

from accounts import services as accounts
from federation.models import Fill, Lookup
from federation.services.remote import fill_queue
from tests.support.features.federating import account_of, tweet_of
from tests.support.features.filling import (
    add_replies,
    let_time_pass,
    old_note,
    serve_page,
    stored_texts,
)
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person, serve_json

ASKING = "Asking the other server"


@pytest.fixture
def known(fediverse, dora):
    fediverse.look_up(dora.uri)
    dora.peer.received.clear()


@pytest.fixture
def open_profile(fediverse, visit, alice, dora, known):
    """Returns the profile's pinned and other texts after a member's visit."""

    def open_profile():
        visit(alice).get(f"/@{dora.handle}")
        fediverse.fill()
        listing = Client().get(f"/users/{dora.handle}/tweets", {"limit": 50}).json()
        return [[tweet["content"] for tweet in listing[name]] for name in ("pinned", "tweets")]

    return open_profile


def test_a_profile_gets_twenty_posts_and_five_pins(dora, open_profile):
    notes = [old_note(dora, day) for day in range(28, 0, -1)]
    creates = [dora.activity("Create", note) for note in notes]
    second_page = serve_page(dora, "2", orderedItems=creates[9:])  # it repeats an item
    first_page = serve_page(dora, "1", orderedItems=creates[:10], next=second_page)
    dora.document["outbox"] = serve_page(dora, "outbox", first=first_page)
    dora.document["featured"] = serve_page(dora, "featured", orderedItems=notes[:-8:-1])

    pinned, texts = open_profile()

    assert pinned == [f"day {day}" for day in range(1, 6)]
    assert texts == [f"day {day}" for day in (*range(28, 8, -1), 5, 4, 3, 2, 1)]


def test_an_item_may_be_an_id_a_post_or_a_create_and_only_its_id_counts(dora, open_profile):
    notes = [old_note(dora, day) for day in range(1, 5)]
    create = dora.activity("Create", notes[3]["id"])
    dora.peer.routes[urlsplit(create["id"]).path] = serve_json(create)
    items = [
        notes[0]["id"],
        notes[1] | {"content": "forged"},
        dora.activity("Create", notes[2]["id"]),
        create["id"],
    ]
    dora.document["outbox"] = {"first": {"items": [], "next": serve_page(dora, "1", items=items)}}

    assert open_profile() == [[], ["day 4", "day 3", "day 2", "day 1"]]


def test_a_profile_gets_only_its_own_unrestricted_posts(dora, emil, open_profile, results):
    first, strangers = old_note(dora, 1), emil.note("a stranger's")
    restricted = dora.note("for followers", to=dora.followers)
    dora.peer.routes[urlsplit(restricted["id"]).path] = serve_json(restricted)
    items = [
        old_note(dora, 3, inReplyTo=strangers["id"]),
        old_note(dora, 2, inReplyTo=first["id"]),
        dora.activity("Announce", strangers["id"]),
        Person(dora.peer, "fay").note("a neighbour's"),
        strangers,
        restricted,
        first,
    ]
    dora.document["outbox"] = {"items": items}

    assert open_profile() == [[], ["day 2", "day 1"]]
    assert (stored_texts(), emil.peer.received) == (["day 1", "day 2"], [])
    assert results() == {"wrong_origin": 2, "restricted": 1}


def test_pins_are_replaced_once_a_day_and_stay_if_their_list_fails(fediverse, dora, open_profile):
    neighbours = Person(dora.peer, "fay").note("a neighbour's")
    fediverse.look_up(neighbours["id"])
    dora.document["featured"] = {"items": [old_note(dora, 1)]}
    assert open_profile()[0] == ["day 1"]

    dora.document["featured"] = {"items": [neighbours, old_note(dora, 2)]}
    let_time_pass(timedelta(hours=23))
    assert open_profile()[0] == ["day 1"]
    let_time_pass(timedelta(hours=25))
    assert open_profile()[0] == ["day 2"]

    dora.document["featured"] = f"{dora.peer.url}/missing"
    let_time_pass(timedelta(hours=25))
    assert open_profile()[0] == ["day 2"]


@pytest.mark.parametrize("way", ["link", "redirect"])
def test_a_collection_must_be_on_its_owners_host(dora, emil, open_profile, results, way):
    url = serve_page(emil, "outbox", items=[old_note(dora, 1)])
    dora.peer.routes["/outbox"] = respond(302, headers={"Location": url})
    dora.document["outbox"] = url if way == "link" else f"{dora.peer.url}/outbox"

    assert (open_profile(), results()) == ([[], []], {"wrong_origin": 1})


def test_endless_pages_end_after_five(dora, open_profile):
    numbers = count()
    dora.peer.otherwise = lambda exchange: serve_json(
        {"items": [], "next": f"{dora.peer.url}/page/{next(numbers)}"}
    )(exchange)
    dora.document["outbox"] = serve_page(dora, "outbox", first=f"{dora.peer.url}/page/first")

    open_profile()

    assert len([request for request in dora.peer.received if "/page/" in request.path]) == 5


def test_guests_local_pages_and_restricted_posts_cause_no_fill(
    fediverse, root, dora, follow, alice, visit, post, alices
):
    restricted = fediverse.publish(dora, "for followers", to=dora.followers)
    remote_id, restricted_id, own_id = tweet_of(root).id, tweet_of(restricted).id, post()

    for path in (f"/@{dora.handle}", f"/t/{remote_id}", f"/api/v1/statuses/{remote_id}/context"):
        assert Client().get(path, follow=True).status_code == 200
    Client().get(f"/api/v1/accounts/{account_of(dora).id}/statuses")
    for path in ("/@alice", f"/t/{own_id}", f"/t/{restricted_id}"):
        assert ASKING not in visit(alice).get(path, follow=True).text
    alices.get(f"statuses/{restricted_id}/context")

    assert Fill.objects.count() == 0


def test_a_queued_fill_never_deletes_a_restricted_post(fediverse, dora, follow):
    restricted = fediverse.publish(dora, "for followers", to=dora.followers)
    fill_queue.queue(tweet_of(restricted).id, host=dora.peer.host, is_post=True)

    fediverse.fill()

    assert stored_texts() == ["for followers"]


def test_the_profile_of_a_blocked_person_is_not_filled(dora, alice, open_profile):
    accounts.block(user_id=alice.id, target_id=account_of(dora).id)
    dora.document["outbox"] = {"items": [old_note(dora, 1)]}

    assert open_profile() == [[], []]


def test_an_app_gets_both_when_it_reloads(fediverse, root, dora, alices):
    add_replies(root, dora.note("reply", inReplyTo=root["id"]))
    dora.document["outbox"] = {"items": [old_note(dora, 1)]}
    paths = f"statuses/{tweet_of(root).id}/context", f"accounts/{account_of(dora).id}/statuses"
    assert (alices.get(paths[0])["descendants"], len(alices.get(paths[1]))) == ([], 1)

    fediverse.fill()

    assert (len(alices.get(paths[0])["descendants"]), len(alices.get(paths[1]))) == (1, 3)


def test_a_look_up_fills_the_profile(fediverse, dora, as_alice):
    dora.document["outbox"] = {"items": [old_note(dora, 1)]}
    as_alice.post("/lookups", {"query": dora.handle})
    fediverse.run()

    fediverse.fill()

    assert (Lookup.objects.get().result_id, stored_texts()) == (account_of(dora).id, ["day 1"])


@pytest.mark.parametrize(("days", "result"), [([1], "Show it"), ([], "No further posts")])
def test_the_page_says_that_it_asks_and_then_offers_what_is_new(
    fediverse, dora, known, alice, visit, days, result
):
    dora.document["outbox"] = {"items": [old_note(dora, day) for day in days]}
    browser, state_path = visit(alice), f"/fills/{account_of(dora).id}"
    assert ASKING in browser.get(f"/@{dora.handle}").text
    assert browser.get(state_path).status_code == 204

    fediverse.fill()

    assert result in browser.get(state_path).text
    assert ASKING not in browser.get(f"/@{dora.handle}").text
    assert Client().get(state_path).status_code == 302


@pytest.mark.parametrize("limit", ["member", "site"])
def test_fills_beyond_a_limit_are_skipped_silently(
    root, dora, alice, visit, rates, monkeypatch, limit
):
    if limit == "member":
        rates(fill="1/min")
    else:
        monkeypatch.setattr(fill_queue, "MAX_WAITING", 1)
    browser = visit(alice)
    assert ASKING in browser.get(f"/@{dora.handle}").text

    response = browser.get(f"/t/{tweet_of(root).id}", follow=True)

    assert (response.status_code, ASKING in response.text, Fill.objects.count()) == (200, False, 1)


def test_a_fill_that_has_waited_long_is_skipped(fediverse, dora, known, alice, visit):
    visit(alice).get(f"/@{dora.handle}")
    Fill.objects.update(due_at=timezone.now() - timedelta(minutes=6))

    fediverse.fill()

    assert (dora.peer.received, Fill.objects.count()) == ([], 0)


def test_a_visit_brings_the_notice_of_an_author_who_has_moved(fediverse, dora, emil, alice, visit):
    dora.document["movedTo"] = emil.uri
    fediverse.look_up(old_note(dora, 1)["id"])

    visit(alice).get(f"/@{dora.handle}")
    fediverse.fill()
    fediverse.run()

    assert account_of(dora).moved_to_id == account_of(emil).id
