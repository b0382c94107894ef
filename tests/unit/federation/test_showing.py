"""How remote people and their posts appear on the pages and in apps."""

from datetime import timedelta

import pytest
from django.utils import timezone
from django.utils.html import strip_tags

from common.fediverse.handles import shorten_handle
from common.fediverse.ids import tweet_uri
from common.http import waiting
from common.times import to_ms
from federation.models import Lookup
from federation.operations import lookups
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tests.support.servers.peers import ACTIVITY_JSON
from tests.unit.federation import test_gateways

no_spare_thread = test_gateways.no_spare_thread
pytestmark = pytest.mark.usefixtures("no_spare_thread")

HANDLE = "emil@far.example"
AS_SERVER, AS_SCRIPT = {"Accept": ACTIVITY_JSON}, {"HX-Request": "true"}


@pytest.fixture
def emil(alice):
    return make_remote_user(HANDLE)


@pytest.mark.parametrize(
    ("name", "short_name"),
    [
        ("a" * 30, "a" * 30),
        (HANDLE, HANDLE),
        (
            f"{'a' * 64}@our.site.very.long.evil.example",
            f"{'a' * 15}…@…site.very.long.evil.example",
        ),
    ],
)
def test_a_short_handle_keeps_the_end_of_its_host(name, short_name):
    assert shorten_handle(name) == short_name


def test_a_thread_names_its_origin(emil, client):
    tweet = make_remote_tweet(emil)

    page = client.get(f"/t/{tweet.id}", follow=True).text

    assert f'href="{tweet.url}"' in page
    assert "only those that this site knows" in page
    assert f"<title>@{HANDLE}: " in page
    assert f'"og:title" content="@{HANDLE}"' in page


@pytest.mark.parametrize("path", ["", "/followers", "/{}", "/{}/history"])
def test_only_the_pages_of_remote_people_are_not_indexed(emil, post, client, path):
    assert "noindex" in client.get(f"/@{HANDLE}{path.format(make_remote_tweet(emil).id)}").text
    assert "noindex" not in client.get(f"/@alice{path.format(post())}").text


def test_an_old_post_is_not_called_imported(emil, client):
    tweet = make_remote_tweet(emil, published_ms=to_ms(timezone.now() - timedelta(days=3)))

    assert tweet.imported
    assert "Imported" not in client.get(f"/t/{tweet.id}", follow=True).text


@pytest.mark.parametrize("path", ["/t/{}", "/@alice/{}", f"/@{HANDLE}/{{}}", f"/@{HANDLE}"])
def test_a_server_is_not_redirected_from_a_copy(emil, client, path):
    assert client.get(path.format(make_remote_tweet(emil).id), headers=AS_SERVER).status_code == 404


def test_a_server_is_redirected_to_a_restricted_tweet(post, client):
    id = post(visibility="followers")

    assert client.get(f"/t/{id}", headers=AS_SERVER)["Location"] == tweet_uri(id)


def test_a_bare_name_is_neither_linked_nor_prefilled(alice, bob, emil, visit, alices):
    tweet = make_remote_tweet(emil, "Ask @bob")

    page = visit(alice).get(f"/t/{tweet.id}", follow=True).text
    [status] = alices.get(f"accounts/{emil.id}/statuses")

    assert "@bob" not in page.partition("<main")[2].partition("</main>")[0].replace("Ask @bob", "")
    assert (status["content"], status["mentions"]) == ("<p>Ask @bob</p>", [])


@pytest.fixture
def waits_in_vain(no_spare_thread, monkeypatch):
    """Lets a search wait for the worker, and ends the wait at once."""
    monkeypatch.setattr(waiting, "_limits", [])
    monkeypatch.setattr(lookups, "MAX_WAIT_SECONDS", 0)


@pytest.mark.parametrize("tab", ["top", "people"])
def test_an_empty_lookup_is_explained(alice, dora, visit, waits_in_vain, tab):
    page = visit(alice).get("/explore", {"q": dora.handle, "tab": tab}).text

    assert "No person or post arrived" in page


@pytest.mark.parametrize("query", ["@emi", "@emil@", "@emil@fa", "@emil@far.", "@emil@far.exa"])
def test_the_start_of_a_handle_is_completed(alice, emil, visit, alices, query):
    assert f'data-text="@{HANDLE}"' in visit(alice).get("/complete", {"text": query}).text
    assert [account["acct"] for account in alices.get("accounts/search", q=query)] == [HANDLE]
    assert not Lookup.objects.exists()


def test_resolving_a_handle_does_not_find_a_longer_one(dora, alices, waits_in_vain):
    make_remote_user(dora.handle)

    assert alices.get("accounts/search", q=dora.handle[:-1], resolve="true") == []


def test_a_remote_repost_names_its_host(fediverse, alice, dora, follow, post, visit, alices):
    fediverse.send(dora, "Announce", tweet_uri(post()))
    account = alices.get("accounts/lookup", acct=dora.handle)

    [repost] = alices.get(f"accounts/{account['id']}/statuses")
    card = visit(alice).get(f"/@{dora.handle}", headers=AS_SCRIPT).text

    assert "/ap/" not in repost["uri"]
    assert dora.handle in strip_tags(card).partition(" reposted")[0]


def test_the_follow_button_stays_while_the_request_is_open(alice, emil, visit):
    browser = visit(alice)

    assert "?relation" in browser.post(f"/@{HANDLE}/follow", headers=AS_SCRIPT).text
    assert browser.get(f"/@{HANDLE}?relation", headers=AS_SCRIPT).status_code == 204
