"""The permissions of each kind of server. Every route for servers has a row."""

import re

import pytest
from django.urls import resolve

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from federation import urls
from tests.support.features.federating import HOST, SITE_URL, account_of, share
from tests.support.servers.peers import (
    rsa_key,
)
from tweets.models import Tweet

READS = """
path                                 unsigned follower stranger forger suspended unlisted
/ap/site                             200      200      200      200    200       200
/.well-known/webfinger?resource={a}  200      200      200      200    200       200
/.well-known/webfinger?resource={b}  404      404      404      404    404       404
/ap/inbox                            405      405      405      405    405       405
/ap/users/{alice}/inbox              405      405      405      405    405       405
/ap/users/{alice}                    200      200      200      200    403       403
/ap/users/{alice}/outbox             200      200      200      200    403       403
/ap/users/{alice}/featured           200      200      200      200    403       403
/ap/users/{alice}/followers          200      200      200      200    403       403
/ap/users/{bob}                      404      404      404      404    403       403
/ap/users/{bob}/outbox               404      404      404      404    403       403
/ap/users/{bob}/featured             404      404      404      404    403       403
/ap/users/{bob}/following            404      404      404      404    403       403
/ap/users/{dora}                     404      404      404      404    403       403
/ap/users/9999999999999999999        404      404      404      404    403       403
/ap/tweets/{public}                  200      200      200      200    403       403
/ap/tweets/{unlisted}                200      200      200      200    403       403
/ap/tweets/{public}/quotes/{quote}   200      200      200      200    403       403
/ap/tweets/{public}/quotes/{of_bob}  404      404      404      404    403       403
/ap/tweets/{followers}               404      200      404      404    403       403
/ap/tweets/{followers}/activity      404      200      404      404    403       403
/ap/tweets/{followers}/replies       404      200      404      404    403       403
/ap/tweets/{mentioned}               404      404      404      404    403       403
/ap/tweets/{earlier}                 404      404      404      404    403       403
/ap/tweets/{imported}                404      404      404      404    403       403
/ap/tweets/{of_bob}                  404      404      404      404    403       403
"""
HEAD, *ROWS = (line.split() for line in READS.strip().splitlines())


@pytest.fixture
def tweet_ids(alice, bob, sign_in, post):
    accounts.update_profile(user_id=alice.id, federates=False)
    ids = {"earlier": post(), "of_bob": post(client=sign_in(bob))}
    share(alice)
    ids |= {
        name: post("hi @bob", visibility=name)
        for name in ("public", "unlisted", "followers", "mentioned")
    }
    ids["imported"] = post()
    Tweet.objects.filter(id=ids["imported"]).update(imported=True)
    return ids


@pytest.mark.core
@pytest.mark.parametrize("reader", HEAD[1:])
def test_reads_follow_the_table(
    fediverse, peer, dora, alice, bob, tweet_ids, post, settings, reader
):
    follow = fediverse.follow(dora, alice)
    if reader == "stranger":
        fediverse.send(dora, "Undo", follow)
    elif reader == "forger":
        dora.key = rsa_key("new")
    elif reader == "suspended":
        fediverse.set_rule(peer)
    elif reader == "unlisted":
        settings.FEDERATION = "listed"
    ids = {"alice": alice.id, "bob": bob.id, "dora": account_of(dora).id, **tweet_ids}
    ids["quote"] = post(quote_of=ids["public"])
    paths = {
        path: path.format(a=f"acct:Alice@{HOST}", b=f"acct:bob@{HOST}", **ids) for path, *_ in ROWS
    }

    signer = None if reader == "unsigned" else dora
    responses = {name: fediverse.get(SITE_URL + path, signer) for name, path in paths.items()}

    statuses = {name: str(response.status_code) for name, response in responses.items()}
    assert statuses == {row[0]: row[HEAD.index(reader)] for row in ROWS}
    assert {response["Cache-Control"] for response in responses.values()} == {"private, no-store"}
    views = {resolve(path.partition("?")[0]).func for path in paths.values()}
    assert views >= {route.callback for route in urls._patterns}


@pytest.mark.parametrize("is_follower", [True, False])
def test_only_readable_tweets_can_be_liked_and_open_ones_reposted(
    fediverse, dora, alice, tweet_ids, is_follower
):
    if is_follower:
        fediverse.follow(dora, alice)
    for id in tweet_ids.values():
        fediverse.post(dora, dora.activity("Like", tweet_uri(id)))
        fediverse.post(dora, dora.activity("Announce", tweet_uri(id)))
    fediverse.run()

    tweets = {name: Tweet.objects.get(id=id) for name, id in tweet_ids.items()}
    open_names = {"public", "unlisted"}
    assert {name for name in tweets if tweets[name].num_reposts} == open_names
    assert {name for name in tweets if tweets[name].num_likes} == open_names | (
        {"followers"} if is_follower else set()
    )


@pytest.mark.core
def test_collections_list_only_shared_public_tweets(
    fediverse, dora, alice, bob, as_alice, sign_in, tweet_ids
):
    fediverse.follow(dora, alice)
    for name in ("public", "followers", "earlier"):
        as_alice.post(f"/tweet/{tweet_ids[name]}/pin")
    path, public_uri = f"/tweet/{tweet_ids['public']}/reply", tweet_uri(tweet_ids["public"])
    assert sign_in(bob).post(path, {"content": "not shared"}).status_code == 200
    as_alice.post(path, {"content": "restricted", "visibility": "followers"})
    reply_uri = tweet_uri(as_alice.post(path, {"content": "shared"}).json()["tweet"]["id"])

    def read(uri):
        return fediverse.get(uri, dora).json()

    outbox = read(read(f"{user_uri(alice.id)}/outbox")["first"])
    assert [create["object"]["id"] for create in outbox["orderedItems"]] == [reply_uri, public_uri]
    assert set(re.findall(r"tweets/(\d+)", str(read(f"{user_uri(alice.id)}/featured")))) == {
        tweet_ids["public"]
    }
    assert set(
        re.findall(r"https://[\w./]+tweets/\d+(?=')", str(read(f"{public_uri}/replies")))
    ) == {reply_uri}
    assert read(f"{user_uri(alice.id)}/followers").keys() == {
        "@context",
        "id",
        "type",
        "totalItems",
    }


def test_the_outbox_has_pages(fediverse, alice, post):
    ids = [post() for _ in range(21)]

    first_page = fediverse.get(fediverse.get(f"{user_uri(alice.id)}/outbox").json()["first"]).json()
    last_page = fediverse.get(first_page["next"]).json()

    assert [create["object"]["id"] for create in last_page["orderedItems"]] == [tweet_uri(ids[0])]
    assert "next" not in last_page


def test_a_listed_site_talks_only_to_allowed_domains(fediverse, peer, dora, alice, post, settings):
    settings.FEDERATION = "listed"
    assert fediverse.get(user_uri(alice.id)).status_code == 403
    assert fediverse.post(dora, dora.activity("Follow", user_uri(alice.id))).status_code == 403

    fediverse.set_rule(peer, "noop", is_allowed=True)
    fediverse.follow(dora, alice)
    fediverse.lift_rules()
    post()
    fediverse.run()

    assert peer.take() == []
