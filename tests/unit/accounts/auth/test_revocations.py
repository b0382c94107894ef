"""Accounts stores the revocations of access tokens and writes them to Redis again."""

from collections.abc import Callable
from datetime import timedelta

import pytest
from django.db import transaction
from django.utils import timezone
from rest_framework.test import APIClient

from accounts import selectors, services
from accounts.models import Revocation, SpentRefresh, User
from common.database.transactions import alias, atomic
from common.http.revocation import KEY, revocations, user_member
from common.redis.client import redis_client
from deploy.local import claims
from tests.support.features.sessions import hello, log_in, log_out, refresh
from tests.support.responses import assert_refused

pytestmark = pytest.mark.embedded

Session = dict[str, str]
LONG_AGO = timezone.now() - timedelta(hours=1)


def is_accepted(session: Session) -> bool:
    revocations.reset()
    answer = hello(session["token"])
    if answer.status_code == 200:
        return True
    assert_refused(answer, 401)
    return False


def change_password(user: User, _: Session) -> None:
    services.set_password(user_id=user.id, new_password="pass1234")


def suspend(user: User, _: Session) -> None:
    services.suspend(user_id=user.id)


def delete(user: User, _: Session) -> None:
    services.delete_user(user_id=user.id)


def reuse_refresh_token(_: User, session: Session) -> None:
    api = APIClient()
    refresh(api, session["refresh"])
    SpentRefresh.objects.update(spent_at=LONG_AGO)
    assert_refused(refresh(api, session["refresh"]), 401)


def reuse_logged_out_token(_: User, session: Session) -> None:
    api = APIClient()
    log_out(api, session["refresh"])
    SpentRefresh.objects.update(spent_at=LONG_AGO)
    assert_refused(refresh(api, session["refresh"]), 401)


ENDINGS = [change_password, suspend, delete, reuse_refresh_token, reuse_logged_out_token]


@pytest.mark.parametrize("end", ENDINGS)
@pytest.mark.django_db(transaction=True)
def test_ended_sessions_end_again_after_redis_lost_its_data(
    api: APIClient, alice: User, bob: User, end: Callable[[User, Session], None]
) -> None:
    session, others = log_in(api).json(), log_in(api, "bob@example.com").json()
    end(alice, session)
    assert not is_accepted(session)
    claims.empty_redis(redis_client())
    assert is_accepted(session)

    services.restore_revocations()

    assert not is_accepted(session)
    assert is_accepted(others)


@pytest.mark.django_db(transaction=True)
def test_a_change_that_is_rolled_back_revokes_nothing(api: APIClient, alice: User) -> None:
    session = log_in(api).json()

    with atomic("accounts"):
        services.suspend(user_id=alice.id)
        transaction.set_rollback(True, using=alias("accounts"))

    services.restore_revocations()
    assert not Revocation.objects.exists()
    assert is_accepted(session)


@pytest.mark.django_db(transaction=True)
def test_restoring_changes_nothing_in_a_complete_redis(alice: User) -> None:
    services.suspend(user_id=alice.id)
    services.restore(user_id=alice.id)
    services.suspend(user_id=alice.id)
    before = redis_client().zrange(KEY, 0, -1, withscores=True)
    assert len(before) == 2

    services.restore_revocations()

    assert redis_client().zrange(KEY, 0, -1, withscores=True) == before


def test_all_unexpired_revocations_are_read_in_batches(db: None) -> None:
    later = timezone.now() + timedelta(minutes=5)
    members = {user_member(number) for number in range(1, 8)}
    Revocation.objects.bulk_create(Revocation(member=m, expires_at=later) for m in members)
    Revocation.objects.create(member="5:1", expires_at=LONG_AGO)

    batches = list(selectors.iter_revocations(batch_size=3))

    assert [len(batch) for batch in batches] == [3, 3, 1]
    assert set().union(*batches) == members


def test_revocations_are_kept_until_they_expire(alice: User) -> None:
    services.suspend(user_id=alice.id)
    Revocation.objects.create(member="5:1", expires_at=LONG_AGO)

    assert services.prune_revocations() == 1

    assert [row.member for row in Revocation.objects.all()] == [
        user_member(alice.id, before_epoch=1)
    ]
