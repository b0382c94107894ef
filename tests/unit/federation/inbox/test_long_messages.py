"""A direct message from another server keeps 5,000 characters, and says if it had more."""

import pytest

from common.fediverse.ids import user_uri
from grpc_services.clients import own_data
from moderation.models import Snapshot
from tests.support.features.federating import HOST, tweet_of
from tests.support.servers.peers import edit_of
from tweets.models import TweetVersion

NOTICE = "…\n[This message was too long, and was cut here.]"
LONGEST = "word " * 999 + "final"


@pytest.fixture
def send(fediverse, dora, alice):
    uris = [user_uri(alice.id)]
    return lambda text, **more: fediverse.publish(dora, text, to=uris, mentions=uris, **more)


def test_a_long_message_is_whole_wherever_it_is_read(send, dora, alice, as_alice, alices, visit):
    id = tweet_of(send(f"@alice@{HOST} {LONGEST}")).id

    message = as_alice.get(f"/tweet/{id}").json()["tweet"]
    assert message["content"] == LONGEST
    assert LONGEST in visit(alice).get(f"/messages/{message['conversation_id']}").text
    assert LONGEST in alices.get("conversations")[0]["last_status"]["content"]
    [row] = own_data.get_page("tweets", "received_messages", user_id=alice.id).items
    assert row["content"] == LONGEST


def test_the_versions_and_the_report_of_a_long_message_are_whole(fediverse, send, dora, as_alice):
    note, edited_text = send(LONGEST), LONGEST.upper()
    fediverse.send(dora, "Update", edit_of(note, content=edited_text))
    message = tweet_of(note)

    report = {"username": dora.handle, "reason": "spam", "tweet_ids": [str(message.id)]}
    assert as_alice.post("/reports", report).status_code == 200

    assert (message.content, TweetVersion.objects.get().content) == (edited_text, LONGEST)
    snapshot = Snapshot.objects.get(tweet_id=message.id)
    assert LONGEST in snapshot.text
    assert edited_text in snapshot.text


def test_an_attachments_link_takes_no_room_from_the_text(send):
    video = {"url": "https://files.example/a.mp4", "mediaType": "video/mp4"}

    assert tweet_of(send(LONGEST, attachment=video)).content == f"{LONGEST}\n{video['url']}"


@pytest.mark.parametrize(
    ("html", "beginning"),
    [
        pytest.param("a" * 5001, "a" * 4999, id="just too long"),
        pytest.param("a" * 50_000, "a" * 4999, id="too much HTML"),
        pytest.param("a" + "<i>" * 2001 + "b", "a", id="too many tags"),
    ],
)
def test_a_longer_message_says_that_it_was_cut(send, html, beginning):
    assert tweet_of(send(html)).content == beginning + NOTICE


def test_a_message_that_is_cut_behind_many_names_says_so(send):
    content = tweet_of(send(f"@alice@{HOST} " * 400 + "a" * 4000)).content

    assert content.endswith(f"a{NOTICE}")


def test_an_edit_that_shortens_a_message_removes_the_notice(fediverse, send, dora):
    note = send("a" * 5001)

    fediverse.send(dora, "Update", edit_of(note, content="short"))

    assert tweet_of(note).content == "short"
