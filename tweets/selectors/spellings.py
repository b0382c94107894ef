"""How people write a hashtag: `Größe` for the folded `grosse`."""

from collections import Counter, defaultdict
from collections.abc import Collection

from django.db import connections

from common.database.transactions import alias
from common.text.normalizing import to_normal_form
from common.text.tags import find_hashtags
from grpc_services.clients.calls import MAX_IDS
from hydration.read import load_people

_MAX_USES = 30
# The subqueries hide their values from the planner: see `common.database.index_order`.
_USES_OF_TAG_SQL = """
SELECT * FROM (
    SELECT tag, tweet_id FROM tweets_tweettag
    WHERE tag = (SELECT %s) {condition} ORDER BY tweet_id DESC LIMIT (SELECT %s)
) newest
"""
_CONTENTS_SQL = """
SELECT tag, user_id, content FROM ({uses}) uses JOIN tweets_tweet ON tweets_tweet.id = tweet_id
ORDER BY tweet_id
"""


def find_spellings(tags: Collection[str], *, viewer_id: int | None) -> dict[str, str]:
    """Returns the most common recent spelling of each of up to 100 hashtags, in one query.

    Each author whom the viewer may see counts once, and the earlier author wins a tie. A hashtag
    without such an author is left out. Remote posts count only for a signed-in viewer.
    """
    if not tags:
        return {}
    contents = _find_contents(tags, with_remote=viewer_id is not None)
    people = load_people({author_id for _, author_id in contents}, viewer_id=viewer_id)
    votes: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for (tag, author_id), content in contents.items():
        use = next((hashtag for hashtag in find_hashtags(content) if hashtag.name == tag), None)
        if use and people.may_see(None, author_id=author_id):
            votes[tag][to_normal_form("NFC", content[use.start + 1 : use.end])] += 1
    return {tag: counts.most_common(1)[0][0] for tag, counts in votes.items()}


def _find_contents(tags: Collection[str], *, with_remote: bool) -> dict[tuple[str, int], str]:
    """Returns the newest content by hashtag and author."""
    limit = min(_MAX_USES, MAX_IDS // len(tags))
    uses = _USES_OF_TAG_SQL.format(condition="" if with_remote else "AND NOT is_remote")
    statement = _CONTENTS_SQL.format(uses="UNION ALL".join([uses] * len(tags)))
    with connections[alias("tweets")].cursor() as cursor:
        cursor.execute(statement, [value for tag in tags for value in (tag, limit)])
        return {(tag, author_id): content for tag, author_id, content in cursor.fetchall()}
