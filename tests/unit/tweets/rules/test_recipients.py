"""A direct message reaches exactly its recipients."""

from collections.abc import Callable
from typing import Any

import pytest
from django.db import IntegrityError

from accounts import services as accounts
from accounts.models import Block, User
from common.chat_ids import chat_id_of
from common.database.transactions import atomic
from tests.support.factories import UserFactory
from tests.support.features.drafts import DRAFTS, body_of, later, make_due, save, schedule
from tests.support.features.messages import history, ids_of, readers, refusal, send
from tests.support.features.timelines import Person
from tests.support.features.tweets import tick
from tests.support.features.uploads import loads, make_image
from tests.support.fixture_types import Drain
from tweets.models import Draft, Tweet, TweetVersion
from tweets.services.scheduling import post_due_drafts

People = list[Person]
UNREACHABLE = ["cannot get this message"]


@pytest.fixture
def people(alice: User, bob: User, carol: User) -> People:
    return [Person(alice), Person(bob), Person(carol)]


def post_thread(author: Person, *parts: str, **fields: Any) -> list[str]:
    response = author.client.post("/threads", body_of(*parts, **fields))
    return [tweet["id"] for tweet in response.json()["tweets"]]


def notified(person: Person) -> list[tuple[str, int]]:
    found = person.client.get("/users/me/notifications").json()["notifications"]
    return [(one["kind"], int(one["tweet"]["id"])) for one in found]


@pytest.mark.core
def test_the_text_never_changes_who_reads(people: People, drain: Drain) -> None:
    alice, bob, carol = people
    sent = send(alice, "@carol is getting fired", bob)
    parts = post_thread(alice, "one", "@carol two", recipient_ids=ids_of(bob))
    alice.edit(sent, "@carol " + "雪" * 1993)
    drain()

    assert [readers(id, people) for id in (sent, *parts)] == [["alice", "bob"]] * 3
    assert (len(notified(bob)), notified(carol)) == (3, [])
    tweet = bob.client.get(f"/tweet/{sent}").json()["tweet"]
    assert (tweet["visibility"], tweet["entities"]["mentions"]) == ("mentioned", [])
    assert [user["username"] for user in tweet["recipients"]] == ["bob"]
    assert tweet["conversation_id"] == str(chat_id_of([alice.id, bob.id]))
    assert history(sent, bob)[1:] == ["@carol is getting fired"]


@pytest.mark.parametrize("path", ["/tweet", "/threads", "/users/me/scheduled"])
def test_bad_recipients_are_refused_by_field(people: People, path: str) -> None:
    alice, bob, _ = people

    def refused(ids: list[str], content: str = "hello", **fields: Any) -> list[str]:
        body = {"content": content} if path == "/tweet" else body_of(content)
        if "scheduled" in path:
            body["scheduled_at"] = later(days=1)
        status, found = refusal(alice.client.post(path, body | {"recipient_ids": ids} | fields))
        assert status == 422
        return list(found)

    assert refused([]) == refused([str(n) for n in range(1, 52)]) == ["recipient_ids"]
    assert refused(["bob"]) == ["recipient_ids"]
    assert refused(ids_of(alice)) == ["recipient_ids[0]"]
    assert refused(ids_of(bob, bob)) == refused([str(bob.id), "7"]) == ["recipient_ids[1]"]
    assert refused(ids_of(bob), visibility="public") == ["visibility"]
    assert refused(ids_of(bob), "x" * 2001)[0].endswith("content")
    assert (Tweet.objects.count(), Draft.objects.count()) == (0, 0)


@pytest.mark.parametrize("reason", ["blocks", "is blocked", "suspended", "deleted", "selective"])
def test_all_reasons_not_to_get_a_message_read_the_same(people: People, reason: str) -> None:
    alice, bob, carol = people
    draft = schedule(alice.client, "later", recipient_ids=ids_of(bob, carol))
    steps: dict[str, Callable[[], object]] = {
        "blocks": lambda: carol.block(alice),
        "is blocked": lambda: alice.block(carol),
        "suspended": lambda: accounts.suspend(user_id=carol.id),
        "deleted": lambda: accounts.delete_user(user_id=carol.id),
        "selective": lambda: carol.client.patch("/users/me", {"messages_from": "following"}),
    }
    steps[reason]()

    response = alice.client.post("/tweet", {"content": "hi", "recipient_ids": ids_of(bob, carol)})
    make_due()
    post_due_drafts()

    assert refusal(response) == (422, {"recipient_ids[1]": UNREACHABLE})
    kept = alice.client.get(f"{DRAFTS}/{draft['id']}").json()["draft"]
    assert kept["failure"] == "recipient_ids[1]: cannot get this message"
    assert kept["recipient_ids"] == ids_of(bob, carol)
    assert not Tweet.objects.exists()


def test_a_reply_must_include_the_parents_author(people: People, drain: Drain) -> None:
    alice, bob, carol = people
    first = send(alice, "hello", bob, carol)
    body = {"content": "hi", "recipient_ids": ids_of(carol)}

    response = bob.client.post(f"/tweet/{first}/reply", body)
    answer = bob.reply(first, recipient_ids=ids_of(alice, carol))
    own = bob.reply(answer, recipient_ids=ids_of(carol))
    drain()

    assert refusal(response)[1].keys() == {"recipient_ids"}
    assert readers(own, people) == ["bob", "carol"]
    assert notified(alice) == [("reply", answer)]


def test_a_repeated_request_sends_once_and_other_recipients_need_another_key(
    people: People,
) -> None:
    alice, bob, carol = people

    def post(recipient: Person) -> Any:
        body = {"content": "hi", "recipient_ids": ids_of(recipient)}
        return alice.client.post("/tweet", body, headers={"Idempotency-Key": "one"})

    first = post(bob).json()
    bob.block(alice)

    assert post(bob).json() == first
    assert post(carol).status_code == 422
    assert Tweet.objects.count() == 1


@pytest.mark.core
def test_only_followed_users_start_a_chat_with_a_selective_one(people: People) -> None:
    alice, bob, carol = people
    public, to_carol = bob.post(), alice.post("@carol hi", visibility="mentioned")
    bob.follow(carol)
    user = bob.client.patch("/users/me", {"messages_from": "following"}).json()["user"]
    private = {"visibility": "mentioned"}

    refused = [
        alice.client.post("/tweet", {"content": "@bob hi", **private}),
        alice.client.post(f"/tweet/{public}/reply", {"content": "hi", **private}),
        alice.client.patch(f"/tweet/{to_carol}", {"content": "@carol @bob hi"}),
        alice.client.post("/threads", body_of("@carol hi", "@bob hi", **private)),
    ]
    send(carol, "hi", bob)
    send(bob, "hi", alice)
    send(alice, "hi", bob)
    in_group = alice.client.post("/tweet", {"content": "hi", "recipient_ids": ids_of(bob, carol)})

    assert user["messages_from"] == "following"
    assert [list(refusal(one)[1]) for one in refused] == [["content"]] * 3 + [["parts[1].content"]]
    assert refusal(in_group) == (422, {"recipient_ids[0]": UNREACHABLE})


def test_an_edit_starts_no_chat_with_a_selective_user(people: People) -> None:
    alice, bob, carol = people
    send(bob, "hi", alice, carol)
    bob.client.patch("/users/me", {"messages_from": "following"})
    id = alice.post("@bob @carol hi", visibility="mentioned")

    response = alice.client.patch(f"/tweet/{id}", {"content": "@bob only you"})

    assert refusal(response) == (422, {"content": ["@bob cannot get this message"]})


# Messages whose recipients follow from their text


@pytest.mark.parametrize("state", ["free", "blocks", "suspended", "deleted"])
@pytest.mark.parametrize("visibility", ["public", "followers", "mentioned"])
def test_a_name_falls_back_only_in_public_and_if_it_was_never_taken(
    people: People, state: str, visibility: str
) -> None:
    alice, *_ = people
    if state != "free":
        longer = Person(UserFactory.create(username="bob.b"))
    if state == "blocks":
        longer.block(alice)
    elif state == "suspended":
        accounts.suspend(user_id=longer.id)
    elif state == "deleted":
        accounts.delete_user(user_id=longer.id)

    posted = alice.post("@Bob.b secret, @carol.", visibility=visibility)
    edited = alice.post("soon", visibility=visibility)
    alice.edit(edited, "@Bob.b secret, @carol.")

    expected = ["bob", "carol"] if (state, visibility) == ("free", "public") else ["carol"]
    for id in (posted, edited):
        mentions = alice.client.get(f"/tweet/{id}").json()["tweet"]["entities"]["mentions"]
        assert [one["username"] for one in mentions] == expected


def test_a_later_part_that_names_nobody_keeps_the_readers_above_it(people: People) -> None:
    alice, bob, carol = people
    first = bob.post("@alice hello", visibility="mentioned")

    parts = post_thread(alice, "a", "b", "@carol c", "d", "@carl typo", reply_to=str(first))
    for_followers = post_thread(alice, "@bob a", "b", visibility="followers")
    separate = alice.reply(int(parts[0]))

    others = [readers(id, [bob, carol]) for id in (*parts, for_followers[1], separate)]
    assert others == [["bob"], ["bob"], ["carol"], ["carol"], [], [], []]


def test_an_edit_that_names_somebody_replaces_inherited_recipients(
    people: People, drain: Drain
) -> None:
    alice, bob, carol = people
    _, renamed, kept = map(int, post_thread(alice, "@bob a", "b", "c", visibility="mentioned"))

    alice.edit(renamed, "b again")
    assert readers(renamed, people) == ["alice", "bob"]
    alice.edit(renamed, "@carol b")
    alice.edit(kept, "c", keep_recipients=True)
    alice.edit(kept, "@carol c")
    drain()

    assert (readers(renamed, [bob, carol]), readers(kept, [bob, carol])) == (["carol"], ["bob"])
    assert (history(renamed, carol), notified(carol)) == (["@carol b"], [("mention", renamed)])


@pytest.mark.core
@pytest.mark.parametrize("visibility", ["followers", "mentioned"])
def test_a_reader_whom_an_edit_adds_gets_no_earlier_version(
    people: People, visibility: str
) -> None:
    alice, bob, carol = people
    id = alice.post("@bob secret", visibility=visibility)
    alice.edit(id, "@bob @carol one")
    alice.edit(id, "@bob @carol two")

    assert history(id, carol) == ["@bob @carol two", "@bob @carol one"]
    assert history(id, bob) == history(id, alice) == [*history(id, carol), "@bob secret"]


def test_an_edit_can_keep_the_recipients(people: People) -> None:
    alice, bob, carol = people
    id, note = (alice.post(text, visibility="mentioned") for text in ("@bob at 5", "a note"))
    bob.client.patch("/users/me", {"messages_from": "following"})

    alice.edit(id, "at 6", keep_recipients=True)
    alice.edit(id, "@carol at 7")
    alice.edit(note, "@carol", keep_recipients=True)
    public = alice.client.patch(f"/tweet/{alice.post()}", {"keep_recipients": True})

    assert (readers(id, people), readers(note, people)) == (["alice", "bob"], ["alice"])
    assert history(id, bob) == ["@carol at 7", "at 6", "@bob at 5"]
    assert list(refusal(public)[1]) == ["keep_recipients"]
    assert carol.client.get("/users/me/conversations").json()["conversations"] == []


def test_a_message_cached_during_a_suspension_keeps_its_reader(
    people: People, drain: Drain
) -> None:
    alice, bob, _ = people
    id = alice.post("@bob hello", visibility="mentioned")
    drain()

    accounts.suspend(user_id=bob.id)
    drain()
    [cached] = alice.client.get(f"/tweets?ids={id}").json()["tweets"]
    accounts.restore(user_id=bob.id)
    drain()

    assert (cached["recipient_ids"], cached["recipients"]) == (ids_of(bob), [])
    assert notified(Person(User.objects.get(id=bob.id))) == [("mention", id)]


# Blocks


@pytest.mark.parametrize("blocker", [0, 1], ids=["the author blocks", "the reader blocks"])
def test_a_block_leaves_a_message_readable_and_unchanged(
    people: People, drain: Drain, blocker: int
) -> None:
    alice, bob, _ = people
    picture = make_image(alice.id)
    id = send(alice, "abuse", bob, media_ids=[str(picture.id)], poll={"options": ["a", "b"]})
    people[blocker].block(people[1 - blocker])
    drain()

    changes = [
        alice.client.patch(f"/tweet/{id}", {"content": "nice"}),
        alice.client.patch(f"/tweet/{id}", {"poll": {"options": ["c", "d"]}}),
        alice.client.patch(f"/media/{picture.id}", {"alt": "more abuse"}),
    ]
    actions = [
        bob.client.post(f"/tweet/{id}/reply", {"content": "stop"}),
        bob.client.post(f"/tweet/{id}/like"),
        bob.client.post(f"/tweet/{id}/vote", {"choices": [0]}),
    ]

    assert [one.status_code for one in changes + actions] == [403] * 3 + [404] * 3
    tweet = bob.client.get(f"/tweet/{id}?depth=2").json()["tweet"]
    assert (tweet["content"], history(id, bob)) == ("abuse", ["abuse"])
    assert loads(tweet["media"][0]["url"])
    alice.delete(id)
    assert readers(id, people) == []


def test_an_edit_under_a_block_is_not_shown_to_that_reader(people: People) -> None:
    """Format 3 stored such edits."""
    alice, bob, carol = people
    id = alice.post("@bob @carol one", visibility="mentioned", poll={"options": ["a", "b"]})
    alice.edit(id, "@bob @carol two")
    tick()
    bob.block(alice)
    block = Block.objects.get()
    Block.objects.all().delete()
    tick()
    alice.edit(id, "@bob @carol three", poll={"options": ["c", "d"]})
    alice.edit(id, "@bob @carol four")
    block.save(force_insert=True)

    chat = bob.client.get(f"/users/me/conversations/{chat_id_of(one.id for one in people)}").json()
    for tweet in (
        bob.client.get(f"/tweet/{id}").json()["tweet"],
        *bob.client.get(f"/tweets?ids={id}").json()["tweets"],
        chat["conversation"]["last_tweet"],
        *chat["tweets"],
    ):
        assert tweet["content"] == "@bob @carol two"
        assert [option["text"] for option in tweet["poll"]["options"]] == ["a", "b"]
    assert history(id, bob) == ["@bob @carol two", "@bob @carol one"]
    assert len(history(id, carol)) == TweetVersion.objects.count() + 1


def test_a_row_with_recipients_takes_no_mentions(people: People) -> None:
    alice, bob, _ = people
    row = Tweet.objects.filter(id=send(alice, "hello", bob))

    with pytest.raises(IntegrityError), atomic("tweets"):
        row.update(mentions='[{"user_id":"1"}]')


def test_a_draft_with_recipients_is_posted_to_them_alone(people: People) -> None:
    alice, bob, _ = people
    draft = save(alice.client, "@carol", recipient_ids=ids_of(bob))

    [tweet] = alice.client.post(f"{DRAFTS}/{draft['id']}/publish").json()["tweets"]

    assert readers(tweet["id"], people) == ["alice", "bob"]
