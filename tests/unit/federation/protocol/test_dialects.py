"""Requests in the forms that Mastodon and GoToSocial send, and documents as they need them.

The forms follow their source and their manuals. Neither server runs here.
"""

import json
import time
from email.utils import formatdate
from uuid import uuid4

import pytest
from django.test import Client

from accounts.models import Block, Follow, User
from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Holder
from tests.support.features.federating import HOST, SITE_URL, account_of, tweet_of
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import (
    ACTIVITY_JSON,
    EVERYONE,
    Person,
    digest_of,
    edit_of,
    serve_json,
)
from tweets.models import Tweet

STREAMS = "https://www.w3.org/ns/activitystreams"
FIELD = {"type": "PropertyValue", "name": "Pet", "value": "cat"}


class Dialect(Person):
    algorithm, media_type = "rsa-sha256", ACTIVITY_JSON
    post_covers = get_covers = ""

    def __init__(self, fediverse, peer, inbox, username="dora", **properties):
        super().__init__(peer, username, **properties)
        self.fediverse, self.inbox = fediverse, inbox

    def sign_request(self, path, body=b""):
        values = {
            "(request-target)": f"{'post' if body else 'get'} {path}",
            "host": HOST,
            "date": formatdate(usegmt=True),
            "digest": f"SHA-256={digest_of(body)}",
            "content-type": self.media_type,
            "accept": f"{ACTIVITY_JSON}, application/ld+json",
        }
        covers = self.post_covers if body else self.get_covers
        value = self.sign_text("\n".join(f"{name}: {values[name]}" for name in covers.split()))
        return {name: values[name] for name in covers.split() if name[0] != "("} | {
            "signature": f'keyId="{self.key_uri}",algorithm="{self.algorithm}",'
            f'headers="{covers}",signature="{value}"'
        }

    def send(self, type, object):
        activity = {"type": type, "actor": self.uri, "object": object} | self.address(type, object)
        body = json.dumps({"@context": STREAMS, **activity}).encode()
        headers = self.sign_request(self.inbox, body)
        response = Client().post(self.inbox, body, self.media_type, headers=headers)
        assert response.status_code == 202, response.content
        self.fediverse.run()
        return activity

    def get(self, uri):
        path = uri.removeprefix(SITE_URL)
        return Client().get(path, headers=self.sign_request(path))


class Mastodon(Dialect):
    """Most of its ids are fragments of the actor's, and most activities name no audience."""

    post_covers = "host date content-type digest (request-target)"
    get_covers = "host date accept (request-target)"

    def __init__(self, *arguments, **properties):
        super().__init__(*arguments, attachment=[FIELD], tag=[], **properties)

    def address(self, type, object):
        if type in ("Follow", "Block"):
            return {"id": f"{self.peer.url}/{uuid4()}"}
        if type in ("Like", "Undo"):
            return {"id": f"{self.uri}#{type.lower()}s/{uuid4()}"}
        proof = {"type": "RsaSignature2017", "creator": self.key_uri, "signatureValue": "AAAA"}
        return {"id": f"{self.uri}#{uuid4()}", "to": [EVERYONE], "signature": proof}


class MastodonWithRfc9421(Mastodon):
    """It covers the least that Mastodon itself demands, and names no algorithm."""

    def sign_request(self, path, body=b""):
        digest = {"content-digest": f"sha-256=:{digest_of(body)}:"} if body else {}
        values = {"@method": "POST" if body else "GET", "@target-uri": SITE_URL + path, **digest}
        names = " ".join(f'"{name}"' for name in values)
        input = f'({names});created={int(time.time())};keyid="{self.key_uri}"'
        values["@signature-params"] = input
        value = self.sign_text("\n".join(f'"{name}": {value}' for name, value in values.items()))
        return digest | {"signature-input": f"sig1={input}", "signature": f"sig1=:{value}:"}


class GoToSocial(Dialect):
    """Its key's URL gives a stub. It has no shared inbox, and writes no list for one value."""

    algorithm, media_type = "hs2019", f'application/ld+json; profile="{STREAMS}"'
    post_covers = "(request-target) host date digest"
    get_covers = "(request-target) host date"

    def __init__(self, *arguments, **properties):
        super().__init__(*arguments, attachment=FIELD, **properties)
        del self.document["endpoints"], self.peer.routes["/inbox"]
        self.key_uri = self.document["publicKey"]["id"] = f"{self.uri}/main-key"
        names = ("id", "type", "preferredUsername", "publicKey")
        stub = {name: self.document[name] for name in names}
        self.peer.routes |= {self.path: self._serve, f"{self.path}/main-key": serve_json(stub)}

    def _serve(self, exchange):
        is_signed = "Signature" in exchange.headers
        (serve_json(self.document, self.media_type) if is_signed else respond(401))(exchange)

    def address(self, type, object):
        uri = f"{self.uri}/{type.lower()}/{uuid4().hex}"
        if type == "Undo":
            return {"id": uri, "to": object["to"]}
        if type in ("Follow", "Block", "Like"):
            return {"id": uri, "to": SITE_URL + self.inbox.removesuffix("/inbox")}
        return {"id": uri, "to": f"{self.uri}/followers", "cc": EVERYONE}


@pytest.fixture(params=[Mastodon, MastodonWithRfc9421, GoToSocial])
def dora(request, fediverse, peer, alice):
    return request.param(fediverse, peer, f"/ap/users/{alice.id}/inbox")


@pytest.fixture
def follow(dora, alice):
    return dora.send("Follow", user_uri(alice.id))


def test_a_follow_is_accepted_and_undone(peer, dora, follow, as_alice):
    [accept] = peer.take()
    assert accept["object"] == {name: follow[name] for name in ("id", "type", "actor", "object")}
    [field] = as_alice.get(f"/users/{dora.handle}").json()["user"]["fields"]
    assert (field["name"], field["value"]) == ("Pet", "cat")

    dora.send("Undo", follow)
    assert not Follow.objects.exists()


@pytest.mark.parametrize(("type", "counter"), [("Like", "num_likes"), ("Announce", "num_reposts")])
def test_a_reaction_counts_until_it_is_undone(dora, as_alice, post, type, counter):
    tweet_id = post()

    reaction = dora.send(type, tweet_uri(tweet_id))
    assert as_alice.get(f"/tweet/{tweet_id}").json()["tweet"][counter] == 1

    dora.send("Undo", reaction)
    assert as_alice.get(f"/tweet/{tweet_id}").json()["tweet"][counter] == 0


def test_a_block_holds_until_it_is_undone(dora, follow, alice):
    block = dora.send("Block", user_uri(alice.id))
    assert (Block.objects.count(), Follow.objects.count()) == (1, 0)

    dora.send("Undo", block)
    assert not Block.objects.exists()


def test_an_update_changes_the_profile_and_keeps_the_key(dora, follow):
    dora.document["name"] = "Dora M."

    dora.send("Update", dora.document)
    dora.send("Undo", follow)

    assert (account_of(dora).display_name, Follow.objects.count()) == ("Dora M.", 0)


def test_a_delete_works_although_the_actor_is_gone(peer, dora, follow):
    peer.routes.clear()
    peer.otherwise = respond(410)

    dora.send("Delete", dora.uri)

    assert not User.objects.filter(handle=dora.handle).exists()


def test_a_reply_is_stored_edited_and_deleted(dora, follow, post):
    note = dora.note("hi", inReplyTo=tweet_uri(post()))

    dora.send("Create", note)
    dora.send("Update", edit_of(note, content="hello"))
    assert tweet_of(note).content == "hello"

    dora.send("Delete", {"id": note["id"], "type": "Tombstone"})
    assert (Tweet.objects.get().num_replies, Follow.objects.count()) == (0, 1)


@pytest.mark.parametrize("suffix", ["", "/replies?page=first", "/replies?page=true&a=b%2Fc:d"])
def test_a_followers_signed_get_may_have_a_query(fediverse, dora, follow, post, suffix):
    uri = tweet_uri(post(visibility="followers")) + suffix

    assert (dora.get(uri).status_code, fediverse.get(uri).status_code) == (200, 404)


def test_an_older_mastodon_reads_a_public_page_without_signing_the_query(
    fediverse, peer, alice, post
):
    post()
    dora, path = Mastodon(fediverse, peer, "/ap/inbox"), f"/ap/users/{alice.id}/outbox"

    response = Client().get(f"{path}?page=first", headers=dora.sign_request(path))

    assert len(response.json()["orderedItems"]) == 1


@pytest.mark.parametrize("dialect", [Mastodon, GoToSocial])
def test_a_servers_own_actor_makes_it_a_holder_without_an_account(fediverse, peer, post, dialect):
    server = dialect(fediverse, peer, "/ap/inbox", peer.host, type="Application")

    assert server.get(tweet_uri(post())).status_code == 200
    fediverse.run()

    assert Holder.objects.get().host == peer.host
    assert not User.objects.exclude(handle=None).exists()


@pytest.mark.parametrize("path", ["/ap/site", "/ap/users/{id}"])
def test_our_actor_owns_its_key_and_webfinger_leads_back_to_it(fediverse, alice, path):
    uri = SITE_URL + path.format(id=alice.id)
    actor = fediverse.get(uri).json()
    resource = f"acct:{actor['preferredUsername']}@{HOST}"

    webfinger = fediverse.get(f"/.well-known/webfinger?resource={resource}").json()

    assert STREAMS in actor["@context"]
    assert actor["id"] == actor["publicKey"]["owner"] == uri
    assert actor["publicKey"]["publicKeyPem"].startswith("-----BEGIN PUBLIC KEY-----")
    assert fediverse.get(actor["featured"]).json()["orderedItems"] == []
    assert webfinger["subject"] == resource
    assert {"rel": "self", "type": ACTIVITY_JSON, "href": uri} in webfinger["links"]


def test_gotosocial_can_tell_the_sites_actor_from_a_person(fediverse, alice):
    assert "followers" not in fediverse.get("/ap/site").json()
    assert "followers" in fediverse.get(user_uri(alice.id)).json()


def test_a_note_embeds_a_page_that_leads_to_its_replies(fediverse, peer, alice, as_alice, post):
    fediverse.follow(Person(peer, "emil"), alice)
    tweet_id = post()
    fediverse.run()
    sent_page = peer.take()[0]["object"]["replies"]["first"]

    reply = as_alice.post(f"/tweet/{tweet_id}/reply", {"content": "more"}).json()["tweet"]

    fetched_page = fediverse.get(tweet_uri(tweet_id)).json()["replies"]["first"]
    assert sent_page["orderedItems"] == []
    assert fediverse.get(sent_page["next"]).json()["orderedItems"] == [tweet_uri(reply["id"])]
    assert fetched_page["orderedItems"] == [tweet_uri(reply["id"])]
