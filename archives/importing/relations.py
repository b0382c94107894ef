"""Imports follows, blocks, mutes, notes, bookmarks and the members of lists."""

from collections.abc import Sequence
from urllib.parse import urlsplit

from django.conf import settings

from archives.importing.outcomes import Outcome
from archives.importing.preferences import duration_to
from archives.reading.records import Listed
from grpc_services.clients import imports

_ELSEWHERE = "this is on another site"


def apply(lines: Sequence[Listed], user_id: int, outcome: Outcome) -> None:
    people = []
    for line in lines:
        if _is_ours(line.host):
            people.append(line)
        else:
            outcome.report(line, _ELSEWHERE)
    relations = [
        imports.ImportedRelation(
            one.kind,
            one.name,
            one.hides_notifications,
            one.list_name,
            duration_to(one.until),
            one.note,
        )
        for one in people
    ]
    refusals = imports.add_relations(relations, user_id=user_id)
    for line, refusal in zip(people, refusals, strict=True):
        outcome.add(line, refusal)


def add_bookmarks(lines: Sequence[Listed], user_id: int, outcome: Outcome) -> None:
    """A bookmark of one's own tweet follows that tweet to the id that its import gave it."""
    keys = {key for line in lines for key in (line.name, line.alias) if key}
    known = imports.find_known(keys, user_id=user_id).tweets
    own = {line.name: known[line.alias] for line in lines if line.alias in known} | known
    here = []
    for line in lines:
        if line.name in own or _is_ours(line.host):
            here.append(line)
        else:
            outcome.report(line, _ELSEWHERE)
    bookmarks = [
        imports.Bookmarked(str(own[one.name].id) if one.name in own else one.name, one.folder)
        for one in here
    ]
    for line, refusal in zip(here, imports.add_bookmarks(bookmarks, user_id=user_id), strict=True):
        outcome.add(line, refusal)


def _is_ours(host: str) -> bool:
    """Patterns in `ALLOWED_HOSTS` don't count: with `*`, people would follow namesakes."""
    named = (name.lower().removeprefix(".") for name in settings.ALLOWED_HOSTS)
    return host in {"", urlsplit(settings.SITE_URL).hostname, *named}
