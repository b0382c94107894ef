"""A member consents only to the restricted quotes that they can read and take back."""

import pytest

from accounts import services as accounts
from common.fediverse.ids import tweet_uri, user_uri
from tests.support.features.federating import account_of, share, tweet_of
from tests.support.servers.peers import edit_of
from tests.unit.federation.remote.test_pruning import wait  # noqa: F401 fixture
from tweets.models import Tweet

pytestmark = pytest.mark.django_db(transaction=True)  # a commit invalidates the cache


@pytest.fixture
def ours(post):
    return post("ours")


@pytest.fixture
def note(dora, ours):
    """dora's quote for her followers, which is not delivered yet."""
    return dora.note("Whisper", quote=tweet_uri(ours), to=dora.followers)


@pytest.fixture
def quotes(as_alice, ours):
    return lambda client=as_alice: client.get(f"/tweet/{ours}/quotes").json()


def reads(client, note):
    return client.get(f"/tweet/{tweet_of(note).id}").status_code == 200


@pytest.mark.parametrize("steps", ["request", "create request", "request create", "request edit"])
def test_the_quoted_member_alone_reads_a_requested_quote(
    fediverse, dora, as_alice, bob, sign_in, note, ask, quotes, notified, steps
):
    for step in steps.split():
        if step == "request":
            [response] = ask(note)
        elif step == "create":
            fediverse.send(dora, "Create", note)
        else:
            fediverse.send(dora, "Update", edit_of(note, sensitive=True))

    as_bob = sign_in(bob)
    assert (response["type"], notified(), reads(as_alice, note)) == ("Accept", ["quote"], True)
    assert [tweet["content"] for tweet in quotes()["tweets"]] == ["Whisper"]
    assert (reads(as_bob, note), quotes(as_bob)["tweets"]) == (False, [])
    assert as_bob.get("/search", {"q": "Whisper"}).json()["results"] == []


def test_a_quote_without_a_request_stays_a_link_and_is_pruned(
    fediverse,
    dora,
    as_alice,
    ours,
    note,
    notified,
    wait,  # noqa: F811
):
    fediverse.send(dora, "Create", note)
    assert (tweet_of(note).quote_of, reads(as_alice, note), notified()) == (None, False, [])

    wait(31)

    assert Tweet.objects.get().num_quotes == 0


@pytest.mark.parametrize("is_requested", [False, True])
def test_only_a_request_lets_a_former_follower_read(
    fediverse, dora, alice, as_alice, follow, note, ask, is_requested
):
    fediverse.send(dora, "Create", note)
    assert tweet_of(note).quote_of
    if is_requested:
        ask(note)

    accounts.unfollow(follower_id=alice.id, following_id=account_of(dora).id)

    assert reads(as_alice, note) == is_requested


def test_a_block_hides_the_quote_but_it_can_be_taken_back(
    fediverse, dora, alice, as_alice, ours, note, ask, quotes
):
    [accept] = ask(note)
    accounts.block(user_id=alice.id, target_id=account_of(dora).id)

    [id] = quotes()["unavailable"]
    assert not reads(as_alice, note)
    as_alice.delete(f"/tweet/{ours}/quotes/{id}")

    assert fediverse.get(accept["result"]).status_code == 404


def test_the_page_takes_it_back_and_the_member_reads_it_no_more(
    fediverse, dora, alice, as_alice, visit, note, ask, notified
):
    ask(note)
    browser, id = visit(alice), tweet_of(note).id
    page = browser.get(f"/t/{id}", follow=True)
    assert "Remove my post from this quote" in page.text

    url = page.redirect_chain[-1][0]
    response = browser.post(f"/t/{id}/detach", {"next": url}, follow=True)
    fediverse.run()

    assert (response.status_code, dora.peer.take_types()) == (200, ["Delete"])
    assert (reads(as_alice, note), notified()) == (False, [])
    assert [response["type"] for response in ask(note)] == ["Reject"]


def test_an_app_shows_it_and_takes_it_back(alices, note, ask):
    ask(note)

    [status] = [row["status"] for row in alices.get("/api/v1/notifications")]
    quoted_id = status["quote"]["quoted_status"]["id"]
    [listed] = alices.get(f"/api/v1/statuses/{quoted_id}/quotes")
    revoked = alices.post(f"/api/v1/statuses/{quoted_id}/quotes/{listed['id']}/revoke")

    assert (status["visibility"], revoked["id"], revoked["quotes_count"]) == (
        "private",
        quoted_id,
        0,
    )


def test_a_message_to_another_member_gets_no_stamp(fediverse, dora, bob, ours, ask):
    note = dora.note(quote=tweet_uri(ours), to=user_uri(share(bob).id))
    fediverse.send(dora, "Create", note)

    [response] = ask(note)

    assert (response["type"], tweet_of(note).quote_of) == ("Reject", None)


def test_a_message_keeps_its_stamp_while_it_addresses_the_member(
    fediverse, dora, alice, bob, ours, ask
):
    readers = [user_uri(alice.id), user_uri(share(bob).id)]
    note = dora.note(quote=tweet_uri(ours), to=readers)
    [accept] = ask(note)
    fediverse.send(dora, "Update", edit := edit_of(note, content="Changed"))
    assert fediverse.get(accept["result"]).status_code == 200

    fediverse.send(dora, "Update", edit_of(edit, to=readers[1:]))

    assert (fediverse.get(accept["result"]).status_code, dora.peer.take()) == (404, [])
