"""Notes say who may quote them, and the policies of remote posts bind our members."""

import pytest

from common.fediverse.ids import tweet_uri, user_uri
from tests.support.features.federating import share, tweet_of
from tests.support.servers.peers import EVERYONE, edit_of
from tests.support.servers.quoting_peers import can_quote


def test_a_note_names_its_quoters_and_a_change_is_no_edit(fediverse, dora, alice, as_alice, post):
    fediverse.follow(dora, alice)
    id = post()
    fediverse.run()
    for policy in ("followers", "nobody"):
        as_alice.patch(f"/tweet/{id}/policy", {"quote_policy": policy})
        fediverse.run()

    notes = [activity["object"] for activity in dora.peer.take()]

    assert [{"interactionPolicy": note["interactionPolicy"]} for note in notes] == [
        can_quote(EVERYONE),
        can_quote(f"{user_uri(alice.id)}/followers"),
        can_quote(user_uri(alice.id)),
    ]
    assert not any("updated" in note for note in notes)


def test_a_restricted_note_has_no_policy(fediverse, dora, alice, post):
    fediverse.follow(dora, alice)

    note = fediverse.get(tweet_uri(post(visibility="followers")), dora).json()

    assert (note["type"], "interactionPolicy" in note) == ("Note", False)


@pytest.mark.parametrize(
    ("properties", "policy", "of_follower", "of_stranger"),
    [
        (lambda dora: {}, "everyone", 200, 200),
        (lambda dora: {"interactionPolicy": {"canLike": {}}}, "everyone", 200, 200),
        (lambda dora: can_quote("as:Public"), "everyone", 200, 200),
        (lambda dora: can_quote(dora.followers), "followers", 200, 403),
        (lambda dora: can_quote(dora.uri), "nobody", 403, 403),
        (lambda dora: can_quote(manualApproval=EVERYONE), "nobody", 403, 403),
        (lambda dora: {"interactionPolicy": {"canQuote": 5}}, "nobody", 403, 403),
    ],
)
def test_a_remote_policy_binds_members(
    fediverse, dora, follow, as_alice, bob, sign_in, properties, policy, of_follower, of_stranger
):
    tweet = tweet_of(fediverse.publish(dora, **properties(dora)))

    statuses = [
        client.post("/tweet", {"quote_of": str(tweet.id)}).status_code
        for client in (as_alice, sign_in(share(bob)))
    ]

    assert (tweet.quote_policy, statuses) == (policy, [of_follower, of_stranger])


@pytest.mark.parametrize("next_version", [dict, edit_of])
def test_an_update_changes_the_policy_and_a_late_create_does_not(
    fediverse, dora, follow, shown, next_version
):
    note = fediverse.publish(dora, **can_quote(EVERYONE))
    assert shown(note)["quote_policy"] == "everyone"

    fediverse.send(dora, "Update", next_version(note) | can_quote(dora.uri))
    fediverse.send(dora, "Create", note)

    assert (shown(note)["quote_policy"], shown(note)["edited_at"]) == ("nobody", None)


def test_a_fetched_copy_changes_the_policy(fediverse, dora, emil, follow):
    note = fediverse.publish(dora, **can_quote(dora.uri))
    note |= can_quote(EVERYONE)

    fediverse.post(emil, dora.activity("Update", note["id"]))  # a hint, which causes the fetch
    fediverse.run()

    assert tweet_of(note).quote_policy == "everyone"


def test_the_context_defines_the_terms(fediverse, post):
    terms = fediverse.get(tweet_uri(post())).json()["@context"][-1]

    assert terms.keys() >= {
        *("interactionPolicy", "canQuote", "automaticApproval", "quote", "_misskey_quote"),
        *("quoteAuthorization", "QuoteRequest", "QuoteAuthorization"),
        *("interactingObject", "interactionTarget"),
    }
