"""Imports follows, blocks, mutes, notes, bookmarks and the members of lists."""

from collections.abc import Sequence

from django.utils.translation import gettext_noop

from archives.importing import lookups
from archives.importing.outcomes import Outcome
from archives.importing.preferences import seconds_until
from archives.reading.records import ListEntry
from grpc_services.clients import imports

_OTHER_SITE_MESSAGE = gettext_noop("this is on another site")


def apply(
    lines: Sequence[ListEntry], user_id: int, outcome: Outcome, results: lookups.Results
) -> None:
    named_lines = []
    for line in lines:
        if lookups.is_local(line):
            named_lines.append((line, line.name))
        elif line in results:  # even on a suspended server, a known person can be blocked
            named_lines.append((line, results[line].handle or line.handle))
        else:
            outcome.report(line, _OTHER_SITE_MESSAGE)
    relations = [
        imports.ImportedRelation(
            line.kind,
            name,
            line.hides_notifications,
            line.list_name,
            seconds_until(line.until),
            line.note,
            line.notifies,
            line.hides_reposts,
        )
        for line, name in named_lines
    ]
    refusals = imports.add_relations(relations, user_id=user_id)
    for (line, _), refusal in zip(named_lines, refusals, strict=True):
        failure = results[line].failure if refusal and line in results else ""
        outcome.add(line, failure or refusal)


def add_bookmarks(
    lines: Sequence[ListEntry], user_id: int, outcome: Outcome, results: lookups.Results
) -> None:
    """Adds bookmarks. A bookmark of the user's own imported tweet points to its new id."""
    keys = {key for line in lines for key in (line.name, line.alias) if key}
    known_tweets = imports.find_known(keys, user_id=user_id).tweets
    own_tweets = {
        line.name: known_tweets[line.alias] for line in lines if line.alias in known_tweets
    } | known_tweets
    targets = []
    for line in lines:
        result = results.get(line)
        if line.name in own_tweets:
            targets.append((line, str(own_tweets[line.name].id)))
        elif lookups.is_local(line):
            targets.append((line, line.name))
        elif result and result.tweet_id:
            targets.append((line, str(result.tweet_id)))
        else:
            outcome.report(line, result.failure if result else _OTHER_SITE_MESSAGE)
    bookmarks = [imports.ImportedBookmark(tweet_id, line.folder) for line, tweet_id in targets]
    refusals = imports.add_bookmarks(bookmarks, user_id=user_id)
    for (line, _), refusal in zip(targets, refusals, strict=True):
        outcome.add(line, refusal)
