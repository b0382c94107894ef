"""Ways to pose as somebody else, to read too much, or to evade a block or a suspension."""

import re
from datetime import timedelta

import pytest
from django.utils import timezone
from django.utils.html import strip_tags

from accounts import services as accounts
from accounts.models import User
from common.fediverse.ids import tweet_uri, user_uri
from grpc_services.clients import media
from moderation.models import Report, Snapshot
from tests.support.draining import drain
from tests.support.features.federating import account_of, share, tweet_of
from tests.support.features.link_previews import LinkedSite, image_route, redirect
from tests.support.servers.peers import Person, edit_of, serve_json
from tests.unit.mastodon_api.conftest import upload
from tweets import services as tweets
from tweets.models import Tweet


@pytest.mark.parametrize("who", ["nobody", "member", "author"])
def test_a_block_that_arrives_during_a_suspension_holds(
    fediverse, dora, alice, bob, follow, sign_in, who
):
    fediverse.follow_remote(share(bob), dora)
    ids = {"nobody": [], "member": [alice.id], "author": [account_of(dora).id]}[who]
    for id in ids:
        accounts.suspend(user_id=id)
    fediverse.send(dora, "Block", user_uri(alice.id))
    for id in ids:
        accounts.restore(user_id=id)
    note = fediverse.publish(dora, "not for alice", to=dora.followers)
    assert sign_in(alice).get(f"/tweet/{tweet_of(note).id}").status_code == 404


def test_a_block_holds_although_its_target_has_stopped_sharing(
    fediverse, dora, alice, follow, as_alice
):
    accounts.update_profile(user_id=alice.id, federates=False)
    fediverse.send(dora, "Block", user_uri(alice.id))
    share(alice)
    body = {"content": "hi", "recipient_ids": [str(account_of(dora).id)]}
    assert as_alice.post("/tweet", body).status_code == 422


@pytest.mark.parametrize("type", ["application/json", "application/ld+json"])
def test_an_upload_cannot_pose_as_a_post(fediverse, peer, dora, type):
    forged = dora.note("forged", id=f"{peer.url}/uploads/x.jsonld")
    peer.routes["/uploads/x.jsonld"] = serve_json(forged, type)
    fediverse.look_up(forged["id"])
    assert not Tweet.objects.filter(content="forged").exists()


def test_a_person_who_lost_their_handle_still_shows_their_host(fediverse, peer, alice, as_alice):
    first = Person(peer, "x", name="Bob")
    fediverse.look_up(first.uri)
    second = Person(peer, "x")
    fediverse.send(second, "Follow", user_uri(alice.id))
    note = fediverse.publish(first, "it is me", to=[user_uri(alice.id)])
    author = as_alice.get(f"/tweet/{tweet_of(note).id}").json()["tweet"]["author"]
    assert author["username"] == f"lost-handle.{author['id']}@{peer.host}"


def test_the_image_of_a_message_loads_for_its_server_until_it_is_deleted(
    fediverse, peer, dora, as_alice, alices, post, api, monkeypatch
):
    dora_id = fediverse.look_up(dora.uri).result_id
    id = post(recipient_ids=[str(dora_id)], media_ids=[upload(alices)["id"]])
    fediverse.run()
    [create] = peer.take()
    url = create["object"]["attachment"][0]["url"]
    [picture] = media.load(Tweet.objects.get(id=id).media)
    assert api.get(picture.url).status_code == 404

    next_year = timezone.now() + timedelta(days=365)
    with monkeypatch.context() as clock:
        clock.setattr(timezone, "now", lambda: next_year)
        assert api.get(url).status_code == 200

    as_alice.delete(f"/tweet/{id}")
    fediverse.run()
    assert api.get(url).status_code == 404


def test_a_suspended_person_files_no_report(fediverse, dora, alice):
    accounts.suspend(user_id=fediverse.look_up(dora.uri).result_id)
    fediverse.send(dora, "Flag", user_uri(alice.id), content="abuse")
    assert list(Report.objects.values_list("reporter_host", "text")) == []


def test_a_suspended_person_creates_no_accounts_by_mentions(fediverse, dora, emil, alice):
    accounts.suspend(user_id=fediverse.look_up(dora.uri).result_id)
    fediverse.publish(dora, mentions=[user_uri(alice.id), emil.uri])
    assert not User.objects.filter(handle=emil.handle).exists()


def test_a_private_reply_does_not_reach_the_next_owner_of_a_handle(
    fediverse, dora, emil, alice, follow, visit
):
    id = tweet_of(
        fediverse.publish(dora, f"@{emil.handle}", to=dora.followers, mentions=[emil.uri])
    ).id
    successor = Person(emil.peer, "emil")
    fediverse.look_up(successor.uri)
    browser = visit(alice)
    opening = max(re.findall('data-opening="([^"]*)"', browser.get(f"/t/{id}", follow=True).text))
    form = {"content": f"{opening}secret", "reply": id, "visibility": "followers"}
    assert browser.post("/compose", form).status_code == 302
    fediverse.run()
    assert [a["type"] for a in emil.peer.take() if successor.uri in a.get("cc", ())] == []


def test_a_mention_does_not_name_the_next_owner_of_a_handle(fediverse, peer, dora, post):
    id = fediverse.look_up(dora.uri).result_id
    fediverse.look_up(Person(peer, "dora").uri)
    post("secret", recipient_ids=[str(id)])
    fediverse.run()
    assert f"@{dora.handle}" not in [t["name"] for a in peer.take() for t in a["object"]["tag"]]


def test_a_reposters_host_is_shown(fediverse, peer, emil, alice, visit):
    poser = Person(peer, "x", name="Bob Okafor")
    fediverse.follow_remote(alice, poser)
    fediverse.send(poser, "Announce", emil.note()["id"])
    [line] = re.findall(r"(.*)\s+reposted", strip_tags(visit(alice).get("/home").text))
    assert peer.domain in line


@pytest.mark.parametrize("rule", ["reject_media", "suspend"])
def test_link_previews_obey_the_rules_for_domains(
    fediverse, peer, dora, emil, follow, settings, as_alice, rule
):
    settings.LINK_PREVIEWS = True
    if rule == "suspend":
        fediverse.set_rule(emil.peer)
    else:
        fediverse.set_rule(peer, "noop", reject_media=True)
    site = LinkedSite(emil.peer if rule == "suspend" else peer, fediverse.client, drain)
    note = fediverse.publish(dora, site.serve_with_image())
    site.fetch()
    card = as_alice.get(f"/tweet/{tweet_of(note).id}").json()["tweet"]["link_preview"]
    assert "/media/files/" not in str(card)


def test_a_strangers_public_reply_stays_out_of_a_restricted_thread(
    fediverse, dora, emil, alice, follow, post, api
):
    root = post(f"@{dora.handle} secret", visibility="followers")
    mentions = [user_uri(alice.id)]
    parent = fediverse.publish(
        dora, to=dora.followers, mentions=mentions, inReplyTo=tweet_uri(root)
    )
    note = fediverse.publish(emil, inReplyTo=parent["id"], mentions=mentions)
    assert tweet_of(note).root_id != int(root)


def test_an_edit_does_not_address_a_blocked_person(fediverse, peer, dora, alice, post, as_alice):
    fediverse.follow(Person(peer, "other"), alice)
    dora_id = fediverse.look_up(dora.uri).result_id
    id = post(f"@{dora.handle} one", visibility="followers")
    fediverse.run()
    accounts.block(user_id=alice.id, target_id=dora_id)
    fediverse.run()
    peer.take()
    assert as_alice.patch(f"/tweet/{id}", {"content": f"@{dora.handle} two"}).status_code == 200
    fediverse.run()
    assert [a["type"] for a in peer.take() if dora.uri in a["cc"]] == []


def test_a_waiting_like_stays_here_after_switching_off(fediverse, peer, dora, alice):
    tweets.like(tweet_id=fediverse.look_up(dora.note()["id"]).tweet_id, user_id=alice.id)
    drain()
    accounts.update_profile(user_id=alice.id, federates=False)
    fediverse.run()
    assert "Like" not in peer.take_types()


def test_a_deletion_sheds_neither_a_block_nor_a_suspension(fediverse, dora, alice):
    id = fediverse.look_up(dora.uri).result_id
    accounts.block(user_id=alice.id, target_id=id)
    accounts.suspend(user_id=id)
    fediverse.send(dora, "Delete", dora.uri)
    fediverse.end_pauses()
    fediverse.publish(dora, "back", to=[user_uri(alice.id)])
    assert not Tweet.objects.exists()


def test_a_neighbour_cannot_keep_the_id_of_a_post(fediverse, peer, dora, alice, follow):
    note = dora.note("real")
    fediverse.publish(Person(peer, "mal"), "fake", id=note["id"], mentions=[user_uri(alice.id)])
    fediverse.send(dora, "Create", note)
    assert tweet_of(note).content == "real"


@pytest.mark.parametrize("is_direct", [False, True])
def test_a_new_reader_sees_no_earlier_version(fediverse, dora, alice, bob, sign_in, is_direct):
    readers, to = [user_uri(alice.id), user_uri(share(bob).id)], [] if is_direct else dora.followers
    note = fediverse.publish(dora, "secret", to=to, mentions=readers[:1])
    fediverse.send(
        dora, "Update", edit_of(dora.note("later", id=note["id"], to=to, mentions=readers))
    )
    text = sign_in(bob).get(f"/tweet/{tweet_of(note).id}/history").text
    assert "later" in text
    assert "secret" not in text


def test_foreign_html_reaches_no_page(fediverse, peer, alice, visit):
    bad = '"><zz x=1>&lt;zz x=2&gt;'
    person = Person(peer, "x", name=bad, summary=bad, url=f'{peer.url}/"><zz>')
    fediverse.follow_remote(alice, person)
    peer.routes["/i"] = image_route()
    file = {"type": "Image", "url": f"{peer.url}/i", "name": bad}
    note = fediverse.publish(
        person, f'{bad}<a href="javascript:zz">a</a>', summary=bad, attachment=file,
        url="javascript:zz", inReplyTo=f'{peer.url}/"><zz>', mentions=[user_uri(alice.id)],
    )  # fmt: skip
    for path in (f"/t/{tweet_of(note).id}", f"/@{person.handle}", "/notifications"):
        response = visit(alice).get(path, follow=True)
        assert response.status_code == 200
        assert not re.search(f'<zz|javascript:zz|src="{peer.url}', response.text)


def test_neither_a_redirect_nor_a_strangers_edit_forges_a_post(
    fediverse, peer, dora, emil, alice, bob
):
    emil.peer.routes["/x"] = serve_json(dora.note("forged", id=f"{peer.url}/r"))
    peer.routes["/r"] = redirect(f"{emil.peer.url}/x")
    assert fediverse.look_up(f"{peer.url}/r") is None
    note = fediverse.publish(dora, to=[user_uri(alice.id)])
    for other in (emil, Person(peer, "mal")):
        fediverse.send(
            other, "Create", edit_of(note, attributedTo=other.uri, to=user_uri(share(bob).id))
        )
    assert tweet_of(note).addressed_ids == (alice.id,)


def test_an_upload_cannot_report_as_its_host(fediverse, peer, dora, alice, post):
    id = post("secret for dora", recipient_ids=[str(fediverse.look_up(dora.uri).result_id)])
    fake = Person(peer, "fake", preferredUsername="unknown_to_webfinger")
    peer.routes[fake.path] = serve_json(fake.document, "application/ld+json")
    fediverse.send(fake, "Flag", [user_uri(alice.id), tweet_uri(id)])
    assert not Snapshot.objects.filter(text="secret for dora").exists()
