"""People on other servers quote the tweets of members."""

from itertools import permutations

import pytest

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from tests.support.features.federating import account_of, tweet_of
from tests.support.servers.peers import edit_of
from tests.support.servers.quoting_peers import add_stamp, can_quote, remove_stamp
from tweets.models import Tweet


@pytest.mark.parametrize("name", ["quote", "quoteUrl", "quoteUri", "_misskey_quote"])
def test_a_strangers_quote_counts_and_notifies(fediverse, dora, post, shown, notified, name):
    id = post("ours")

    quote = shown(fediverse.publish(dora, "Look", **{name: tweet_uri(id)}))

    assert (quote["content"], quote["quoted"]["content"]) == ("Look", "ours")
    assert (quote["quoted"]["num_quotes"], notified()) == (1, ["quote"])


def test_a_leading_link_goes_and_mentions_keep_their_place(fediverse, dora, alice, post, shown):
    id, uri = post(), user_uri(alice.id)
    content = f'<p>RE: https://our.example/@alice/{id}</p><p>Hi <a href="{uri}">@alice</a></p>'

    note = fediverse.publish(dora, content, quote=tweet_uri(id), mentions=[uri])

    [mention] = shown(note)["entities"]["mentions"]
    assert (shown(note)["content"], mention["start"], mention["end"]) == ("Hi @alice", 3, 9)


@pytest.mark.parametrize("is_embedded", [True, False])
def test_a_request_gets_a_stamp(fediverse, dora, alice, post, ask, is_embedded):
    uri = tweet_uri(post())
    note = dora.note(quote=uri)

    [accept] = ask(note, instrument=note if is_embedded else note["id"])

    stamp = fediverse.get(accept["result"]).json()
    assert (accept["type"], accept["object"]["instrument"]) == ("Accept", note["id"])
    assert {name: value for name, value in stamp.items() if name != "@context"} == {
        "id": f"{uri}/quotes/{tweet_of(note).id}",
        "type": "QuoteAuthorization",
        "attributedTo": user_uri(alice.id),
        "interactingObject": note["id"],
        "interactionTarget": uri,
    }


@pytest.mark.parametrize("reason", ["nobody", "followers", "our block", "their block"])
def test_a_refused_quote_needs_its_create_and_keeps_its_link(
    fediverse, dora, alice, post, ask, notified, reason
):
    id = post(quote_policy="everyone" if "block" in reason else reason)
    if reason == "our block":
        accounts.block(user_id=alice.id, target_id=fediverse.look_up(dora.uri).result_id)
    elif reason == "their block":
        fediverse.send(dora, "Block", user_uri(alice.id))
    note = dora.note("Look", quote=tweet_uri(id))

    response = ask(note)[-1]
    assert Tweet.objects.count() == 1  # its server may never publish it
    fediverse.send(dora, "Create", note)

    quote = tweet_of(note)
    assert (response["type"], quote.quote_of, notified()) == ("Reject", None, [])
    assert quote.content == f"Look\n\nRE: {tweet_uri(id)}"
    assert fediverse.get(f"{tweet_uri(id)}/quotes/{quote.id}").status_code == 404


def test_a_follower_may_quote_and_a_later_block_revokes_nothing(fediverse, dora, alice, post, ask):
    note = dora.note(quote=tweet_uri(post(quote_policy="followers")))
    fediverse.follow(dora, alice)
    [accept] = ask(note)

    accounts.block(user_id=alice.id, target_id=account_of(dora).id)
    fediverse.send(dora, "Update", edit_of(note, content="Changed"))

    assert (tweet_of(note).content, fediverse.get(accept["result"]).status_code) == ("Changed", 200)


def test_not_even_a_reader_quotes_a_restricted_tweet(fediverse, dora, alice, post, ask):
    note = dora.note(quote=tweet_uri(post(visibility="followers")))
    fediverse.follow_remote(alice, dora)
    assert ask(note) == []
    fediverse.follow(dora, alice)

    [response] = ask(note)

    assert (response["type"], Tweet.objects.count()) == ("Reject", 1)


@pytest.mark.parametrize("is_embedded", [True, False])
def test_a_follow_does_not_publish_a_refused_quote(dora, follow, post, ask, feed, is_embedded):
    note = dora.note("Look", quote=tweet_uri(post("ours", quote_policy="nobody")))

    response = ask(note, instrument=note if is_embedded else note["id"])[-1]

    assert (response["type"], feed()) == ("Reject", ["ours"])


def test_a_quote_of_an_unshared_tweet_is_dropped(fediverse, dora, bob, sign_in, post, ask, results):
    note = dora.note(quote=tweet_uri(post(client=sign_in(bob))))

    fediverse.send(dora, "Create", note)

    assert (ask(note), results()) == ([], {"unwanted": 1, "unknown_object": 1})


def test_a_message_to_others_is_not_stored_for_its_quote(dora, emil, post, ask):
    [response] = ask(dora.note(quote=tweet_uri(post()), to=emil.uri))

    assert (response["type"], Tweet.objects.count()) == ("Reject", 1)


def test_a_request_counts_only_for_its_signers_quote_of_its_object(
    fediverse, dora, emil, post, ask, results
):
    uri, other_uri = tweet_uri(post()), tweet_uri(post())
    emils = fediverse.publish(emil, quote=uri)

    fediverse.post(emil, dora.activity("QuoteRequest", uri, instrument=dora.note(quote=uri)))
    responses = [
        *ask(emils),
        *ask({"quote": uri}, instrument=None),
        *ask({"quote": uri}, instrument=dora.note(quote=other_uri)),
    ]

    assert [response["type"] for response in responses] == ["Reject"]
    assert Tweet.objects.exclude(url="").get() == tweet_of(emils)
    assert results() == dict.fromkeys(
        ("applied", "not_permitted", "wrong_signer", "wrong_origin", "malformed"), 1
    )


def test_detaching_deletes_the_stamp_for_good(fediverse, dora, emil, as_alice, post, ask, notified):
    id = post()
    note = dora.note("Look", quote=tweet_uri(id))
    [accept] = ask(note)
    assert fediverse.get(accept["result"], emil).status_code == 200
    fediverse.run()

    as_alice.delete(f"/tweet/{id}/quotes/{tweet_of(note).id}")
    fediverse.run()

    for person in (dora, emil):
        [deletion] = person.peer.take()
        assert (deletion["type"], deletion["object"]["id"]) == ("Delete", accept["result"])
    [response] = ask(edit_of(note, content="Again"))
    assert (response["type"], fediverse.get(accept["result"]).status_code) == ("Reject", 404)
    assert (tweet_of(note).content, tweet_of(note).quote_detached) == ("Again", True)
    assert (Tweet.objects.get(id=id).num_quotes, notified()) == (0, [])


def test_an_edit_that_drops_the_quote_causes_no_delivery(fediverse, dora, post, ask):
    note = dora.note(quote=tweet_uri(id := post()))
    ask(note)

    fediverse.send(dora, "Update", edit_of(note, quote=None))

    assert (Tweet.objects.get(id=id).num_quotes, dora.peer.take()) == (0, [])


def test_another_posts_missing_stamp_revokes_nothing(fediverse, dora, emil, alice, post):
    fediverse.follow(emil, alice)
    id, other = post(), emil.note()
    fediverse.look_up(other["id"])
    stamp = add_stamp(emil, other["id"], "")
    remove_stamp(emil, stamp)
    emil.peer.take()

    for _ in range(3):
        note = fediverse.publish(dora, quote=tweet_uri(id))
        fediverse.send(dora, "Update", note | {"quote": other["id"], "quoteAuthorization": stamp})

    assert (emil.peer.take(), dora.peer.take()) == ([], [])
    assert Tweet.objects.get(id=id).num_quotes == 3


def test_an_edit_that_names_an_unknown_post_detaches(fediverse, dora, emil, post):
    note = fediverse.publish(dora, quote=tweet_uri(id := post()))

    fediverse.send(dora, "Update", edit_of(note, quote=emil.note()["id"]))

    assert (tweet_of(note).quote_of, Tweet.objects.get(id=id).num_quotes) == (None, 0)


def test_an_edit_keeps_the_quote_of_a_tweet_that_is_no_longer_shared(fediverse, dora, alice, post):
    note = fediverse.publish(dora, quote=tweet_uri(id := post()))
    accounts.update_profile(user_id=alice.id, federates=False)

    fediverse.send(dora, "Update", edit_of(note, content="Changed"))

    assert (tweet_of(note).content, tweet_of(note).quote_of) == ("Changed", int(id))


def test_a_second_request_passes_under_a_new_policy(
    fediverse, dora, alice, as_alice, post, ask, notified
):
    id = post(quote_policy="nobody")
    note = dora.note(quote=tweet_uri(id), mentions=[user_uri(alice.id)])
    fediverse.send(dora, "Create", note)
    ask(note)
    assert notified() == ["mention"]
    as_alice.patch(f"/tweet/{id}/policy", {"quote_policy": "everyone"})

    response = ask(note)[-1]

    assert (response["type"], notified()) == ("Accept", ["quote"])
    assert (tweet_of(note).content, tweet_of(note).edited_at) == ("hello\n@alice", None)


@pytest.mark.parametrize("order", [*permutations(range(3))], ids=str)
def test_the_create_the_request_and_the_stamp_come_in_any_order(
    fediverse, dora, post, shown, notified, order
):
    uri = tweet_uri(post())
    note = dora.note("Look", quote=uri)
    activities = [
        dora.activity("Create", note),
        dora.activity("QuoteRequest", uri, instrument=note),
        dora.activity("Update", note | {"quoteAuthorization": f"{uri}/quotes/1"}),
    ]

    for number, index in enumerate(order * 2):
        fediverse.post(dora, activities[index] | {"number": number})
        fediverse.run()

    quote = shown(note)
    assert (quote["content"], quote["edited_at"], notified()) == ("Look", None, ["quote"])
    assert quote["quoted"]["num_quotes"] == 1
    assert {accept["result"] for accept in dora.peer.take()} == {f"{uri}/quotes/{quote['id']}"}


@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
def test_an_app_shows_the_quote_and_its_policy_and_revokes_it(fediverse, dora, alices, post):
    fediverse.publish(dora, quote=tweet_uri(post()), **can_quote(dora.uri))

    [status] = [row["status"] for row in alices.get("/api/v1/notifications")]
    quoted_id = status["quote"]["quoted_status"]["id"]
    revoked = alices.post(f"/api/v1/statuses/{quoted_id}/quotes/{status['id']}/revoke")

    assert status["quote_approval"]["current_user"] == "denied"
    assert (status["quote"]["state"], revoked["quote"]["state"]) == ("accepted", "revoked")
