"""Fedify, an independent implementation of ActivityPub, talks with the users of a real server.

The documents here are those that Fedify has verified, parsed as JSON-LD, and written again.
"""

import sqlite3
from contextlib import closing
from datetime import UTC, datetime

import pytest

from deploy.local.conditions import wait_until
from tests.clients.fedify import TIMEOUT_SECONDS, Account, serving_fedify, serving_site
from tests.support.factories import PASSWORD
from tests.support.plugins.programs import require_program
from tests.support.servers.certificates import Authority

pytestmark = [pytest.mark.long, pytest.mark.demo]

PUBLIC_NAMES = ("as:Public", "https://www.w3.org/ns/activitystreams#Public")


@pytest.fixture(scope="module")
def authority(tmp_path_factory):
    return Authority(tmp_path_factory.mktemp("certificates"))


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("site")


@pytest.fixture(scope="module")
def site(folder, authority):
    require_program("fedify")
    with serving_site(folder, authority) as client:
        yield client


@pytest.fixture(scope="module")
def fedify(site, authority):
    with serving_fedify(str(site.base_url), authority) as peer:
        yield peer


@pytest.fixture(autouse=True)
def _check_traffic(fedify):
    """Fails if a side has refused a request. Fedify would hide that by trying draft-cavage."""
    fedify.call("sign_by", format="rfc9421")
    yield
    traffic = fedify.call("take_traffic")
    posts = [request for request in traffic["sent"] if request["method"] == "POST"]
    assert [post for post in posts if post["status"] != 202 or not post["signature_input"]] == []
    assert [request for request in traffic["served"] if request["status"] not in (200, 202)] == []
    assert traffic["forbidden"] == []


@pytest.fixture
def alice(site):
    return Account(site)


@pytest.fixture
def dora(fedify):
    return f"dora@{fedify.host}"


def count_followers(account):
    return account.call("GET", f"/users/{account.username}")["user"]["num_followers"]


def assert_downloads(site, image):
    response = site.get(image["url"])
    assert (response.status_code, response.headers["Content-Type"]) == (200, image["mediaType"])


def test_it_finds_a_profile_with_its_avatar_by_webfinger(fedify, site, alice):
    avatar_id, field = alice.upload(purpose="avatar"), {"name": "Pet", "value": "cat"}
    alice.call("PATCH", "/users/me", bio="Tea & cake", avatar_id=avatar_id, fields=[field])

    actor = fedify.look_up(f"acct:{alice.handle}")

    assert (actor["type"], actor["id"]) == ("Person", alice.uri)
    assert actor["preferredUsername"] == alice.username
    assert actor["summary"] == "<p>Tea &amp; cake</p>"
    assert actor["attachment"] == {"type": "PropertyValue", **field}
    assert_downloads(site, actor["icon"])


def test_it_follows_and_unfollows(fedify, alice, dora):
    follow_uri = fedify.follow(alice)

    follower = alice.call("GET", f"/users/{dora}")["user"]
    assert (follower["display_name"], follower["bio"]) == ("Dora", "Made of Fedify")
    assert count_followers(alice) == 1

    fedify.send("Undo", follow_uri, to=alice)
    wait_until(lambda: count_followers(alice) == 0, TIMEOUT_SECONDS)


@pytest.mark.parametrize("format", ["rfc9421", "draft-cavage-http-signatures-12"])
def test_its_signatures_are_accepted_at_the_first_try(fedify, alice, format):
    fedify.call("sign_by", format=format)
    fedify.follow(alice)
    _, uri = alice.post(visibility="followers")
    fedify.look_up(uri, signer="dora")

    requests = fedify.call("take_traffic")["sent"]
    post, get = (request for request in requests if request["url"] in (f"{alice.uri}/inbox", uri))
    assert (post["status"], get["status"]) == (202, 200)
    assert bool(post["signature_input"]) == bool(get["signature_input"]) == (format == "rfc9421")
    fedify.receive("Create", alice)  # its key fetch would otherwise change the next test's format


def test_it_refuses_an_activity_without_our_signature(fedify, site, alice):
    like = {"@context": "https://www.w3.org/ns/activitystreams", "type": "Like", "actor": alice.uri}

    site.post(f"{fedify.url}/inbox", json=like | {"id": f"{alice.uri}#like"})

    # An earlier test's activity may arrive meanwhile, because it has kept its distance.
    statuses = [request["status"] for request in fedify.call("take_traffic")["served"]]
    assert [status for status in statuses if status not in (200, 202)] == [401]
    assert fedify.call("read_inbox", actor=alice.uri) == []


@pytest.mark.parametrize(("method", "response"), [("POST", "Accept"), ("DELETE", "Reject")])
def test_it_asks_a_locked_account(fedify, alice, dora, method, response):
    alice.call("PATCH", "/users/me", locked=True)
    assert fedify.look_up(alice.uri)["manuallyApprovesFollowers"] is True

    follow_uri = fedify.send("Follow", alice.uri, to=alice)
    wait_until(lambda: alice.call("GET", "/users/me/follow-requests")["users"], TIMEOUT_SECONDS)
    assert count_followers(alice) == 0
    alice.call(method, f"/users/me/follow-requests/{dora}")

    # The lock's own event may be handled so late that it causes an `Update`.
    assert fedify.receive(response, alice, skip="Update")["object"]["id"] == follow_uri


def test_it_gets_a_tweet_with_an_image_and_then_its_edit_and_deletion(fedify, site, alice):
    fedify.follow(alice)

    media_ids = [alice.upload(alt="A test card")]
    path, uri = alice.post("Grüße #tea", media_ids=media_ids, content_warning="Colours")
    note = fedify.receive("Create", alice)["object"]
    assert (note["type"], note["id"], note["attributedTo"]) == ("Note", uri, alice.uri)
    assert note["to"] in PUBLIC_NAMES
    assert note["content"].startswith("<p>Grüße <a ")
    assert (note["summary"], note["sensitive"], note["tag"]["name"]) == ("Colours", True, "#tea")
    assert note["attachment"]["name"] == "A test card"
    assert_downloads(site, note["attachment"])

    alice.call("PATCH", path, content="Greetings")
    note = fedify.receive("Update", alice)["object"]
    assert (note["id"], note["content"], "updated" in note) == (uri, "<p>Greetings</p>", True)

    alice.call("DELETE", path)
    assert fedify.receive("Delete", alice)["object"] == {"type": "Tombstone", "id": uri}
    assert fedify.look_up(uri, signer="dora") is None


def test_it_gets_a_repost_and_its_undo(fedify, site, alice):
    bob = Account(site)
    fedify.follow(bob)
    path, uri = alice.post()

    bob.call("POST", f"{path}/repost")
    announce = fedify.receive("Announce", bob)
    assert announce["object"] == uri
    assert fedify.look_up(uri)["attributedTo"] == alice.uri

    bob.call("DELETE", f"{path}/repost")
    assert fedify.receive("Undo", bob)["object"]["id"] == announce["id"]


def test_only_a_follower_reads_a_tweet_for_followers(fedify, site, alice):
    fedify.follow(alice)
    fedify.follow(Account(site), sender="emil")  # the site now holds his key, too

    _, uri = alice.post(visibility="followers")

    note = fedify.receive("Create", alice)["object"]
    assert (note["to"], note.get("cc")) == (f"{alice.uri}/followers", None)
    assert fedify.look_up(uri, signer="dora")["content"] == "<p>hello</p>"
    assert fedify.look_up(uri, signer="emil") is None
    assert fedify.look_up(uri) is None


def test_it_reads_the_collections(fedify, alice):
    path, uri = alice.post()
    _, reply_uri = alice.post("and more", f"{path}/reply")
    alice.call("POST", f"{path}/pin")
    actor = fedify.look_up(alice.uri)

    outbox = fedify.call("list", uri=actor["outbox"], signer="dora")
    [pinned] = fedify.call("list", uri=actor["featured"], signer="dora")
    [reply] = fedify.call("list", uri=uri, signer="dora")

    assert [create["object"]["id"] for create in outbox] == [reply_uri, uri]
    assert (pinned["id"], reply["id"], reply["inReplyTo"]) == (uri, reply_uri, uri)


@pytest.mark.parametrize(("type", "counter"), [("Like", "num_likes"), ("Announce", "num_reposts")])
def test_its_reaction_counts_until_it_is_undone(fedify, alice, type, counter):
    path, uri = alice.post()

    reaction_uri = fedify.send(type, uri, to=alice)
    wait_until(lambda: alice.call("GET", path)["tweet"][counter] == 1, TIMEOUT_SECONDS)
    wait_until(
        lambda: alice.call("GET", "/users/me/notifications")["notifications"], TIMEOUT_SECONDS
    )

    fedify.send("Undo", reaction_uri, to=alice)
    wait_until(lambda: alice.call("GET", path)["tweet"][counter] == 0, TIMEOUT_SECONDS)


def test_it_gets_a_changed_profile(fedify, alice):
    fedify.follow(alice)

    alice.call("PATCH", "/users/me", display_name="Alice L.")

    actor = fedify.receive("Update", alice)["object"]
    assert (actor["id"], actor["name"]) == (alice.uri, "Alice L.")


def test_it_learns_that_its_follower_was_removed(fedify, alice, dora):
    follow_uri = fedify.follow(alice)

    alice.call("DELETE", f"/users/me/followers/{dora}")

    assert fedify.receive("Reject", alice)["object"]["id"] == follow_uri
    block = fedify.receive("Block", alice)
    assert fedify.receive("Undo", alice)["object"]["id"] == block["id"]


def test_it_is_blocked_and_unblocked(fedify, alice, dora):
    fedify.follow(alice)

    alice.call("POST", f"/users/{dora}/block")
    fedify.receive("Reject", alice)
    block = fedify.receive("Block", alice)
    assert block["object"] == f"{fedify.url}/users/dora"

    alice.call("DELETE", f"/users/{dora}/block")
    assert fedify.receive("Undo", alice)["object"]["id"] == block["id"]
    fedify.follow(alice)


def test_it_verifies_the_deletion_of_an_account(fedify, alice):
    fedify.follow(alice)

    alice.call("DELETE", "/users/me", password=PASSWORD)

    assert fedify.receive("Delete", alice)["object"] == alice.uri
    assert fedify.look_up(alice.uri, signer="dora") is None


def wait_for(read):
    wait_until(read, TIMEOUT_SECONDS)
    return read()


def look_up(account, query):
    path = f"/lookups/{account.call('POST', '/lookups', query=query)['lookup_id']}"
    wait_for(lambda: account.call("GET", path)["user_id"])
    return account.call("GET", path)


def write(fedify, content="<p>hello</p>", **properties):
    defaults = {"to": PUBLIC_NAMES[1], "published": datetime.now(UTC).isoformat()}
    return fedify.call("write", content=content, **defaults | properties)


def read_texts(account, path):
    return [tweet["content"] for tweet in account.call("GET", path)["tweets"]]


@pytest.fixture
def follow(fedify, alice, dora):
    """The `Follow` by which alice follows dora, after Fedify has accepted it."""
    alice.call("POST", "/follow", following_id=look_up(alice, dora)["user_id"])
    follow = fedify.receive("Follow", alice)
    fedify.send("Accept", follow["id"], to=alice)
    wait_for(lambda: alice.call("GET", f"/users/{alice.username}")["user"]["num_following"])
    return follow


@pytest.fixture
def remote_post(fedify, alice):
    """The path and the URI of a post by dora, which alice has looked up."""
    uri = write(fedify)
    return f"/tweet/{look_up(alice, uri)['tweet_id']}", uri


def test_it_is_followed_and_unfollowed(fedify, alice, dora, follow):
    assert follow["object"] == f"{fedify.url}/users/dora"

    alice.call("DELETE", f"/users/{dora}/follow")

    assert fedify.receive("Undo", alice)["object"]["id"] == follow["id"]


def test_its_post_arrives_and_then_its_edit_and_deletion(fedify, alice, follow):
    fields = {
        "to": f"{fedify.url}/users/dora/followers",
        "published": datetime.now(UTC).isoformat(),
    }
    uri = write(fedify, "<p>Grüße &amp; <b>tea</b></p>", **fields)
    fedify.send("Create", uri, to=alice)
    wait_for(lambda: "Grüße & tea" in read_texts(alice, "/feed"))
    assert alice.call("GET", "/feed")["tweets"][0]["visibility"] == "followers"

    write(fedify, "<p>Coffee</p>", id=uri, updated=datetime.now(UTC).isoformat(), **fields)
    fedify.send("Update", uri, to=alice)
    wait_for(lambda: "Coffee" in read_texts(alice, "/feed"))

    fedify.send("Delete", uri, to=alice)
    wait_for(lambda: "Coffee" not in read_texts(alice, "/feed"))


def test_its_reply_joins_the_thread(fedify, alice):
    path, uri = alice.post()

    fedify.send("Create", write(fedify, "<p>Indeed</p>", inReplyTo=uri), to=alice)

    [reply] = wait_for(lambda: alice.call("GET", path)["replies"])
    assert reply["content"] == "Indeed"


def test_it_gets_a_reply(fedify, alice, remote_post):
    path, uri = remote_post

    alice.post("Indeed", f"{path}/reply")

    note = fedify.receive("Create", alice)["object"]
    assert (note["inReplyTo"], note["tag"]["href"]) == (uri, f"{fedify.url}/users/dora")


@pytest.mark.parametrize(("action", "type"), [("like", "Like"), ("repost", "Announce")])
def test_it_gets_a_reaction_and_its_undo(fedify, alice, remote_post, action, type):
    path, uri = remote_post

    alice.call("POST", f"{path}/{action}")
    reaction = fedify.receive(type, alice)
    assert reaction["object"] == uri

    alice.call("DELETE", f"{path}/{action}")
    assert fedify.receive("Undo", alice)["object"]["id"] == reaction["id"]


def test_it_exchanges_direct_messages(fedify, alice, dora):
    look_up(alice, dora)

    path, uri = alice.post(f"@{dora} psst", visibility="mentioned")
    note = fedify.receive("Create", alice)["object"]
    assert note["to"] == note["tag"]["href"] == f"{fedify.url}/users/dora"
    assert "cc" not in note

    mention = {"type": "Mention", "href": alice.uri}
    fedify.send("Create", write(fedify, "Yes?", to=alice.uri, tag=mention, inReplyTo=uri), to=alice)
    [message] = wait_for(lambda: alice.call("GET", path)["replies"])
    assert (message["content"], message["visibility"]) == ("Yes?", "mentioned")


def test_its_flag_becomes_a_report(fedify, folder, alice):
    _, uri = alice.post()

    fedify.send("Flag", [alice.uri, uri], to=alice, content="Too much tea")

    # Only the admin shows reports, and this site has no moderator.
    with closing(sqlite3.connect(next(folder.rglob("db.sqlite3")))) as database:
        query = "SELECT 1 FROM moderation_report WHERE text = 'Too much tea'"
        wait_for(lambda: database.execute(query).fetchall())


def test_it_gets_a_report_from_the_site(fedify, site, alice, dora, remote_post):
    path, uri = remote_post
    fields = {"user_id": look_up(alice, dora)["user_id"], "tweet_ids": [path.split("/")[2]]}

    alice.call("POST", "/reports", reason="spam", text="Ads", forward=True, **fields)

    [flag] = wait_for(lambda: fedify.call("read_inbox", actor=f"{site.base_url}/ap/site"))
    assert (flag["type"], flag["content"]) == ("Flag", "Ads")
    assert flag["object"] == [f"{fedify.url}/users/dora", uri]
