"""Imports follows, blocks, mutes, bookmarks and the members of lists."""

from collections.abc import Sequence
from urllib.parse import urlsplit

from django.conf import settings

from archives.importing.outcomes import Outcome
from archives.importing.preferences import duration_to
from archives.reading.records import Listed
from grpc_services.clients import imports


def apply(lines: Sequence[Listed], user_id: int, outcome: Outcome) -> None:
    people, bookmarks = [], []
    for line in lines:
        if not _is_ours(line.host):
            outcome.report(line, "this is on another site")
        elif line.kind == "bookmarks":
            bookmarks.append(line)
        else:
            people.append(line)
    relations = [
        imports.ImportedRelation(
            one.kind, one.name, one.hides_notifications, one.list_name, duration_to(one.until)
        )
        for one in people
    ]
    refusals = imports.add_relations(relations, user_id=user_id)
    refusals += imports.add_bookmarks([one.name for one in bookmarks], user_id=user_id)
    for line, refusal in zip(people + bookmarks, refusals, strict=True):
        outcome.add(line, refusal)


def _is_ours(host: str) -> bool:
    """Patterns in `ALLOWED_HOSTS` don't count: with `*`, people would follow namesakes."""
    named = (name.lower().removeprefix(".") for name in settings.ALLOWED_HOSTS)
    return host in {"", urlsplit(settings.SITE_URL).hostname, *named}
