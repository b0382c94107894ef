"""A member's visit completes a remote thread."""

from datetime import timedelta
from urllib.parse import urlsplit

import pytest

from common.fediverse.ids import tweet_uri
from common.outgoing.client import Client as OutgoingClient
from federation.models import Fill, Lane
from federation.services import fetching, pruning
from federation.services.remote import filling
from federation.services.runner import Runner
from tests.support.features.federating import tweet_of
from tests.support.features.filling import add_replies, let_time_pass, serve_page, stored_texts
from tests.support.servers.loopback_sites import hang, respond
from tests.support.servers.peers import edit_of, serve_json


@pytest.fixture
def open_thread(fediverse, visit, alice, root):
    def open_thread():
        visit(alice).get(f"/t/{tweet_of(root).id}", follow=True)
        fediverse.fill()

    return open_thread


def test_a_thread_gets_its_replies_and_the_posts_edit(root, dora, emil, open_thread, api):
    reply = emil.note("reply", inReplyTo=root["id"])
    add_replies(reply, dora.note("nested", inReplyTo=reply["id"]))
    root |= edit_of(root, content="edited")
    add_replies(root, reply)

    open_thread()

    thread = api.get(f"/tweet/{tweet_of(root).id}", {"depth": 3}).json()
    [shown] = thread["replies"]
    texts = [thread["tweet"]["content"], shown["content"], shown["replies"][0]["content"]]
    assert texts == ["edited", "reply", "nested"]


def test_a_thread_gets_only_replies_that_answer_it_and_pass_the_rules(
    fediverse, root, dora, emil, open_thread, post, results
):
    fediverse.set_rule(emil.peer)
    restricted = dora.note("for followers", to=dora.followers, inReplyTo=root["id"])
    dora.peer.routes[urlsplit(restricted["id"]).path] = serve_json(restricted)
    add_replies(
        root,
        dora.note("unrelated"),
        restricted,
        emil.note("barred", inReplyTo=root["id"]),
        {"id": f"{dora.peer.url}/deleted"},
        {"id": tweet_uri(post("ours"))},
        dora.note("reply", inReplyTo=root["id"]),
    )

    open_thread()

    assert stored_texts() == ["ours", "reply", "root"]
    assert results() == {"wrong_origin": 1, "restricted": 1, "barred_host": 1}


def test_a_large_thread_ends_at_sixty_and_goes_breadth_first(root, dora, open_thread):
    replies = [dora.note("reply", inReplyTo=root["id"]) for _ in range(59)]
    add_replies(replies[0], *(dora.note("nested", inReplyTo=replies[0]["id"]) for _ in range(5)))
    add_replies(root, *replies)

    open_thread()

    assert stored_texts() == ["nested", *["reply"] * 59, "root"]


def test_a_cycle_ends(root, dora, open_thread):
    reply = dora.note("reply", inReplyTo=root["id"])
    add_replies(reply, root, reply)
    root["replies"] = serve_page(dora, "a", items=[reply], next=f"{dora.peer.url}/b")
    serve_page(dora, "b", items=[reply], next=root["replies"])

    open_thread()

    assert (stored_texts(), len(dora.peer.received)) == (["reply", "root"], 4)


def test_a_fill_makes_two_hundred_requests_at_most(root, dora, open_thread):
    page = {}
    for number in range(3):
        items = [f"{dora.peer.url}/deleted/{number}/{item}" for item in range(100)]
        page = {"items": items, "next": page}
    root["replies"] = page

    open_thread()

    assert len(dora.peer.received) == 200


def test_a_hanging_host_delays_no_inbox_and_is_not_asked_again(
    fediverse, root, dora, emil, follow, visit, alice
):
    emil.peer.otherwise = hang
    add_replies(root, *({"id": f"{emil.peer.url}/{number}"} for number in range(5)))
    root["replies"]["first"]["items"].append(dora.note("reply", inReplyTo=root["id"])["id"])
    impatient_client = OutgoingClient(may_connect=lambda ip, port: ip.startswith("127."), seconds=2)
    fediverse.filler = Runner(filling.WORK, impatient_client)
    visit(alice).get(f"/t/{tweet_of(root).id}", follow=True)
    while not emil.peer.received:
        assert fediverse.filler.step()

    fediverse.publish(dora, "meanwhile")
    assert stored_texts() == ["meanwhile", "root"]
    fediverse.fill()
    impatient_client.close()

    assert (stored_texts(), len(emil.peer.received)) == (["meanwhile", "reply", "root"], 1)


def test_a_fill_ends_when_its_time_is_over(root, dora, open_thread, monkeypatch):
    monkeypatch.setattr(fetching, "MAX_SECONDS", 0)

    open_thread()

    assert (dora.peer.received, Lane.objects.count(), Fill.objects.count()) == ([], 0, 1)


def test_a_fill_is_not_repeated_after_a_crash(fediverse, root, dora, visit, alice):
    add_replies(root, dora.note("reply", inReplyTo=root["id"]))
    visit(alice).get(f"/t/{tweet_of(root).id}", follow=True)
    fediverse.filler.step()

    fediverse.restart()
    fediverse.end_pauses()
    fediverse.fill()

    assert (stored_texts(), Lane.objects.count()) == (["root"], 0)


@pytest.mark.parametrize(("status", "texts"), [(404, []), (410, []), (500, ["root"])])
def test_a_post_that_is_gone_is_deleted(root, dora, open_thread, status, texts):
    dora.peer.routes[urlsplit(root["id"]).path] = respond(status)

    open_thread()

    assert stored_texts() == texts


def test_a_thread_is_filled_once_in_fifteen_minutes(root, dora, open_thread):
    open_thread()
    add_replies(root, dora.note("reply", inReplyTo=root["id"]))

    let_time_pass(timedelta(minutes=14))
    open_thread()
    assert stored_texts() == ["root"]
    let_time_pass(timedelta(minutes=16))
    open_thread()
    assert stored_texts() == ["reply", "root"]

    let_time_pass(timedelta(hours=25))
    pruning.prune_federation()
    assert Fill.objects.count() == 0


def test_a_thread_is_filled_below_the_replies_that_are_known(
    fediverse, root, dora, emil, open_thread
):
    second = dora.note("second", inReplyTo=root["id"])
    third = dora.note("third", inReplyTo=second["id"])
    fediverse.look_up(third["id"])
    add_replies(root, second)
    add_replies(second, third)
    add_replies(third, emil.note("answer", inReplyTo=third["id"]), second)

    open_thread()

    assert stored_texts() == ["answer", "root", "second", "third"]


def test_new_replies_come_before_those_below_known_ones(fediverse, root, dora, open_thread):
    known, new = (dora.note(text, inReplyTo=root["id"]) for text in ("known", "new"))
    fediverse.look_up(known["id"])
    add_replies(root, known, new)
    add_replies(known, dora.note("left out", inReplyTo=known["id"]))
    add_replies(new, *(dora.note("nested", inReplyTo=new["id"]) for _ in range(59)))

    open_thread()

    assert stored_texts() == ["known", *["nested"] * 59, "new", "root"]


def test_a_known_reply_for_followers_is_not_fetched(fediverse, root, dora, follow, open_thread):
    add_replies(root, fediverse.publish(dora, inReplyTo=root["id"], to=dora.followers))
    dora.peer.received.clear()

    open_thread()

    assert len(dora.peer.received) == 1
