"""The size of the site, which apps ask for."""

import pytest
from django.core.cache import cache

from accounts.models import User
from accounts.selectors import totals
from common.database.transactions import execute
from common.ids import created_at, new_ids
from tests.conftest import is_real

USERS = 3000


@pytest.fixture(autouse=True)
def _users(db: None) -> None:
    cache.delete("totals")
    if is_real():  # earlier tests leave empty pages; the test's rollback undoes this
        execute("accounts", "TRUNCATE accounts_user CASCADE", [])
    User.objects.bulk_create(
        User(
            id=id,
            username=f"user{number}",
            email=f"user{number}@example.com",
            num_tweets=2,
            created_at=created_at(id),
        )
        for number, id in enumerate(new_ids(USERS))
    )


def test_a_small_site_is_counted_exactly() -> None:
    assert totals.count_totals() == {"num_users": USERS, "num_tweets": 2 * USERS}


@pytest.mark.skipif(not is_real(), reason="only PostgreSQL takes a sample")
def test_a_large_site_is_estimated(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(totals, "_MAX_SAMPLED_PAGES", 40)

    found = totals.count_totals()

    assert USERS / 2 < found["num_users"] < USERS * 2
    assert found["num_users"] != USERS
    assert found["num_tweets"] == pytest.approx(2 * found["num_users"], abs=1)
