"""A deletion that a blocker's inbox refuses arrives, whatever the other inboxes there do."""

from datetime import timedelta

import pytest
from django.db import OperationalError
from django.db.models import F

from accounts import services as accounts
from common.fediverse.ids import user_uri
from federation.models import Delivery, Holder, Key
from federation.services.delivery import losses
from federation.services.pruning import prune_federation
from tests.support.draining import drain
from tests.support.features.federating import account_of, share
from tests.support.servers.peers import Person
from tests.unit.federation.delivery.test_personal_inboxes import (  # noqa: F401 fixtures
    add_follower,
    server,
    tweet_id,
    wait,
    xia,
    yuki,
)

# ruff: noqa: F811 the imported fixtures are arguments


def test_a_move_survives_a_lost_database(server, yuki, as_alice, tweet_id, monkeypatch):
    def lose_connection(*_):
        raise OperationalError

    as_alice.delete(f"/tweet/{tweet_id}")
    with monkeypatch.context() as patch:
        patch.setattr(losses, "record_attempt", lose_connection)
        with pytest.raises(OperationalError):
            server.settle()
    server.settle()

    assert server.copies == {}


def test_the_daily_retries_reach_every_inbox(server, add_follower, bob, as_alice, tweet_id):
    for number in range(4):
        server.failures[add_follower(f"gone{number}", share(bob)).document["inbox"]] = 410
    as_alice.delete(f"/tweet/{tweet_id}")
    server.settle()
    add_follower("last", bob)

    for _ in range(20):  # each day tries three of the four others
        if server.copies:
            wait(server)

    assert server.copies == {}


@pytest.mark.parametrize("status", [400, 401, 503])
def test_an_odd_neighbour_does_not_lose_it(server, xia, yuki, alice, as_alice, tweet_id, status):
    server.failures[yuki.document["inbox"]] = status
    as_alice.delete(f"/tweet/{tweet_id}")
    for _ in range(4):
        wait(server)

    server.unblock(xia, user_uri(alice.id))
    for _ in range(3):
        wait(server)

    assert server.copies == {}
    assert Holder.objects.get(user_id=alice.id).inbox == xia.document["inbox"]


def test_an_outsider_who_names_the_inbox_changes_nothing(
    fediverse, server, xia, yuki, as_alice, tweet_id
):
    outsider = Person(fediverse.add_peer(), "mallory", inbox=xia.document["inbox"], endpoints={})
    fediverse.look_up(outsider.uri)

    as_alice.delete(f"/tweet/{tweet_id}")
    server.settle()

    assert server.copies == {}


def test_a_block_that_is_refused_after_the_accounts_deletion_keeps_no_key(
    server, xia, alice, tweet_id
):
    accounts.block(user_id=alice.id, target_id=account_of(xia).id)
    drain()
    accounts.delete_user(user_id=alice.id)
    for _ in range(2):
        wait(server)
        Delivery.objects.update(expires_at=F("expires_at") - timedelta(days=60))
        while prune_federation():
            pass

    assert not Key.objects.filter(user_id=alice.id).exists()
