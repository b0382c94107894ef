"""Cuts records into batches, and hands each record to the importer of its kind."""

from collections.abc import Iterable, Iterator, Sequence

from django.utils import timezone
from django.utils.translation import gettext_noop

from archives.importing import lookups, preferences, relations, tweets
from archives.importing.outcomes import Outcome
from archives.reading.records import ListEntry, Preference, Problem, Record, Tweet, problem
from common.errors import no_such
from grpc_services.clients import accounts

# A plain tweet has a weight of 1. A list entry weighs more because it needs its own transaction.
_BATCH_WEIGHT = 200
_LIST_ENTRY_WEIGHT = 4
_MIN_ATTACHMENT_WEIGHT = 25
# Large files weigh more, because a batch that waits for a video uploads all its files again.
_BYTES_PER_WEIGHT = 100_000


def batches(records: Iterable[Record]) -> Iterator[list[Record]]:
    """Yields batches that take at most a few seconds to import."""
    batch: list[Record] = []
    weight = 0
    for record in records:
        batch.append(record)
        weight += _weigh(record)
        if weight >= _BATCH_WEIGHT:
            yield batch
            batch, weight = [], 0
    if batch:
        yield batch


def _weigh(record: Record) -> int:
    if isinstance(record, Tweet):
        attachment_weights = (
            max(_MIN_ATTACHMENT_WEIGHT, attachment.size // _BYTES_PER_WEIGHT)
            for attachment in record.attachments
        )
        return 1 + len(record.text) // 1000 + sum(attachment_weights)
    return _LIST_ENTRY_WEIGHT if isinstance(record, ListEntry | Preference) else 1


def apply(
    batch: Sequence[Record],
    *,
    user_id: int,
    visibility: str | None = None,
    skips_deleted: bool = False,
    results: lookups.Results | None = None,
) -> Outcome:
    """Imports the batch. `visibility` caps the tweets' visibility. For `skips_deleted`, see `Job`.

    A line about another server is refused unless it is in `results`.

    After `Unavailable` and `TooMany` the caller repeats the batch. `NotFound` means that the
    account is suspended or deleted.
    """
    user = accounts.find_user(user_id=user_id)
    if user is None:
        raise no_such("user")
    batch, results = [*map(_reject_if_expired, batch)], results or {}
    outcome = Outcome(problems=[record for record in batch if isinstance(record, Problem)])
    lines = [record for record in batch if isinstance(record, ListEntry)]
    # A list of people must exist before its members, a block before the tweets that it hides, and a
    # tweet before its bookmark.
    preferences.apply(
        [record for record in batch if isinstance(record, Preference)], user_id, outcome
    )
    relations.apply(
        [record for record in lines if record.kind != "bookmarks"], user_id, outcome, results
    )
    archived_tweets = [record for record in batch if isinstance(record, Tweet)]
    tweets.apply(archived_tweets, user, visibility, outcome, skips_deleted=skips_deleted)
    relations.add_bookmarks(
        [record for record in lines if record.kind == "bookmarks"], user_id, outcome, results
    )
    positions = {record.where: position for position, record in enumerate(batch)}
    outcome.problems.sort(key=lambda record: positions[record.where])
    return outcome


def _reject_if_expired(record: Record) -> Record:
    if (
        isinstance(record, ListEntry | Preference)
        and record.until
        and record.until <= timezone.now()
    ):
        return problem(record.where, record.text, gettext_noop("this mute has ended"))
    return record
