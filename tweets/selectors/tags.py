"""Finds hashtags by their beginning, while one is being typed."""

from collections.abc import Collection

from django.db import connections

from common.db import alias
from hydration.read import load_people

# Looks up one hashtag after the other in the index, however many tweets have it. A collation may
# sort others between those that begin alike, so the statement reads some more than it finds.
# Each comes with the author of its newest use, without those who are hidden.
_FIND = """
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
_READ = 100
# The newest uses of a hashtag among which somebody must be visible.
_NEWEST = 100
# Rounds in which hidden authors are found and left out.
_ROUNDS = 5


def find_tags(prefix: str, *, viewer_id: int) -> list[str]:
    """Some of the hashtags that begin with this folded text, in the order of the alphabet.

    People whom the viewer may see used each of them: nobody else's words are suggested.
    """
    hidden = {0}  # SQL needs one
    shown: list[str] = []
    for _ in range(_ROUNDS):
        authors = _find(prefix, hidden)
        people = load_people(set(authors.values()), viewer_id=viewer_id)
        unseen = {
            id
            for id in authors.values()
            if not (people.may_see(None, author_id=id) and people.is_listed(id))
        }
        shown = [tag for tag, author_id in authors.items() if author_id not in unseen]
        if not unseen:
            break
        hidden |= unseen
    return shown


def _find(prefix: str, hidden: Collection[int]) -> dict[str, int]:
    """Each hashtag with the author of its newest use."""
    statement = _FIND.format(hidden=", ".join(["%s"] * len(hidden)))
    with connections[alias("tweets")].cursor() as cursor:
        cursor.execute(statement, [prefix, _READ, _NEWEST, *hidden])
        found: list[tuple[str, int | None]] = cursor.fetchall()
    return {tag: id for tag, id in found if id is not None and tag.startswith(prefix)}
