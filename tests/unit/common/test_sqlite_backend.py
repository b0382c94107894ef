"""Queries on SQLite use the partial indexes that earlier versions have created."""

import pytest
from django.db import connection

from accounts.models import User

# `demo` keeps this test off PostgreSQL, whose plans depend on what earlier tests have written.
pytestmark = [pytest.mark.demo, pytest.mark.django_db]


@pytest.mark.parametrize(("condition", "is_staff"), [("is_staff", True), ("NOT is_staff", False)])
def test_a_query_uses_an_index_with_a_bare_condition(condition: str, is_staff: bool) -> None:
    with connection.cursor() as cursor:
        cursor.execute(f"CREATE INDEX stored_earlier ON accounts_user (bio) WHERE {condition}")

    plan = User.objects.filter(is_staff=is_staff, bio="tea").order_by("bio").values("bio").explain()

    assert "stored_earlier" in plan
