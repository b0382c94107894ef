"""Suggests users to follow: friends of friends, and popular users. A friend is a followed user."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import timedelta

import orjson
from django.core.cache import cache
from django.db import connections
from django.utils import timezone

from accounts.models import Follow
from accounts.selectors.people import Person
from accounts.selectors.preferences import find_undiscoverable, get_preferences
from accounts.selectors.relations.domain_blocks import has_remote_people
from accounts.selectors.relations.viewer import get_relations
from accounts.selectors.users import get_users
from common.caching import once_a_minute
from common.database.queries import SELECT_IDS, fetch
from common.database.transactions import alias, execute
from common.ids import first_id_at
from grpc_services.clients.accounts import Relation, User

# To bound the cost, only the newest follows of the most recently followed friends are read.
_MAX_FRIENDS = 100
_MAX_FOLLOWS_PER_FRIEND = 50
# More candidates are read than shown, in case the viewer mutes or blocks some.
_EXTRA_CANDIDATES = 50
# The candidates are cached, because finding them reads up to 5,000 follows.
_CACHE_SECONDS = 600
# Popularity is computed from the follows in this time window. The cap on their number bounds the
# query time on large sites.
_POPULARITY_WINDOW = timedelta(days=90)
_MAX_RECENT_FOLLOWS = 200_000
_MAX_POPULAR_USERS = 200

# Returns, for each friend, a comma-separated string of the ids that the friend follows. The
# subquery keeps the planner from reading all follows.
_CANDIDATES_SQL = """
SELECT following_id, (
    SELECT {join}(CAST(following_id AS text), ',') FROM (
        SELECT following_id FROM accounts_follow
        WHERE follower_id = friend.following_id ORDER BY id DESC LIMIT (SELECT %s)
    ) AS newest
)
FROM (
    SELECT id, following_id FROM accounts_follow WHERE follower_id = %s ORDER BY id DESC LIMIT %s
) AS friend
WHERE (SELECT id FROM accounts_user WHERE id = following_id AND hides_follows) IS NULL
ORDER BY id DESC
"""


_POPULAR_SQL = """
SELECT following_id FROM (
    SELECT following_id FROM accounts_follow WHERE id > %s ORDER BY id DESC LIMIT %s
) AS newest
GROUP BY following_id {having} ORDER BY count(*) DESC, following_id LIMIT %s
"""
_ONLY_LOCAL_SQL = "HAVING (SELECT handle FROM accounts_user WHERE id = following_id) IS NULL"
_REMOTE_IDS_SQL = f"""
WITH candidate (user_id) AS ({SELECT_IDS}) SELECT user_id FROM candidate
WHERE (SELECT handle FROM accounts_user WHERE id = user_id) IS NOT NULL
"""  # noqa: S608 no user input


@dataclass(frozen=True, slots=True, kw_only=True)
class Suggestion:
    person: Person
    friends: Sequence[User]  # the viewer's friends who follow the person


def suggest(viewer_id: int, *, limit: int) -> list[Suggestion]:
    """Returns the users whom the most friends follow, then the users with the most new followers.

    Usually runs seven queries. Leaves out users whom the viewer blocks, mutes, follows, has asked
    to follow or has dismissed. One more query leaves out remote people.
    """
    key = f"candidates:{viewer_id}:{limit}"
    excluded_ids = {viewer_id, *get_preferences(viewer_id).dismissed}
    cached_candidates = [
        (id, ids) for id, ids in (cache.get(key) or {}).items() if id not in excluded_ids
    ]
    if (
        cached_candidates
        and len(suggestions := _filter_candidates(viewer_id, cached_candidates, limit)) == limit
    ):
        return suggestions
    friend_ids = _find_candidates(viewer_id, excluded_ids, limit + _EXTRA_CANDIDATES)
    # A shorter list is not cached, because a newcomer's few candidates change with each follow.
    if len(friend_ids) == limit + _EXTRA_CANDIDATES:
        cache.set(key, friend_ids, _CACHE_SECONDS)
    candidates = list(friend_ids.items())
    if len(friend_ids) < limit:
        popular = [id for id in once_a_minute("popular", _find_popular) if id not in excluded_ids]
        candidates += [(id, []) for id in popular[: len(friend_ids) + limit + _EXTRA_CANDIDATES]]
    return _filter_candidates(viewer_id, candidates, limit)


def _filter_candidates(
    viewer_id: int, candidates: Sequence[tuple[int, Sequence[int]]], limit: int
) -> list[Suggestion]:
    """Returns the first suggestions. Usually it need not load more than a few candidates."""
    suggestions = _build_suggestions(viewer_id, candidates[: 2 * limit])
    if len(suggestions) < limit and len(candidates) > 2 * limit:
        suggestions = _build_suggestions(viewer_id, candidates)
    return suggestions[:limit]


def _build_suggestions(
    viewer_id: int, candidates: Sequence[tuple[int, Sequence[int]]]
) -> list[Suggestion]:
    """Builds suggestions from possibly stale candidates, checking the current relations.

    A follow is ignored if either of its two users hides their follows. Such a user is suggested
    only for being popular, so the same user may appear twice among the candidates.
    """
    users = get_users({id for user_id, ids in candidates for id in (user_id, *ids)})
    relations = get_relations(viewer_id, users)
    hiding_ids = {id for id, user in users.items() if user.hides_follows}
    followed = {id for id in users if relations[id].following} - hiding_ids
    undiscoverable_ids = find_undiscoverable([id for id, _ in candidates])
    suggestions: dict[int, Suggestion] = {}
    for id, friend_ids in candidates:
        if id not in users or id in suggestions or id in undiscoverable_ids:
            continue
        if users[id].limited or users[id].left_at or users[id].moved_to_id:
            continue
        reveals_hidden_follow = bool(friend_ids) and (
            id in hiding_ids or hiding_ids.issuperset(friend_ids)
        )
        if _may_suggest(relations[id]) and not reveals_hidden_follow:
            suggestions[id] = Suggestion(
                person=Person(user=users[id], relation=relations[id]),
                friends=[users[friend] for friend in friend_ids if friend in followed],
            )
    return list(suggestions.values())


def _may_suggest(relation: Relation) -> bool:
    return not (relation.following or relation.is_blocked or relation.muting or relation.requested)


def _find_popular() -> list[int]:
    """Returns the users with the most new followers. A follower counts once."""
    since = first_id_at(timezone.now() - _POPULARITY_WINDOW)
    statement = _POPULAR_SQL.format(having=_ONLY_LOCAL_SQL if has_remote_people() else "")
    rows = execute("accounts", statement, [since, _MAX_RECENT_FOLLOWS, _MAX_POPULAR_USERS])
    return [id for (id,) in rows]


def _find_candidates(
    viewer_id: int, excluded_ids: Collection[int], limit: int
) -> dict[int, list[int]]:
    """Maps each candidate to the viewer's friends who follow that candidate."""
    connection = connections[alias("accounts")]
    join = "string_agg" if connection.vendor == "postgresql" else "group_concat"
    friends_by_user: dict[int, list[int]] = {}
    rows = execute(
        "accounts",
        _CANDIDATES_SQL.format(join=join),
        [_MAX_FOLLOWS_PER_FRIEND, viewer_id, _MAX_FRIENDS],
    )
    for friend_id, ids in rows:
        for id in orjson.loads(f"[{ids or ''}]"):
            friends_by_user.setdefault(id, []).append(friend_id)
    followed_ids = Follow.objects.filter(follower_id=viewer_id).values_list(
        "following_id", flat=True
    )
    new_ids = friends_by_user.keys() - {*excluded_ids, *followed_ids}
    if new_ids and has_remote_people():
        new_ids -= {id for (id,) in fetch("accounts", _REMOTE_IDS_SQL, ids=list(new_ids))}
    ranked_ids = sorted(new_ids, key=lambda id: (len(friends_by_user[id]), id), reverse=True)
    return {id: friends_by_user[id] for id in ranked_ids[:limit]}
