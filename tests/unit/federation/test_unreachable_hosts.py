"""A direct message is refused if the rules for hosts would keep it from being delivered."""

import pytest

from common.fediverse.ids import user_uri
from federation.models import Actor
from grpc_services.clients import federation
from tests.support.channels import outage_of
from tests.support.features.drafts import (
    DRAFTS,
    SCHEDULED,
    body_of,
    later,
    make_due,
    posted,
    save,
    schedule,
)
from tests.support.features.federating import account_of, share, tweet_of
from tests.support.features.remote import make_remote_tweet
from tweets.models import Draft
from tweets.services.scheduling import post_due_drafts

REFUSAL = "cannot get this message"
DIRECT = {"visibility": "mentioned"}


@pytest.fixture
def dora_id(fediverse, dora):
    return str(fediverse.look_up(dora.uri).result_id)


@pytest.fixture
def unlist(settings):
    """Lets the site talk only to listed hosts. The list is empty."""
    return lambda: setattr(settings, "FEDERATION", "listed")


@pytest.fixture
def ways(fediverse, dora, dora_id, alice, as_alice, alices, post, visit):
    """The ways of writing to dora. Each is prepared while she is reachable."""
    browser, text, ids = visit(alice), f"@{dora.handle} hi", {"recipient_ids": [dora_id]}
    parent_id = tweet_of(fediverse.publish(dora, mentions=[user_uri(alice.id)])).id
    note_id, draft_id = post("a note", **DIRECT), save(as_alice, "hi", **ids)["id"]
    return {
        "recipients": lambda: as_alice.post("/tweet", {"content": "hi", **ids}),
        "mention": lambda: as_alice.post("/tweet", {"content": text, **DIRECT}),
        "reply": lambda: as_alice.post(f"/tweet/{parent_id}/reply", {"content": "hi", **DIRECT}),
        "thread": lambda: as_alice.post("/threads", body_of("hi", text, **DIRECT)),
        "edit": lambda: as_alice.patch(f"/tweet/{note_id}", {"content": text}),
        "draft": lambda: as_alice.post(f"{DRAFTS}/{draft_id}/publish"),
        "schedule": lambda: as_alice.post(
            SCHEDULED, body_of("hi", scheduled_at=later(hours=1), **ids)
        ),
        "composer": lambda: browser.post(
            "/compose", {"content": "hi", "to_names": dora.handle, **DIRECT}
        ),
        "chat": lambda: browser.post(f"/messages/@{dora.handle}", {"content": "hi"}),
        "app": lambda: alices.client.post(
            "/api/v1/statuses", {"status": text, "visibility": "direct"}
        ),
    }


@pytest.mark.parametrize(
    "way",
    [
        *("recipients", "mention", "reply", "thread", "edit", "draft", "schedule"),
        *("composer", "chat", "app"),
    ],
)
def test_a_message_is_refused_until_its_host_is_listed(fediverse, peer, ways, way, unlist):
    unlist()
    contents = posted()

    assert ways[way]().status_code == 422
    assert posted() == contents

    fediverse.set_rule(peer, "none", is_allowed=True)
    assert ways[way]().status_code in (200, 302, 303)
    make_due()
    post_due_drafts()
    fediverse.run()
    assert "Create" in peer.take_types()


def test_the_error_names_only_the_unreachable_recipient(fediverse, dora_id, emil, as_alice, unlist):
    emil_id = str(fediverse.look_up(emil.uri).result_id)
    fediverse.set_rule(emil.peer, "none", is_allowed=True)
    unlist()

    response = as_alice.post("/tweet", {"content": "hi", "recipient_ids": [emil_id, dora_id]})

    assert response.json()["error"]["fields"] == {"recipient_ids[1]": [REFUSAL]}


@pytest.mark.parametrize("column", [{"handle": "dora@far.example"}, {"inbox_host": "far.example"}])
def test_each_host_of_a_recipient_must_be_listed(
    fediverse, peer, dora_id, as_alice, unlist, column
):
    fediverse.set_rule(peer, "none", is_allowed=True)
    Actor.objects.update(**column)
    unlist()

    assert as_alice.post("/tweet", {"content": "hi", "recipient_ids": [dora_id]}).status_code == 422


def test_a_scheduled_message_fails_with_the_reason(dora_id, as_alice, unlist):
    schedule(as_alice, "hi", recipient_ids=[dora_id])
    unlist()

    make_due()
    post_due_drafts()

    assert (posted(), Draft.objects.get().failure) == ([], f"recipient_ids[0]: {REFUSAL}")


def test_an_edit_may_keep_a_recipient_who_has_become_unreachable(
    dora, dora_id, bob, as_alice, post, unlist
):
    id = post(f"@{dora.handle} hi", **DIRECT)
    share(bob)
    unlist()

    assert as_alice.patch(f"/tweet/{id}", {"content": f"@{dora.handle} @bob"}).status_code == 200


def test_the_chat_says_that_nobody_can_be_reached(
    fediverse, peer, dora, dora_id, alice, as_alice, post, visit, unlist
):
    post("hi", recipient_ids=[dora_id])
    browser, notice = visit(alice), "t write in this chat now"
    unlist()

    chat = as_alice.get("/users/me/conversations/lookup", {"ids": dora_id}).json()["conversation"]
    assert chat["unreachable_ids"] == [dora_id]
    assert notice in browser.get(f"/messages/{chat['id']}").text

    fediverse.set_rule(peer, "none", is_allowed=True)
    assert notice not in browser.get(f"/messages/{chat['id']}").text


def test_an_arriving_message_keeps_a_recipient_whom_we_cannot_reach(
    fediverse, dora, emil, alice, unlist
):
    emil_id = fediverse.look_up(emil.uri).result_id
    fediverse.look_up(dora.uri)
    unlist()

    message = make_remote_tweet(account_of(dora), to=[alice, account_of(emil)], **DIRECT)

    assert set(message.addressed_ids) == {alice.id, emil_id}


def test_an_outage_of_federation_stops_only_writing_to_remote_people(
    dora_id, bob, as_alice, post, settings
):
    post("hi", recipient_ids=[dora_id])

    with outage_of(federation.SERVICE, settings):
        post("hi", recipient_ids=[str(bob.id)])
        chat = as_alice.get("/users/me/conversations/lookup", {"ids": dora_id})
        refusal = as_alice.post("/tweet", {"content": "hi", "recipient_ids": [dora_id]})

    assert (chat.status_code, refusal.status_code) == (200, 503)
