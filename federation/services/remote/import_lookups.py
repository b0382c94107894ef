"""Fetches the people and posts that imports name, with a pause after each in the same domain."""

from datetime import timedelta

from django.utils import timezone

from common.fediverse.handles import is_handle
from federation.errors import REFUSALS, Dropped, Missing, Postponed, UrlFailed
from federation.models import Actor, Failure, ImportLookup, Job
from federation.services.fetching import Fetcher, Task
from federation.services.remote import looking_up
from federation.services.runner import Work
from grpc_services.clients import enforcement, tweets

PAUSE = timedelta(seconds=1)
# A domain with this many new people in the last hour gets the long pause. So imports stay below
# `actors.MAX_NEW_ACCOUNTS_PER_HOUR`, and leave room for searches and for the inbox.
MANY_NEW_ACCOUNTS = 200
LONG_PAUSE = timedelta(seconds=5)
_FIRST_RETRY_PAUSE = timedelta(seconds=10)  # it doubles with each retry
# A host that has served this user's import is probably only busy. Any other host is retried once.
_MAX_RETRIES = 5
_FAILURES = {
    "bad_url": Failure.BAD_HOST,
    "barred_host": Failure.BARRED,
    "fetch_refused": Failure.REFUSED,
}


def look_up(row: ImportLookup, fetcher: Fetcher) -> Task[None]:
    if row.num_failures > _MAX_RETRIES:  # the runner has logged unexpected errors
        _finish(row, failure=Failure.UNUSABLE)
        return
    missing = Failure.NO_PERSON if is_handle(row.query) else Failure.NO_POST
    try:
        if is_handle(row.query):
            _finish(row, handle=(yield from _find_handle(row, fetcher)))
        else:
            _finish(row, tweet_id=(yield from _find_tweet_id(row, fetcher)))
    except Dropped as error:
        failures = _FAILURES | {"not_found": missing}
        _finish(row, failure=failures.get(error.reason, Failure.UNUSABLE))
    except REFUSALS:
        _finish(row, failure=Failure.UNUSABLE)
    except UrlFailed:
        _finish(row, failure=Failure.REFUSED)
    except Postponed:
        _retry_or_give_up(row)


def _find_handle(row: ImportLookup, fetcher: Fetcher) -> Task[str]:
    """Returns the account's handle, because the actor keeps one that has passed to another."""
    actor = yield from looking_up.look_up_handle(row.query, fetcher)
    standing = enforcement.get_standings([actor.id]).get(actor.id)
    if standing is None:
        raise Missing(is_gone=True)
    return standing.username


def _find_tweet_id(row: ImportLookup, fetcher: Fetcher) -> Task[int]:
    _, id = yield from looking_up.look_up_url(row.query, fetcher)
    if not id or not tweets.get_readable([id], viewer_id=row.user_id):
        raise Missing(is_gone=False)
    return id


def _finish(row: ImportLookup, **result: object) -> None:
    new_actors = Actor.objects.filter(
        registered_domain=row.registered_domain, admitted_at__gt=timezone.now() - timedelta(hours=1)
    )
    _pause_lane(row, PAUSE if new_actors.count() < MANY_NEW_ACCOUNTS else LONG_PAUSE)
    ImportLookup.objects.filter(id=row.id).update(lane_id=row.NO_LANE, **result)


def _retry_or_give_up(row: ImportLookup) -> None:
    rows_of_host = ImportLookup.objects.filter(user_id=row.user_id, host=row.host)
    has_served = rows_of_host.filter(lane_id=row.NO_LANE, failure="").exists()
    _pause_lane(row, PAUSE)
    if row.num_failures < (_MAX_RETRIES if has_served else 1):
        _pause_lane(row, _FIRST_RETRY_PAUSE * 2**row.num_failures, host=row.host)
        rows_of_host.filter(id=row.id).update(num_failures=row.num_failures + 1)
    else:
        rows_of_host.filter(lane_id=row.lane_id).update(lane_id=row.NO_LANE, failure=Failure.DOWN)


def _pause_lane(row: ImportLookup, pause: timedelta, **filters: str) -> None:
    end = timezone.now() + pause
    ImportLookup.objects.filter(lane_id=row.lane_id, due_at__lt=end, **filters).update(due_at=end)


# The runner must never delete a row, because its import would queue it again.
WORK = Work(
    job=Job.IMPORT,
    model=ImportLookup,
    handle=look_up,
    max_lanes=200,
    max_retries=_MAX_RETRIES + 1,
    first_pause=PAUSE,
)
