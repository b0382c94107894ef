"""WebFinger says who has a handle now."""

import pytest

from accounts.models import User
from common.fediverse.ids import user_uri
from federation.models import Actor, Refresh
from grpc_services.clients import remote_people
from tests.support.features.federating import HOST, account_of
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import ACTIVITY_JSON, Person, serve_json

HOST_META = """<?xml version="1.0"?>{doctype}
<XRD xmlns="http://docs.oasis-open.org/ns/xri/xrd-1.0">
  <Link rel="other" template="/other"/>
  <Link rel="lrdd" type="application/jrd+json" template="{template}"/>
</XRD>"""


def owner_of(handle):
    return Actor.objects.get(id=User.objects.get(handle=handle).id).uri


def webfinger_path(handle):
    return f"/.well-known/webfinger?resource=acct:{handle}"


def list_actors(handle, *people):
    links = [{"rel": "self", "type": ACTIVITY_JSON, "href": person.uri} for person in people]
    return serve_json({"subject": f"acct:{handle}", "links": links})


@pytest.fixture(params=["page", "app"])
def search(request, fediverse, alice):
    """Searches as alice, and runs the workers."""
    if request.param == "page":
        client, path = request.getfixturevalue("visit")(alice), "/explore?q="
    else:
        client, path = request.getfixturevalue("alices").client, "/api/v2/search?resolve=true&q="

    def search(handle):
        assert client.get(path + handle).status_code == 200
        fediverse.run()

    return search


@pytest.mark.parametrize("is_known", [False, True], ids=["new account", "renamed account"])
def test_a_search_passes_a_dead_accounts_handle_on(fediverse, peer, dora, search, is_known):
    fediverse.look_up(dora.handle)
    successor = Person(peer, "newcomer")
    if is_known:
        fediverse.look_up(successor.handle)
    del peer.routes[dora.path]
    successor.document["preferredUsername"] = "dora"
    peer.add_webfinger("dora", successor.uri)

    search(dora.handle)
    assert owner_of(dora.handle) == successor.uri

    fediverse.end_pauses()
    fediverse.run()
    assert (owner_of(dora.handle), Refresh.objects.count()) == (successor.uri, 0)


def test_searches_cause_one_check_in_an_hour(fediverse, peer, dora, search):
    fediverse.look_up(dora.handle)
    peer.received.clear()

    for _ in range(3):
        search(dora.handle)

    assert [request.path for request in peer.received].count(dora.path) == 1


def test_a_missing_actor_keeps_a_handle_that_nobody_else_has(fediverse, peer, dora, search):
    fediverse.look_up(dora.handle)
    peer.routes.clear()

    search(dora.handle)

    assert (owner_of(dora.handle), Refresh.objects.count()) == (dora.uri, 0)


def test_a_visitors_search_causes_no_check(fediverse, dora, client):
    fediverse.look_up(dora.handle)

    client.get("/explore", {"q": dora.handle})
    assert client.get("/api/v2/search", {"q": dora.handle, "resolve": "true"}).json()["accounts"]

    assert not Refresh.objects.exists()


@pytest.fixture
def group(peer, dora):
    """A community that has dora's name."""
    group = Person(peer, "dora", type="Group")
    peer.routes[webfinger_path(dora.handle)] = list_actors(dora.handle, dora, group)
    return group


def test_a_look_up_finds_the_last_listed_actor(fediverse, group):
    assert Actor.objects.get(id=fediverse.look_up(group.handle).result_id).uri == group.uri


@pytest.mark.parametrize("is_group_first", [False, True])
def test_the_last_listed_actor_keeps_a_shared_handle(
    fediverse, dora, group, alice, feed, is_group_first
):
    for person in (group, dora) if is_group_first else (dora, group):
        fediverse.follow_remote(alice, person)
    dora.document["name"] = "Renamed"

    fediverse.send(dora, "Update", dora.uri)
    fediverse.publish(dora, "still here")
    fediverse.pass_time(minutes=5)
    fediverse.run()

    assert (owner_of(dora.handle), Refresh.objects.count()) == (group.uri, 0)
    account = User.objects.get(display_name="Renamed")
    assert (account.handle, feed()) == (
        f"lost-handle.{account.id}@{dora.peer.host}",
        ["still here"],
    )


def test_a_handle_that_the_person_has_taken_earlier_returns_to_the_group(fediverse, dora, group):
    fediverse.look_up(group.uri)
    person_id = fediverse.look_up(dora.uri).result_id
    profile = remote_people.RemoteProfile(dora.uri, "", "", (), False, False)
    remote_people.save_user(profile, user_id=person_id, handle=dora.handle)  # as 0.5.0 did

    fediverse.send(dora, "Update", dora.uri)
    fediverse.look_up(dora.handle)

    assert owner_of(dora.handle) == group.uri


@pytest.fixture
def static_site(fediverse, peer, dora):
    """The domain of dora's handle. Her own server answers WebFinger for it."""
    site = fediverse.add_peer()
    dora.handle = f"dora@{site.host}"
    peer.add_webfinger("dora", dora.uri, subject=dora.handle)
    peer.routes[f"/finger?v=1&resource=acct:{dora.handle}"] = list_actors(dora.handle, dora)
    serve_host_meta(site, f"{peer.url}/finger?v=1&amp;resource={{uri}}")
    return site


def serve_host_meta(site, template, doctype=""):
    body = HOST_META.format(template=template, doctype=doctype).encode()
    site.routes["/.well-known/host-meta"] = respond(200, body)


def test_a_handle_is_found_through_host_meta(fediverse, dora, static_site):
    assert fediverse.look_up(dora.handle).result_id == account_of(dora).id


def test_a_follow_waits_while_host_meta_fails(fediverse, dora, alice, static_site):
    routes = static_site.routes.copy()
    static_site.routes["/.well-known/host-meta"] = respond(503)
    fediverse.send(dora, "Follow", user_uri(alice.id))
    static_site.routes |= routes

    fediverse.end_pauses()
    fediverse.run()

    assert (dora.peer.take_types(), account_of(dora).num_following) == (["Accept"], 1)


@pytest.mark.parametrize(
    "template",
    [
        "http://{peer}/finger?v=1&amp;resource={{uri}}",
        f"https://{HOST}/.well-known/webfinger?resource={{{{uri}}}}",
        "https://{site}/.well-known/webfinger?resource={{uri}}",
        "&finger;",
        "",
    ],
    ids=["http", "our host", "the same URL", "entity", "empty"],
)
def test_an_unusable_template_causes_no_request(fediverse, peer, dora, static_site, template):
    doctype = f'<!DOCTYPE XRD [<!ENTITY finger "{peer.url}/finger?resource={{uri}}">]>'
    serve_host_meta(static_site, template.format(peer=peer.host, site=static_site.host), doctype)

    assert fediverse.look_up(dora.handle) is None
    assert (peer.num_connections, len(static_site.received)) == (0, 2)


def test_a_template_is_followed_only_once(fediverse, peer, dora, static_site):
    serve_host_meta(static_site, f"{peer.url}/missing?resource={{uri}}")
    serve_host_meta(peer, f"{peer.url}/finger?v=1&amp;resource={{uri}}")

    assert (fediverse.look_up(dora.handle), len(peer.received)) == (None, 1)
