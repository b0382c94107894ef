"""Reports travel between servers as `Flag` activities."""

import json

import pytest

from common.fediverse.ids import tweet_uri, user_uri
from moderation.models import Report, Snapshot
from tests.support.features.federating import SITE_URL, account_of, tweet_of


@pytest.mark.core
def test_a_flag_reports_only_what_its_host_got(fediverse, dora, alice, bob, post):
    ids = [
        post("rude in public"),
        post("rude to dora", recipient_ids=[str(fediverse.look_up(dora.uri).result_id)]),
        post("secret for bob", recipient_ids=[str(bob.id)]),
        post("secret for followers", visibility="followers"),
    ]

    flag = fediverse.send(dora, "Flag", [user_uri(alice.id), *map(tweet_uri, ids)], content="<b>")
    fediverse.post(dora, flag | {"content": "repeated"})
    fediverse.run()

    reported = Snapshot.objects.exclude(tweet_id=None).values_list("text", flat=True)
    assert set(reported) == {"rude in public", "rude to dora"}
    assert Report.objects.values_list("reporter_host", "text").get() == (dora.peer.host, "<b>")


def test_a_flag_needs_a_shared_user_and_an_accepted_domain(fediverse, dora, alice, bob, results):
    fediverse.send(dora, "Flag", user_uri(bob.id))
    fediverse.set_rule(dora.peer, "noop", reject_reports=True)
    fediverse.send(dora, "Flag", user_uri(alice.id))

    assert results() == {"unknown_object": 1, "reports_rejected": 1}


def test_a_report_is_forwarded_on_request_without_its_reporter(
    fediverse, peer, dora, alice, follow, as_alice
):
    notes = [fediverse.publish(dora), fediverse.publish(dora)]
    body = {"user_id": str(account_of(dora).id), "reason": "spam", "text": "see this"}

    for note, forward in zip(notes, (False, True), strict=True):
        as_alice.post(
            "/reports", body | {"tweet_ids": [str(tweet_of(note).id)], "forward": forward}
        )
    fediverse.run()

    [flag] = peer.take()
    assert (flag["actor"], flag["content"]) == (f"{SITE_URL}/ap/site", "see this")
    assert flag["object"] == [dora.uri, notes[1]["id"]]
    assert str(alice.id) not in json.dumps([flag, dict(peer.received[-1].headers)])
