"""Direct messages in exports and imports."""

from dataclasses import replace
from typing import Any

import pytest

from accounts import services as accounts
from accounts.models import User
from archives.reading.records import Unreadable
from common.chat_ids import chat_id_of
from common.ids import new_ids
from media.models import Media, State
from tests.support.factories import TweetFactory
from tests.support.features.jobs import export
from tests.support.features.timelines import Person
from tests.support.features.tweets import edit_under_block
from tests.support.features.uploads import make_image, tiny_image
from tests.support.fixture_types import Drain
from tests.support.samples.archives import import_file
from tests.unit.archives.test_export import lines
from tweets.models import ChatTweet, Tweet
from tweets.selectors.own_data import OWN_DATA

RECEIVED = "received_messages"


def send(author: User, content: str, *recipients: User, **options: Any) -> int:
    return Person(author).post(
        content, recipient_ids=[str(one.id) for one in recipients], **options
    )


def named(*users: User) -> list[dict[str, str]]:
    return [{"id": str(user.id), "username": user.username} for user in users]


@pytest.mark.core
def test_received_messages_have_their_people_and_media_also_under_a_block(
    alice: User, bob: User, carol: User, drain: Drain
) -> None:
    kept, removed = make_image(bob.id), make_image(bob.id)
    send(bob, "look", alice, carol, media_ids=[str(kept.id), str(removed.id)])
    send(bob, "well?", alice, poll={"options": ["yes", "no"]})
    edited = send(bob, "before the block", alice)
    send(bob, "only for carol", carol)
    send(alice, "my own", bob)
    drain()
    Media.objects.filter(id=removed.id).update(state=State.REMOVED)
    Person(bob).block(Person(alice))
    drain()
    edit_under_block(edited, "after the block")

    archive = export(Person(alice).client)

    look, asking, last = lines(archive, RECEIVED)
    assert ([look["author"]], look["recipients"]) == (named(bob), named(alice, carol))
    assert archive.read(look["media"][0]["path"]) == tiny_image()
    assert look["media"][1]["missing"]
    assert asking["poll"]["options"][0] == {"text": "yes", "num_votes": None}
    assert last["content"] == "before the block"
    everything = b"".join(map(archive.read, archive.namelist()))
    assert b"after the block" not in everything
    assert b"only for carol" not in everything


def test_a_suspended_author_leaves_no_message_and_no_empty_page(
    alice: User, bob: User, carol: User, drain: Drain, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(OWN_DATA, RECEIVED, replace(OWN_DATA[RECEIVED], page_size=1))
    for author in (carol, bob, carol, bob, carol):
        send(author, f"from {author.username}", alice)
    accounts.suspend(user_id=carol.id)
    drain()

    archive = export(Person(alice).client)

    assert [row["content"] for row in lines(archive, RECEIVED)] == ["from bob"] * 2
    pages = [archive.read(name) for name in archive.namelist() if f"pages/{RECEIVED}" in name]
    assert [b"Newer" in page for page in pages] == [True, False]


def test_own_messages_and_drafts_have_their_recipients(alice: User, bob: User, carol: User) -> None:
    author = Person(alice)
    send(alice, "hello", bob, carol)
    author.post("@bob hello", visibility="mentioned")
    for recipients in ({"recipient_ids": [str(bob.id)]}, {}):
        author.client.post("/users/me/drafts", {"parts": [{"content": "later"}], **recipients})
    accounts.suspend(user_id=carol.id)

    archive = export(author.client)

    gone = {"id": str(carol.id), "username": None}
    sent = [row["recipients"] for row in lines(archive, "messages")]
    assert sent == [[*named(bob), gone], named(bob)]
    assert [row["recipients"] for row in lines(archive, "drafts")] == [named(bob), None]


def test_an_import_takes_sent_messages_whole_for_nobody_and_no_received_ones(
    alice: User, bob: User, carol: User, drain: Drain
) -> None:
    longest = "@bob " + "😀" * 1995
    send(alice, longest, bob)
    send(bob, "from bob", alice)
    drain()
    archive = export(Person(alice).client)

    used, causes = import_file(carol, archive.fp.getvalue())
    assert (used, causes[1]) == (1, "the messages that you received are not imported")
    assert "no recipients" in causes[0]
    drain()

    [imported] = Person(carol).client.get("/tweet").json()["tweets"]
    assert (imported["content"], imported["recipient_ids"]) == (longest, [])
    assert Person(bob).client.get(f"/tweet/{imported['id']}").status_code == 404
    with pytest.raises(Unreadable):
        import_file(carol, archive.read(f"{RECEIVED}.jsonl"))


@pytest.mark.parametrize("number", [201, pytest.param(20_000, marks=pytest.mark.long)])
def test_many_received_messages_take_few_queries_a_page(
    alice: User,
    bob: User,
    drain: Drain,
    django_assert_max_num_queries: Any,
    number: int,
) -> None:
    first = Tweet.objects.get(id=send(bob, "hello", alice))
    drain()
    ids, chat_id = new_ids(number - 1), chat_id_of([alice.id, bob.id])
    like_first = {"user_id": bob.id, "visibility": "mentioned", "recipients": first.recipients}
    Tweet.objects.bulk_create(TweetFactory.build(id=id, **like_first) for id in ids)
    ChatTweet.objects.bulk_create(ChatTweet(id=id, user_id=bob.id, chat_id=chat_id) for id in ids)

    with django_assert_max_num_queries(120 + 15 * (number // 200)):
        archive = export(Person(alice).client)

    assert [int(row["id"]) for row in lines(archive, RECEIVED)] == [first.id, *ids]
