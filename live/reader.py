"""Tails the live-update log, a Redis stream, from a thread."""

import threading
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

import redis

from common.errors import OUTAGES, Unavailable
from common.live import keys
from common.live.log import EXPIRY_SECONDS, Record, decode, new_epoch
from common.redis.nodes import NodeConnection, nodes, pack
from common.redis.scripts import Script, read_script
from live.positions import START, Position
from messaging.loops import Loop

LOOP_NAME = "live_log"  # this loop's name in `messaging.loop_health`

# A read that takes five seconds counts as an outage of Redis. An emptied Redis does not end the
# wait, so clients get their reset after this time at most.
_BLOCK_MS = 3000
_BATCH_SIZE = 1000  # records in a batch

_OPEN_SCRIPT = Script(read_script("common.live/open"))
_RUN_ID_PREFIX = b"run_id:"


@dataclass(frozen=True, slots=True, kw_only=True)
class Batch:
    """The result of one read from the log. It may not contain any records."""

    epoch: str
    records: Sequence[tuple[Position, Record]]
    floor: Position  # the log has all records from here on
    has_gap: bool  # some earlier records were trimmed from the log before they were read
    is_last: bool  # the log had no further records
    wakeup: Position | None = None  # a new entry of `common.live.wakeups`


def tail(stop: threading.Event) -> Iterator[Batch]:
    """Yields a batch for new records, a wake-up or a new epoch, until `stop` is set.

    The first batches have all retained records. It waits during an outage of Redis.
    """
    position = START
    loop = Loop(LOOP_NAME, stop.wait, longest_pause=1.0)
    while not stop.is_set():
        try:
            with nodes().find(keys.LOG).connection() as connection:
                _open(connection)
                wakeup, idle_batch = START, None
                while not stop.is_set() and (batch := _read(connection, position, wakeup)):
                    wakeup = batch.wakeup or wakeup
                    if batch.records:
                        position = batch.records[-1][0]
                    loop.succeed()
                    if batch != idle_batch:
                        yield batch
                    idle_batch = replace(batch, records=[], wakeup=None, has_gap=False)
        except Exception as error:
            # A cluster refuses commands while its slots move.
            loop.fail(Unavailable(str(error)) if isinstance(error, redis.ResponseError) else error)
            with suppress(*OUTAGES):
                nodes().refresh(is_contradicted=True)


def _open(connection: NodeConnection) -> None:
    """Begins a new epoch if Redis has restarted. The embedded Redis does not report a `run_id`."""
    info: Any = connection.run(pack("INFO", "server"))
    lines = info.splitlines() if isinstance(info, bytes) else []
    run_id = next(
        (line.removeprefix(_RUN_ID_PREFIX) for line in lines if line.startswith(_RUN_ID_PREFIX)),
        b"embedded",
    )
    _OPEN_SCRIPT(keys=[keys.LOG, keys.STATE], args=[run_id, new_epoch(), EXPIRY_SECONDS])


def _read(connection: NodeConnection, after: Position, last_wakeup: Position) -> Batch | None:
    """Returns the next batch, or None if the log must be opened again."""
    connection.send(
        pack(
            "XREAD", "COUNT", _BATCH_SIZE, "BLOCK", _BLOCK_MS,
            "STREAMS", keys.LOG, keys.WAKEUPS,
            f"{after.ms}-{after.number}", f"{last_wakeup.ms}-{last_wakeup.number}",
        )
        # The state comes second, because an epoch may begin while `XREAD` waits.
        + pack("HMGET", keys.STATE, "run", "epoch", "floor")
    )  # fmt: skip
    streams, state = connection.receive(2)
    for reply in (state, streams):
        if isinstance(reply, Exception):
            raise reply
    run_id, epoch, raw_floor = state
    if run_id is None or epoch is None:  # after Redis was emptied, a writer sets only the epoch
        return None
    floor = START if raw_floor is None else Position.parse(raw_floor)
    entries_by_key = {key.decode(): entries for key, entries in streams or ()}
    entries, wakeups = entries_by_key.get(keys.LOG, []), entries_by_key.get(keys.WAKEUPS)
    return Batch(
        epoch=epoch.decode(),
        records=[
            (Position.parse(id), decode(dict(zip(fields[::2], fields[1::2], strict=True))))
            for id, fields in entries
        ],
        floor=floor,
        has_gap=START < after < floor,
        is_last=len(entries) < _BATCH_SIZE,
        wakeup=Position.parse(wakeups[-1][0]) if wakeups else None,
    )
