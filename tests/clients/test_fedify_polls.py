"""Fedify votes in a poll of a real server, and is voted for."""

import pytest

from deploy.local.conditions import wait_until
from tests.clients.fedify import TIMEOUT_SECONDS
from tests.clients.test_fedify import (  # noqa: F401 fixtures
    PUBLIC_NAMES,
    _check_traffic,
    alice,
    authority,
    dora,
    fedify,
    folder,
    site,
)
from tests.support.features.polls import OPTIONS, totals
from tests.support.features.questions import counts_of, in_hours, options_of

# ruff: noqa: F811
pytestmark = [pytest.mark.long, pytest.mark.demo]


def test_it_reads_our_poll_and_votes(fedify, alice):
    fedify.follow(alice)
    path, uri = alice.post("Which?", poll={"options": OPTIONS, "multiple": True})
    question = fedify.receive("Create", alice)["object"]
    assert (question["type"], question["votersCount"]) == ("Question", 0)
    assert (counts_of(question), "endTime" in question) == (dict.fromkeys(OPTIONS, 0), True)

    for name in ("Tea", "Water"):
        vote_uri = fedify.call("write", name=name, inReplyTo=uri, to=alice.uri)
        fedify.send("Create", vote_uri, to=alice)

    wait_until(
        lambda: totals(alice.call("GET", path)["tweet"]["poll"]) == [1, 0, 1], TIMEOUT_SECONDS
    )
    updated = fedify.receive("Update", alice)["object"]
    assert (counts_of(updated)["Tea"], updated["votersCount"]) == (1, 1)
    assert "updated" not in updated
    assert alice.call("GET", path)["tweet"]["num_replies"] == 0


def test_it_asks_and_gets_our_vote(fedify, alice):
    fields = {
        "content": "Which?",
        "to": PUBLIC_NAMES[1],
        "tag": {"type": "Mention", "href": alice.uri},
        "endTime": in_hours(1),
    }
    uri = fedify.call("write_question", oneOf=options_of({"Tea": 2, "Coffee": 0}), **fields)
    fedify.send("Create", uri, to=alice)
    wait_until(
        lambda: alice.call("GET", "/users/me/notifications")["notifications"], TIMEOUT_SECONDS
    )
    path = (
        f"/tweet/{alice.call('GET', '/users/me/notifications')['notifications'][0]['tweet']['id']}"
    )

    assert totals(alice.call("POST", f"{path}/vote", choices=[1])["tweet"]["poll"]) == [2, 1]

    vote = fedify.receive("Create", alice)["object"]
    assert (vote["name"], vote["inReplyTo"], "content" in vote) == ("Coffee", uri, False)
    result = {"oneOf": options_of({"Tea": 2, "Coffee": 3}), "voters": 5, "closed": in_hours(0)}
    fedify.send("Update", fedify.call("write_question", id=uri, **fields, **result), to=alice)
    wait_until(lambda: alice.call("GET", path)["tweet"]["poll"]["ended"], TIMEOUT_SECONDS)
    assert totals(alice.call("GET", path)["tweet"]["poll"]) == [2, 3]
