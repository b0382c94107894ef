"""Consent, remote people and look-ups on the pages and in apps."""

import re
import threading

import pytest

from accounts import services as accounts
from accounts.auth import tokens
from accounts.models import User
from common.errors import NotFound, TooMany
from common.fediverse.ids import tweet_uri, user_uri
from common.http import waiting
from federation import operations
from federation.models import (
    Lookup,
)
from grpc_services.people import acting
from tests.support.factories import RegistrationFactory
from tests.support.servers.peers import (
    ACTIVITY_JSON,
    serve_json,
)

QUESTION = "Share with other servers?"


@pytest.fixture
def no_spare_thread(monkeypatch):
    """Keeps requests from waiting for the worker, which the test runs afterwards."""
    monkeypatch.setattr(waiting, "_limits", [threading.Semaphore(0)])


def test_a_new_account_shares_and_sign_up_says_so(fediverse, api, client):
    assert "People on other servers can follow you" in client.get("/signup").text
    assert api.post("/users/register", RegistrationFactory()).json()["user"]["federates"] is True


def test_an_account_from_an_app_is_asked_later(fediverse):
    assert accounts.create_account(**RegistrationFactory(), is_by_app=True).federates_from is None


@pytest.mark.parametrize(("choice", "status"), [("on", 200), ("", 404)])
def test_an_older_account_is_asked_once(fediverse, bob, visit, choice, status):
    accounts.update_profile(user_id=bob.id, locked=True)
    browser = visit(bob)
    assert QUESTION in browser.get("/home").text

    browser.post("/settings/privacy", {"from_home": "1", "federates": choice})

    assert QUESTION not in visit(bob).get("/home").text
    assert fediverse.get(user_uri(bob.id)).status_code == status
    assert User.objects.get(id=bob.id).locked


def test_saving_the_settings_again_keeps_tweets_shared(fediverse, alice, visit, post):
    id = post()

    visit(alice).post("/settings/privacy", {"federates": "on"})

    assert fediverse.get(tweet_uri(id)).status_code == 200


def test_a_site_without_federation_offers_no_switch(bob, visit, sign_in):
    assert (
        "other servers"
        not in visit(bob).get("/settings/privacy").text + visit(bob).get("/home").text
    )
    assert sign_in(bob).patch("/users/me", {"federates": True}).status_code == 422
    assert "federates" not in sign_in(bob).get("/users/me").json()["user"]


def test_a_remote_profile_links_to_its_origin_and_not_to_our_users(
    fediverse, dora, alice, visit, client
):
    dora.document |= {"summary": "I am @alice", "name": "<i>alice</i>"}
    fediverse.follow(dora, alice)
    browser = visit(alice)

    page = browser.get(f"/@{dora.handle}").text

    assert f'href="{dora.document["url"]}"' in page
    assert 'content="noindex"' in page
    assert not re.search('class="mention"|<i>', page)
    assert client.get(f"/@{dora.handle}/rss").status_code == 404
    assert f"(@{dora.handle})" in browser.get("/notifications").text
    assert "their server learns of the block" in browser.get(f"/@{dora.handle}/block").text


def test_pages_send_servers_to_the_documents(fediverse, alice, post, client):
    id = post()
    paths = ["/@alice", f"/@alice/{id}", f"/t/{id}"]

    targets = [client.get(path, headers={"Accept": ACTIVITY_JSON})["Location"] for path in paths]

    assert targets == [user_uri(alice.id), tweet_uri(id), tweet_uri(id)]


@pytest.mark.core
def test_apps_get_handles_and_our_ids(fediverse, dora, alice, post, client):
    fediverse.follow(dora, alice)
    id = post()

    account = client.get("/api/v1/accounts/lookup", {"acct": dora.handle}).json()
    [status] = client.get(f"/api/v1/accounts/{alice.id}/statuses").json()

    assert (account["username"], account["acct"], account["url"]) == (
        "dora",
        dora.handle,
        dora.document["url"],
    )
    assert (status["uri"], status["account"]["uri"]) == (tweet_uri(id), user_uri(alice.id))
    assert client.get("/nodeinfo/2.0").json()["protocols"] == ["activitypub"]


@pytest.mark.parametrize("form", ["handle", "page", "id"])
def test_a_search_looks_up_a_remote_person(
    fediverse, peer, dora, alice, visit, no_spare_thread, form
):
    peer.routes["/@dora"] = serve_json(dora.document)
    query = {"handle": f"@{dora.handle}", "page": f"{peer.url}/@dora", "id": dora.uri}[form]
    browser = visit(alice)

    browser.get("/explore", {"q": query, "tab": "people"})
    assert peer.num_connections == 0
    fediverse.run()

    assert (
        f'href="/@{dora.handle}"'
        in browser.get("/explore", {"q": dora.handle, "tab": "people"}).text
    )


@pytest.mark.parametrize("form", ["page", "id", "post"])
def test_a_known_url_is_found_without_waiting(fediverse, dora, alice, visit, no_spare_thread, form):
    note = dora.note("hello")
    fediverse.look_up(note["id"])
    Lookup.objects.all().delete()
    url = {"page": dora.document["url"], "id": dora.uri, "post": note["id"]}[form]

    page = visit(alice).get("/explore", {"q": url}, follow=True).text

    assert f'href="/@{dora.handle}"' in page
    assert not Lookup.objects.exists()


def test_searches_that_cannot_wait_say_so_and_share_one_fetch(
    fediverse, peer, dora, alice, bob, visit, no_spare_thread
):
    peer.routes["/another-page"] = serve_json(dora.document)
    browsers, query = [visit(alice), visit(bob)], {"q": f"{peer.url}/another-page"}
    for browser in browsers * 3:
        page = browser.get("/explore", query).text
        assert ("still asking that server" in page, "No person or post" in page) == (True, False)
    assert Lookup.objects.count() == 2

    fediverse.run()

    assert [request.path for request in peer.received].count("/another-page") == 1
    for browser in browsers:
        assert f'href="/@{dora.handle}"' in browser.get("/explore", query).text


def test_only_a_user_of_an_app_resolves_a_handle(fediverse, dora, alices, client, no_spare_thread):
    path = f"/api/v2/search?type=accounts&resolve=true&q={dora.handle}"
    assert (client.get(path).json()["accounts"], Lookup.objects.count()) == ([], 0)

    response = alices.client.get(path)
    assert (response.status_code, "search again" in response.json()["error"]) == (503, True)
    fediverse.run()

    assert client.get(path).json()["accounts"][0]["acct"] == dora.handle


def test_look_ups_obey_rules_and_rates_and_are_private(fediverse, peer, dora, alice, bob, rates):
    rates(lookup="2/min")
    with acting(token=tokens.issue(alice).token, address=""):
        lookup = operations.start_lookup(query=dora.handle)
        with acting(token=tokens.issue(bob).token, address=""), pytest.raises(NotFound):
            operations.get_lookup(lookup["lookup_id"])
        fediverse.set_rule(peer)
        assert operations.find_remote(dora.handle) == operations.LookupResult()
        with pytest.raises(TooMany):
            operations.start_lookup(query=dora.handle)

    assert peer.num_connections == 0


def test_the_look_ups_of_a_deleted_account_are_erased(fediverse, dora, alice, bob):
    for user in (alice, bob):
        with acting(token=tokens.issue(user).token, address=""):
            operations.start_lookup(query=dora.handle)

    accounts.delete_user(user_id=alice.id)
    fediverse.run()

    assert [lookup.user_id for lookup in Lookup.objects.all()] == [bob.id]
