"""Reads the relations between a viewer and other users."""

from collections.abc import Collection
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import cache, lru_cache
from itertools import compress
from typing import Any

from django.utils import timezone

from accounts.selectors.relations.domain_blocks import (
    BLOCKED_BY_SQL,
    BLOCKING_SQL,
    block_id_sql,
    has_remote_people,
)
from common.database.queries import SELECT_IDS, fetch
from common.database.single_rows import execute_prepared
from common.database.transactions import execute_with_values
from common.ids import first_id_at
from grpc_services.clients.accounts import Pair, Relation

# A fact is one property of a relation, such as "following". This maps each fact to its table, the
# viewer's column and the other user's column. The mutes come first, because the first SELECT of a
# union decides the types of its columns.
_TABLES = {
    "muting": ("accounts_mute", "user_id", "target_id"),
    "muted_by": ("accounts_mute", "target_id", "user_id"),
    "following": ("accounts_follow", "follower_id", "following_id"),
    "followed_by": ("accounts_follow", "following_id", "follower_id"),
    "requested": ("accounts_followrequest", "user_id", "target_id"),
    "requested_by": ("accounts_followrequest", "target_id", "user_id"),
    "blocking": ("accounts_block", "user_id", "target_id"),
    "blocked_by": ("accounts_block", "target_id", "user_id"),
}


# The row of a fact is read as one number, which is never 0. For the viewer's own follow or request,
# further bits hold the choices, so that these need no lookup of their own.
_NOTIFIES_BIT, _HIDES_REPOSTS_BIT = 2, 4
_FACTS_WITH_CHOICES = ("following", "requested")


def _bits_sql(fact: str) -> str:
    if fact not in _FACTS_WITH_CHOICES:
        return "1"
    return (
        f"1 + {_NOTIFIES_BIT} * CAST(notifies AS integer) "
        f"+ {_HIDES_REPOSTS_BIT} * CAST(NOT shows_reposts AS integer)"
    )


def _read_choices(bits: int) -> dict[str, bool]:
    return {
        "notifies": bool(bits & _NOTIFIES_BIT),
        "hides_reposts": bool(bits & _HIDES_REPOSTS_BIT),
    }


def _mute_columns(table: str) -> str:
    return "until, hides_notifications" if table == "accounts_mute" else "NULL, NULL"


def _exclusive_list_sql(viewer: str, person: str) -> str:
    """Returns a subquery for an exclusive list of the viewer that has the person."""
    return f"""(
        SELECT max(list_id) FROM accounts_listmember
        WHERE target_id = {person} AND user_id = {viewer}
        AND (SELECT exclusive FROM accounts_peoplelist WHERE id = list_id)
    )"""  # noqa: S608 no user input


# The SELECT that finds each fact for a list of pairs.
_PAIR_SQL_BY_FACT = {
    fact: f"SELECT '{fact}', viewer_id, person_id, {_bits_sql(fact)}, {_mute_columns(table)} "  # noqa: S608 no user input
    f"FROM pair JOIN {table} ON {viewer} = viewer_id AND {user} = person_id"
    for fact, (table, viewer, user) in _TABLES.items()
} | {
    # The subqueries look each user up by an index. With a join instead, PostgreSQL may scan the
    # whole table if there are many users.
    "suspended": "SELECT 'suspended', viewer_id, person_id, 1, NULL, NULL FROM pair "
    "WHERE (SELECT id FROM accounts_user WHERE id = person_id AND suspended_at IS NOT NULL) "
    "IS NOT NULL",
    "deleted": "SELECT 'deleted', viewer_id, person_id, 1, NULL, NULL FROM pair "
    "WHERE (SELECT id FROM accounts_user WHERE id = person_id) IS NULL",
    # "filtering" means that the viewer has muted words.
    "filtering": "SELECT 'filtering', viewer_id, person_id, 1, NULL, NULL FROM pair "
    "WHERE (SELECT max(id) FROM accounts_filter WHERE user_id = viewer_id) IS NOT NULL",
    "on_exclusive_list": "SELECT 'on_exclusive_list', viewer_id, person_id, 1, NULL, NULL "  # noqa: S608 no user input
    f"FROM pair WHERE {_exclusive_list_sql('viewer_id', 'person_id')} IS NOT NULL",
}
_PAIR_SQL_BY_DOMAIN_FACT = {
    fact: f"SELECT '{fact}', viewer_id, person_id, 1, NULL, NULL FROM pair "  # noqa: S608 no user input
    f"WHERE {block_id_sql(blocker=blocker, person=person)} IS NOT NULL"
    for fact, blocker, person in (
        ("domain_blocking", "viewer_id", "person_id"),
        ("domain_blocked_by", "person_id", "viewer_id"),
    )
}
# If `find_relations` is asked for `long_followed_by`, it finds follows of at least this age, and
# reports them in `Relation.followed_by`.
LONG_FOLLOW_AGE = timedelta(days=3)


def _lookup_sql(fact: str, column: str) -> str:
    """Returns a subquery that reads `column` from the fact's row for the viewer and one person.

    The index lookup is skipped if the viewer does not have any rows in that table.
    """
    table, viewer, user = _TABLES[fact]
    return f"""(
        SELECT {column} FROM {table} WHERE {viewer} = %(viewer_id)s AND {user} = person.id
        AND (
            SELECT min({viewer}) FROM {table} WHERE {viewer} BETWEEN %(viewer_id)s AND %(viewer_id)s
        ) IS NOT NULL
    )"""  # noqa: S608 no user input


_MUTES = tuple(_TABLES)[:2]
_SQL_BY_FLAG = {fact: _lookup_sql(fact, _bits_sql(fact)) for fact in tuple(_TABLES)[2:]} | {
    "filtering": "(SELECT count(*) FROM accounts_filter WHERE user_id = %(viewer_id)s)",
    "on_exclusive_list": _exclusive_list_sql("%(viewer_id)s", "person.id"),
}
_SQL_BY_DOMAIN_FLAG = {
    "domain_blocking": BLOCKING_SQL,
    "domain_blocked_by": BLOCKED_BY_SQL,
    "has_remote_viewer": "(SELECT count(handle) FROM accounts_user WHERE id = %(viewer_id)s)",
}
_FLAGS = (*_SQL_BY_FLAG, *_SQL_BY_DOMAIN_FLAG)
_FOLLOWING_INDEX, _REQUESTED_INDEX = map(_FLAGS.index, _FACTS_WITH_CHOICES)


@cache
def _viewer_relations_sql(with_domains: bool) -> str:
    columns = [
        "(SELECT follows_version FROM accounts_user WHERE id = %(viewer_id)s)",
        *(_lookup_sql(fact, name) for fact in _MUTES for name in ("until", "hides_notifications")),
        *_SQL_BY_FLAG.values(),
        *(_SQL_BY_DOMAIN_FLAG.values() if with_domains else ()),
    ]
    with_clause = f"WITH person (id) AS ({SELECT_IDS})"
    return f"{with_clause} SELECT id, {', '.join(columns)} FROM person"  # noqa: S608 no user input


def get_relations(viewer_id: int, user_ids: Collection[int]) -> dict[int, Relation]:
    """Returns one relation per id, unknown ids included, in one query."""
    return _read_relations(viewer_id, user_ids)[0]


def get_versioned_relations(viewer_id: int, user_ids: Collection[int]) -> dict[int, Relation]:
    """Works like `get_relations`, and adds the version of the viewer's follows.

    A deleted account has no relations, although its follows may not have been removed yet.
    """
    relations, version = _read_relations(viewer_id, user_ids)
    if version is None:
        return dict.fromkeys(user_ids, Relation())
    versioned = {relation: replace(relation, version=version) for relation in {*relations.values()}}
    return {id: versioned[relation] for id, relation in relations.items()}


def _read_relations(
    viewer_id: int, user_ids: Collection[int]
) -> tuple[dict[int, Relation], int | None]:
    """Also returns the version of the viewer's follows, or None if the account does not exist."""
    if not user_ids:
        return {}, None
    relations = {}
    statement = _viewer_relations_sql(has_remote_people())
    rows = fetch("accounts", statement, viewer_id=viewer_id, ids=list(user_ids))
    for id, _, until, hides_notifications, their_until, they_hide_notifications, *flags in rows:
        fields: dict[str, Any] = dict.fromkeys(compress(_FLAGS, flags), True)
        if bits := flags[_FOLLOWING_INDEX] or flags[_REQUESTED_INDEX]:
            fields |= _read_choices(bits)
        if hides_notifications is not None:
            fields |= _fields("muting", until, hides_notifications)
        if they_hide_notifications is not None:
            fields |= _fields("muted_by", their_until, they_hide_notifications)
        relations[id] = _relation_of(**fields)
    return relations, rows[0][1]


def find_relations(pairs: Collection[Pair], *, facts: Collection[str] = ()) -> dict[Pair, Relation]:
    """Returns the relation of each pair that has one, in one query. `facts` defaults to all."""
    selects = [
        _PAIR_SQL_BY_FACT[fact]
        for fact in _PAIR_SQL_BY_FACT
        if fact in (facts or _PAIR_SQL_BY_FACT)
    ]
    if has_remote_people():
        needs_all_blocks = not facts or ("blocking" in facts and "blocked_by" in facts)
        selects += [
            select
            for fact, select in _PAIR_SQL_BY_DOMAIN_FACT.items()
            if needs_all_blocks or fact in facts
        ]
    if "long_followed_by" in facts:
        before_id = first_id_at(timezone.now() - LONG_FOLLOW_AGE)
        selects.append(f"{_PAIR_SQL_BY_FACT['followed_by']} AND accounts_follow.id < {before_id}")
    if not selects:  # `facts` contained only unknown names
        return {}
    with_clause = "WITH pair (viewer_id, person_id) AS ({rows}) "
    statement = with_clause + " UNION ALL ".join(selects)
    fields_by_pair: dict[Pair, dict[str, Any]] = {}
    # The statement for `long_followed_by` embeds the current time, so it cannot be prepared and
    # reused.
    run = execute_with_values if "long_followed_by" in facts else execute_prepared
    for fact, viewer_id, user_id, bits, *mute in run("accounts", statement, pairs):
        if fields := _fields(fact, *mute):
            if fact in _FACTS_WITH_CHOICES:
                fields |= _read_choices(bits)
            fields_by_pair.setdefault((viewer_id, user_id), {}).update(fields)
    return {pair: _relation_of(**fields) for pair, fields in fields_by_pair.items()}


# Memoized, because hundreds of pairs have identical relations.
_relation_of = lru_cache(256)(Relation)


def _fields(
    fact: str, stored_until: datetime | str | None, hides_notifications: int | None
) -> dict[str, Any]:
    """Returns the fields of `Relation` that a row sets. An expired mute is ignored."""
    until = _as_time(stored_until)
    if until is not None and until <= timezone.now():
        return {}
    if fact == "muting":
        # "ignoring" and "ignored_by" mean that the mute also hides notifications.
        return {"muting": True, "muted_until": until, "ignoring": bool(hides_notifications)}
    if fact == "muted_by":
        return {"ignored_by": bool(hides_notifications)}
    return {fact: True}


def _as_time(stored: datetime | str | None) -> datetime | None:
    """Converts a stored time to an aware datetime. SQLite returns text without a time zone."""
    moment = datetime.fromisoformat(stored) if isinstance(stored, str) else stored
    return moment.replace(tzinfo=UTC) if moment and moment.tzinfo is None else moment
