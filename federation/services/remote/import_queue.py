"""Queues the look-ups of imports, and reads their results. `import_lookups` handles them.

Each registered domain has one lane. A user has only a few rows in it, so users take turns.
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from django.db.models import Max
from django.utils import timezone

from common.database.transactions import atomic
from common.fediverse.handles import is_handle
from common.ids import new_id
from federation.models import Failure, ImportLookup, Job
from federation.protocol import uris
from federation.selectors import policies
from federation.services import lanes, site
from grpc_services.clients import accounts
from grpc_services.clients.federation import LookupResult

# These limits apply to each user.
MAX_WAITING = 100
MAX_WAITING_PER_DOMAIN = 5
# After a host has failed all retries, the user's other lines for it fail at once for this long.
_DOWN_MEMORY = timedelta(minutes=10)


def poll(texts: Sequence[str], *, user_id: int) -> list[LookupResult]:
    """Returns the results that are ready, and queues the first of the other handles and URLs."""
    if not site.is_active():
        return [_fail(text, Failure.PAUSED) for text in texts]
    queries = {text: uris.find_handle(text) or uris.find_url(text) or "" for text in texts}
    hosts = {query: _host_of(query) for query in queries.values()}
    results = _refuse_hosts(hosts)
    results |= _find_known(hosts.keys() - results.keys())

    own_rows = ImportLookup.objects.filter(user_id=user_id)
    rows = {row.query: row for row in own_rows.filter(query__in=hosts.keys() - results.keys())}
    results |= {query: _read(row) for query, row in rows.items() if row.lane_id == row.NO_LANE}
    failed_retries = own_rows.filter(
        failure=Failure.DOWN, num_failures__gt=0, due_at__gt=timezone.now() - _DOWN_MEMORY
    )
    down_hosts = set(failed_retries.values_list("host", flat=True))
    new_hosts = {}
    for query, host in hosts.items():
        if host in down_hosts:
            results.setdefault(query, _fail(query, Failure.DOWN))
        elif query not in results and query not in rows:
            new_hosts[query] = host
    _queue(_admit(new_hosts, user_id))
    return [
        replace(results[query], query=text) for text, query in queries.items() if query in results
    ]


def _host_of(query: str) -> str:
    return query.partition("@")[2] if is_handle(query) else uris.host_of(query)


def _refuse_hosts(hosts: Mapping[str, str]) -> dict[str, LookupResult]:
    rules = policies.get_policies(filter(uris.is_foreign, set(hosts.values())))
    return {
        query: _fail(query, Failure.BARRED if host in rules else Failure.BAD_HOST)
        for query, host in hosts.items()
        if host not in rules or not rules[host].may_talk
    }


def _find_known(queries: Collection[str]) -> dict[str, LookupResult]:
    handles = accounts.find_username_owners([*filter(is_handle, queries)])
    return {handle: LookupResult(query=handle, handle=handle) for handle in handles}


def _read(row: ImportLookup) -> LookupResult:
    if row.failure:
        return _fail(row.query, Failure(row.failure))
    return LookupResult(query=row.query, handle=row.handle, tweet_id=row.tweet_id)


def _fail(query: str, failure: Failure) -> LookupResult:
    return LookupResult(query=query, failure=str(failure.label))


def _admit(hosts: Mapping[str, str], user_id: int) -> list[ImportLookup]:
    """Returns unsaved rows for the queries that the user's limits have room for."""
    waiting_rows = ImportLookup.objects.filter(user_id=user_id, lane_id__gt=ImportLookup.NO_LANE)
    counts = Counter(waiting_rows.values_list("registered_domain", flat=True))
    rows = []
    for query, host in hosts.items():
        domain = uris.registered_domain(host)
        if counts[domain] < MAX_WAITING_PER_DOMAIN and counts.total() < MAX_WAITING:
            counts[domain] += 1
            rows.append(
                ImportLookup(user_id=user_id, query=query, host=host, registered_domain=domain)
            )
    return rows


def _queue(rows: Sequence[ImportLookup]) -> None:
    """Stores the rows. They wait until the pauses of their domains have ended."""
    if not rows:
        return
    domains = {row.registered_domain for row in rows}
    lane_by_domain = {domain: lanes.lane_of(Job.IMPORT, domain) for domain in domains}
    pauses = ImportLookup.objects.filter(registered_domain__in=domains, due_at__gt=timezone.now())
    pause_ends = dict(pauses.values_list("registered_domain").annotate(Max("due_at")))
    for row in rows:
        row.id, row.lane_id = new_id(), lane_by_domain[row.registered_domain].id
        row.due_at = pause_ends.get(row.registered_domain, row.due_at)
    with atomic("federation"):
        lanes.open_lanes(lane_by_domain.values())
        ImportLookup.objects.bulk_create(rows, ignore_conflicts=True)
