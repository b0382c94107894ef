"""A chat changes while its page is open, without scripts."""

import pytest

from accounts.models import User
from tests.support.features.messages import send
from tests.support.features.timelines import Person
from tests.unit.web.conftest import Visit
from tweets.models import Tweet


def test_an_answer_is_sent_after_the_only_message_was_deleted(
    alice: User, bob: User, visit: Visit
) -> None:
    first, browser = send(Person(bob), "hello", Person(alice)), visit(alice)
    chat = browser.get("/messages/@bob")["Location"]
    Person(bob).delete(first)

    page = browser.post(chat, {"content": "too late", "to": bob.id}, follow=True)

    assert (page.status_code, Tweet.objects.get().content) == (200, "too late")


def test_the_text_stays_after_a_block(alice: User, bob: User, visit: Visit) -> None:
    Person(bob).block(Person(alice))

    page = visit(alice).post("/messages/@bob", {"content": "my long letter", "to": bob.id})

    assert (page.status_code, Tweet.objects.count()) == (422, 0)
    assert "my long letter" in page.text


def test_the_chat_with_a_muted_user_opens_by_name(alice: User, bob: User, visit: Visit) -> None:
    send(Person(bob), "still here", Person(alice))
    Person(alice).mute(Person(bob))

    assert "still here" in visit(alice).get("/messages/@bob", follow=True).text


@pytest.mark.parametrize("is_last", [False, True])
def test_a_deletion_returns_to_the_chat_or_the_list(
    alice: User, bob: User, visit: Visit, is_last: bool
) -> None:
    id, *_ = [send(Person(alice), "hello", Person(bob)) for _ in range(1 if is_last else 2)]
    browser = visit(alice)
    chat = browser.get("/messages/@bob")["Location"]

    response = browser.post(f"/@alice/{id}/delete", {"next": chat})

    assert response["Location"] == ("/messages" if is_last else chat)
