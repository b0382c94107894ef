"""Frequent reads are built once, and PostgreSQL plans them once."""

from collections.abc import Iterator
from contextlib import ExitStack, closing
from typing import Any

import pytest
from django.conf import settings
from django.db import connections

from accounts.models import User
from common.database.queries import IN_IDS, Param, PreparedStatement, fetch, find_row, to_sql
from common.postgresql.base import DatabaseWrapper
from common.postgresql.prepared import MAX_STATEMENTS
from tests.support.servers.poolers import pgbouncer_running

AWKWARD = "it's 100% %(id)s \\ $1"
NEXT = PreparedStatement("SELECT %(number)s + 1")


@pytest.mark.embedded
@pytest.mark.parametrize("wanted", [AWKWARD, Param("text")])
@pytest.mark.parametrize("lookup", ["bio", "bio__contains"])
def test_a_text_stays_text(alice: User, bob: User, lookup: str, wanted: Any) -> None:
    User.objects.filter(id=alice.id).update(bio=AWKWARD)

    statement = to_sql(User.objects.filter(**{lookup: wanted}).values("id"))

    assert fetch("accounts", statement, text=AWKWARD) == [(alice.id,)]


@pytest.mark.embedded
def test_a_list_may_have_any_length(alice: User, bob: User) -> None:
    statement = f"SELECT username FROM accounts_user WHERE id {IN_IDS} ORDER BY 1"

    assert fetch("accounts", statement, ids=[]) == []
    assert fetch("accounts", statement, ids=[bob.id, 7, alice.id]) == [("alice",), ("bob",)]


@pytest.fixture
def cursor(db: None) -> Iterator[Any]:
    """Has a connection of its own, outside the test's transaction."""
    with closing(DatabaseWrapper(connections["default"].settings_dict)) as connection:
        yield connection.cursor()


def read(cursor: Any, statement: str, **values: int) -> Any:
    cursor.execute(statement, values)
    return cursor.fetchone()[0]


@pytest.mark.real
def test_one_plan_serves_all_values(cursor: Any) -> None:
    assert [read(cursor, NEXT, number=number) for number in (1, 2**62)] == [2, 2**62 + 1]
    assert read(cursor, "SELECT sum(generic_plans) FROM pg_prepared_statements") == 2


@pytest.mark.real
def test_a_page_of_a_large_table_is_not_compiled(cursor: Any) -> None:
    page = PreparedStatement("SELECT generate_series(1, 1000000000) LIMIT %(limit)s")
    read(cursor, page, limit=1)

    [plan] = read(cursor, f"EXPLAIN (FORMAT JSON) {cursor.connection.prepared[page]}", limit=1)

    assert plan["Plan"]["Total Cost"] > float(read(cursor, "SHOW jit_above_cost"))
    assert "JIT" not in plan


@pytest.mark.real
def test_a_connection_keeps_a_bounded_number(cursor: Any) -> None:
    for added in range(MAX_STATEMENTS + 2):
        assert (
            read(cursor, PreparedStatement(f"SELECT %(number)s + {added}"), number=1) == 1 + added
        )

    assert read(cursor, "SELECT count(*) FROM pg_prepared_statements") == MAX_STATEMENTS


@pytest.mark.real
@pytest.mark.parametrize("change", ["DEALLOCATE ALL", "ALTER TABLE sizes ALTER size TYPE bigint"])
def test_a_read_survives_a_reset_or_a_migration(cursor: Any, change: str) -> None:
    statement = PreparedStatement("SELECT size FROM sizes WHERE size > %(least)s")
    cursor.execute("CREATE TEMPORARY TABLE sizes AS SELECT 5 AS size")
    read(cursor, statement, least=1)

    cursor.execute(change)

    assert [read(cursor, statement, least=least) for least in (1, 2)] == [5, 5]


@pytest.mark.real
@pytest.mark.system
def test_nothing_is_left_in_the_sessions_of_a_pooler(db: None) -> None:
    with pgbouncer_running() as port, ExitStack() as stack:
        pooled = DatabaseWrapper(settings.DATABASES["default"] | {"PORT": port})
        cursor = stack.enter_context(closing(pooled)).cursor()

        assert read(cursor, NEXT, number=1) == 2
        assert read(cursor, "SELECT count(*) FROM pg_prepared_statements") == 0
        assert read(cursor, "SHOW plan_cache_mode") == "auto"


@pytest.mark.embedded
def test_a_row_is_found_by_its_key_as_the_orm_finds_it(alice: User) -> None:
    User.objects.filter(id=alice.id).update(locked=True, aliases=["https://old.example/alice"])

    found = find_row(User, id=alice.id)

    assert vars(found) | {"_state": None} == vars(User.objects.get(id=alice.id)) | {"_state": None}
    assert found.locked is True
    assert find_row(User, id=7) is None
