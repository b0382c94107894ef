"""A draft's audience never widens by itself."""

from typing import Any

import pytest

from accounts.models import User
from tests.support.channels import outage_of
from tests.support.features.drafts import DRAFTS, make_due, save, schedule
from tests.support.features.messages import refusal, send
from tests.support.features.timelines import Person
from tweets.models import Draft, Tweet
from tweets.services.scheduling import post_due_drafts


def set_locked(person: Person, is_locked: bool) -> None:
    assert person.client.patch("/users/me", {"locked": is_locked}).status_code == 200


def publish(author: Person, draft: dict[str, Any], **changes: str) -> str:
    """Saves the draft once more, as the pages do, and returns the visibility that it gets."""
    path = f"{DRAFTS}/{draft['id']}"
    assert author.client.patch(path, {"parts": draft["parts"], **changes}).status_code == 200
    return str(author.client.post(f"{path}/publish").json()["tweets"][0]["visibility"])


@pytest.mark.parametrize(
    ("was_locked", "is_locked", "chosen", "expected"),
    [
        (False, False, None, "unlisted"),
        (False, True, None, "followers"),
        (True, False, None, "followers"),
        (False, True, "public", "public"),
    ],
)
def test_posting_takes_the_choice_or_the_narrower_default(
    alice: User, bob: User, was_locked: bool, is_locked: bool, chosen: str | None, expected: str
) -> None:
    author = Person(alice)
    fields = {"reply_to": str(Person(bob).post(visibility="unlisted"))}
    fields |= {"visibility": chosen} if chosen else {}
    set_locked(author, was_locked)
    draft = save(author.client, "saved", **fields)
    schedule(author.client, "scheduled", **fields)

    set_locked(author, is_locked)
    make_due()
    post_due_drafts()

    assert (draft["visibility"], draft["widest_visibility"] is None) == (chosen, bool(chosen))
    assert publish(author, draft, visibility=chosen or "usual") == expected
    assert Tweet.objects.get(content="scheduled").visibility == expected


@pytest.mark.core
def test_a_private_reply_stays_private_without_its_parent(alice: User, bob: User) -> None:
    author, other = Person(alice), Person(bob)
    parent = send(other, "hello", author)
    draft = save(author.client, "secret", reply_to=str(parent))

    other.delete(parent)

    assert publish(author, draft, reply_to="", visibility="usual") == "mentioned"


def test_an_older_draft_whose_parent_is_gone_asks_for_a_visibility(alice: User) -> None:
    author = Person(alice)
    draft = save(author.client, "secret")
    Draft.objects.update(reply_to=7, widest="")
    path = f"{DRAFTS}/{draft['id']}"

    saved = author.client.patch(path, {"parts": [{"content": "more"}]})
    refused = author.client.patch(path, {"reply_to": "", "visibility": "usual"})

    assert saved.json()["draft"]["widest_visibility"] is None
    assert (refusal(refused)[0], list(refusal(refused)[1])) == (422, ["visibility"])
    assert publish(author, draft, reply_to="", visibility="unlisted") == "unlisted"


def test_a_draft_that_is_saved_while_accounts_is_down_is_for_followers(
    alice: User, settings: Any
) -> None:
    author = Person(alice)

    with outage_of("accounts", settings):
        draft = save(author.client, "hello")

    assert publish(author, draft) == "followers"
