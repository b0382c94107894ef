"""Finds the remote people for whom users search."""

from common.handles import is_handle
from federation.errors import Dropped
from federation.models import Job, Lookup
from federation.protocol.properties import get_text
from federation.protocol.remote_actors import read_actor
from federation.selectors import policies
from federation.services import actors
from federation.services.fetching import Fetcher, Task
from federation.services.runner import Work


def look_up(row: Lookup, fetcher: Fetcher) -> Task[None]:
    """Stores the result. The runner deletes the row of a search that fails."""
    url = row.query
    if is_handle(row.query):
        _, actor_uris = yield from fetcher.get_webfinger(row.query)
        url = next(iter(actor_uris), "")
    document, is_at_own_id = yield from fetcher.get_any_document(url)
    if not is_at_own_id:
        document = yield from fetcher.get_document(get_text(document, "id"))
    actor = actors.get_or_create(read_actor(document))
    if not policies.may_talk_to(*actor.hosts):
        raise Dropped("barred_host")
    yield from actors.prepare(actor, fetcher)
    Lookup.objects.filter(id=row.id).update(lane_id=Lookup.NO_LANE, result_id=actor.id)


WORK = Work(job=Job.LOOK_UP, model=Lookup, handle=look_up, max_lanes=50, max_retries=0)
