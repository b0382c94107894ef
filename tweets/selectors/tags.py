"""Finds hashtags by their prefix, for autocompletion."""

from collections.abc import Collection

from django.db import connections

from common.database.transactions import alias
from hydration.read import load_people

# A loose index scan: it jumps from one hashtag to the next, however many tweets each has. A
# collation may sort other hashtags between those with the prefix, so the caller filters the result.
# Each hashtag comes with its newest author who is not hidden.
_FIND_SQL = """
WITH RECURSIVE found(tag, number) AS (
    SELECT (SELECT min(tag) FROM tweets_tweettag WHERE tag >= %s), 1
    UNION ALL
    SELECT (SELECT min(tag) FROM tweets_tweettag WHERE tag > found.tag), number + 1
    FROM found WHERE found.tag IS NOT NULL AND number < %s
)
SELECT tag, (
    SELECT user_id FROM (
        SELECT tweet_id FROM tweets_tweettag WHERE tag = found.tag ORDER BY tweet_id DESC LIMIT %s
    ) newest JOIN tweets_tweet ON tweets_tweet.id = tweet_id
    WHERE user_id NOT IN ({hidden}) ORDER BY tweet_id DESC LIMIT 1
)
FROM found WHERE tag IS NOT NULL
"""
_MAX_TAGS_READ = 100
# A hashtag is suggested only if a visible author is among this many of its newest uses.
_MAX_USES = 100
# Each round finds hidden authors, which the next round leaves out.
_MAX_ROUNDS = 5


def find_tags(prefix: str, *, viewer_id: int) -> list[str]:
    """Returns some hashtags with this folded prefix, in alphabetical order.

    It suggests only hashtags that were used by somebody whom the viewer may see.
    """
    hidden_ids = {0}  # SQL's IN needs at least one value
    tags: list[str] = []
    for _ in range(_MAX_ROUNDS):
        authors = _find(prefix, hidden_ids)
        people = load_people(set(authors.values()), viewer_id=viewer_id)
        new_hidden_ids = {
            id
            for id in authors.values()
            if not (people.may_see(None, author_id=id) and people.is_listed(id))
        }
        tags = [tag for tag, author_id in authors.items() if author_id not in new_hidden_ids]
        if not new_hidden_ids:
            break
        hidden_ids |= new_hidden_ids
    return tags


def _find(prefix: str, hidden_ids: Collection[int]) -> dict[str, int]:
    """Returns each hashtag with the author of its newest use."""
    statement = _FIND_SQL.format(hidden=", ".join(["%s"] * len(hidden_ids)))
    with connections[alias("tweets")].cursor() as cursor:
        cursor.execute(statement, [prefix, _MAX_TAGS_READ, _MAX_USES, *hidden_ids])
        rows: list[tuple[str, int | None]] = cursor.fetchall()
    return {tag: id for tag, id in rows if id is not None and tag.startswith(prefix)}
