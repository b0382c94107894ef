"""Imports follows, blocks, mutes, notes, bookmarks and the members of lists."""

from collections.abc import Sequence
from dataclasses import replace
from urllib.parse import urlsplit

from django.conf import settings

from archives.importing.outcomes import Outcome
from archives.importing.preferences import seconds_until
from archives.reading.records import ListEntry
from grpc_services.clients import imports

_OTHER_SITE_MESSAGE = "this is on another site"


def apply(lines: Sequence[ListEntry], user_id: int, outcome: Outcome) -> None:
    local_lines = []
    for line in lines:
        if _is_local_host(line.host):
            local_lines.append(line)
        elif settings.FEDERATES and line.kind != "follows":  # works if the site knows the person
            local_lines.append(replace(line, name=f"{line.name}@{line.host}"))
        else:
            outcome.report(line, _OTHER_SITE_MESSAGE)
    relations = [
        imports.ImportedRelation(
            line.kind,
            line.name,
            line.hides_notifications,
            line.list_name,
            seconds_until(line.until),
            line.note,
        )
        for line in local_lines
    ]
    refusals = imports.add_relations(relations, user_id=user_id)
    for line, refusal in zip(local_lines, refusals, strict=True):
        outcome.add(line, refusal)


def add_bookmarks(lines: Sequence[ListEntry], user_id: int, outcome: Outcome) -> None:
    """Adds bookmarks. A bookmark of the user's own imported tweet points to its new id."""
    keys = {key for line in lines for key in (line.name, line.alias) if key}
    known_tweets = imports.find_known(keys, user_id=user_id).tweets
    own_tweets = {
        line.name: known_tweets[line.alias] for line in lines if line.alias in known_tweets
    } | known_tweets
    local_lines = []
    for line in lines:
        if line.name in own_tweets or _is_local_host(line.host):
            local_lines.append(line)
        else:
            outcome.report(line, _OTHER_SITE_MESSAGE)
    bookmarks = [
        imports.ImportedBookmark(
            str(own_tweets[line.name].id) if line.name in own_tweets else line.name, line.folder
        )
        for line in local_lines
    ]
    for line, refusal in zip(
        local_lines, imports.add_bookmarks(bookmarks, user_id=user_id), strict=True
    ):
        outcome.add(line, refusal)


def _is_local_host(host: str) -> bool:
    """Returns whether the host is empty or one of this site's hostnames.

    Wildcards in `ALLOWED_HOSTS` do not match. Otherwise, with `*`, a handle from another site would
    be taken for the local user with the same name.
    """
    allowed_hosts = (name.lower().removeprefix(".") for name in settings.ALLOWED_HOSTS)
    return host in {"", urlsplit(settings.SITE_URL).hostname, *allowed_hosts}
