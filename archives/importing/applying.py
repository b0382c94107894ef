"""Cuts records into batches, and hands each record to the importer of its kind."""

from collections.abc import Iterable, Iterator, Sequence

from django.utils import timezone

from archives.importing import preferences, relations, tweets
from archives.importing.outcomes import Outcome
from archives.reading.records import Listed, Preference, Problem, Record, Tweet, problem
from common.errors import no_such
from grpc_services.clients import accounts

# The work of a batch, in plain tweets. A line of a list takes a transaction of its own.
_BATCH = 200
_LINE = 4
_PICTURE = 25
_PICTURE_BYTES = 100_000  # a batch that waits for a video uploads all its files again


def batches(records: Iterable[Record]) -> Iterator[list[Record]]:
    """Each takes a few seconds at most."""
    batch: list[Record] = []
    work = 0
    for record in records:
        batch.append(record)
        work += _weigh(record)
        if work >= _BATCH:
            yield batch
            batch, work = [], 0
    if batch:
        yield batch


def _weigh(record: Record) -> int:
    if isinstance(record, Tweet):
        pictures = (max(_PICTURE, one.size // _PICTURE_BYTES) for one in record.pictures)
        return 1 + len(record.text) // 1000 + sum(pictures)
    return _LINE if isinstance(record, Listed | Preference) else 1


def apply(
    batch: Sequence[Record],
    *,
    user_id: int,
    visibility: str | None = None,
    skips_deleted: bool = False,
) -> Outcome:
    """`visibility` is the widest that a tweet gets. `skips_deleted` is as in `Job`.

    After `Unavailable` and `TooMany` the caller repeats the batch. `NotFound` means that the
    account is suspended or deleted.
    """
    user = accounts.find_user(user_id=user_id)
    if user is None:
        raise no_such("user")
    batch = [*map(_unless_ended, batch)]
    outcome = Outcome(problems=[one for one in batch if isinstance(one, Problem)])
    lines = [one for one in batch if isinstance(one, Listed)]
    # A list of people must exist before its members, a block before the tweets that it hides, and a
    # tweet before its bookmark.
    preferences.apply([one for one in batch if isinstance(one, Preference)], user_id, outcome)
    relations.apply([one for one in lines if one.kind != "bookmarks"], user_id, outcome)
    archived = [one for one in batch if isinstance(one, Tweet)]
    tweets.apply(archived, user, visibility, outcome, skips_deleted=skips_deleted)
    relations.add_bookmarks([one for one in lines if one.kind == "bookmarks"], user_id, outcome)
    positions = {record.where: position for position, record in enumerate(batch)}
    outcome.problems.sort(key=lambda one: positions[one.where])
    return outcome


def _unless_ended(record: Record) -> Record:
    if isinstance(record, Listed | Preference) and record.until and record.until <= timezone.now():
        return problem(record.where, record.text, "this mute has ended")
    return record
