"""The log in Redis."""

import threading
import time
from collections.abc import Callable
from contextlib import closing

import pytest

from common.errors import OUTAGES
from common.live import keys, log
from common.live.log import HOME, TWEET, Record, append, reset_clients_on_outage
from common.redis.client import redis_client
from deploy.local import claims
from deploy.local.conditions import wait_until
from live import reader


def test_a_new_epoch_may_find_old_records_only() -> None:
    """As after a long outage of Redis."""
    redis_client().xadd(keys.LOG, {"event": "tweet"}, id="1-0")
    with reset_clients_on_outage():
        raise OUTAGES[0]

    with reset_clients_on_outage():
        append([Record(event=TWEET, subject_id=7, topics=(HOME,))])

    [(_, fields)] = redis_client().xrange(keys.LOG)
    assert fields[b"subject"] == b"7"


def begin_an_epoch() -> None:
    log._append([], is_new_epoch=True)


def empty_redis() -> None:
    claims.empty_redis(redis_client())


def epoch_after_a_restart() -> str:
    """Opens the log as a reader does that finds another run of Redis."""
    reader._OPEN_SCRIPT(keys=[keys.LOG, keys.STATE], args=["another run", "restarted", 60])
    return redis_client().hget(keys.STATE, "epoch").decode()


@pytest.mark.parametrize("lose_records", [begin_an_epoch, empty_redis])
def test_a_restart_of_redis_is_noticed_after_an_earlier_loss(
    lose_records: Callable[[], None],
) -> None:
    with closing(reader.tail(threading.Event())) as batches:
        [(position, _)] = next(batches).records
        wait_until(lambda: time.time() * 1000 > position.ms + 1)  # or an emptied log repeats the id
        lose_records()
        append([Record(event=TWEET, subject_id=7, topics=(HOME,))])

        assert [record.subject_id for _, record in next(batches).records] == [7]

    assert epoch_after_a_restart() == "restarted"


def test_a_restart_of_redis_is_noticed_after_a_loss_that_no_reader_saw() -> None:
    with closing(reader.tail(threading.Event())) as batches:
        next(batches)

    begin_an_epoch()

    assert epoch_after_a_restart() == "restarted"
