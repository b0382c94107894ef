"""Has the federation service find the people and posts of other servers that a file names."""

from collections.abc import Iterable, Mapping, Sequence
from urllib.parse import urlsplit

from django.conf import settings

from archives.reading.records import ListEntry, Record
from common.errors import Invalid
from grpc_services.clients import federation, sharing
from grpc_services.clients.federation import LookupResult
from grpc_services.permissions import reach_other_servers

type Results = Mapping[Record, LookupResult]


def is_local(line: ListEntry) -> bool:
    """Returns whether the line's host is empty or one of this site's hostnames.

    Wildcards in `ALLOWED_HOSTS` do not match. Otherwise, with `*`, a handle from another site would
    be taken for the local user with the same name.
    """
    site = urlsplit(settings.SITE_URL)
    if settings.FEDERATES and line.port not in ("", f":{site.port or 443}"):
        return False
    allowed_hosts = (name.lower().removeprefix(".") for name in settings.ALLOWED_HOSTS)
    return line.host in {"", site.hostname, *allowed_hosts}


def list_remote(records: Iterable[Record]) -> list[ListEntry]:
    """Returns the lines that need a look-up."""
    if not settings.FEDERATES:
        return []
    lines = (record for record in records if isinstance(record, ListEntry))
    return [line for line in lines if not is_local(line) and _query_of(line)]


def poll(lines: Sequence[ListEntry], user_id: int) -> Results:
    """Returns the results that are ready. Further calls start the remaining look-ups."""
    results = _refuse_follows([line for line in lines if line.kind == "follows"], user_id)
    queries = {line: _query_of(line) for line in lines if line not in results}
    ready = {
        result.query: result
        for result in federation.look_up_for_import([*queries.values()], user_id=user_id)
    }
    return results | {line: ready[query] for line, query in queries.items() if query in ready}


def _query_of(line: ListEntry) -> str:
    return line.url if line.kind == "bookmarks" else line.handle


def _refuse_follows(lines: Sequence[ListEntry], user_id: int) -> dict[Record, LookupResult]:
    """Spares other servers the requests if the user cannot follow anybody there."""
    profile = sharing.find_profile(user_id) if lines else None
    try:
        reach_other_servers.check(federates=bool(profile and profile.is_sharing))
    except Invalid as error:
        return {line: LookupResult(query=line.handle, failure=error.message) for line in lines}
    return {}
