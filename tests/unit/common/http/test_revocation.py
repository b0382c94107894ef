import time
from functools import partial

import pytest
import redis

from accounts.services.auth import revocations as revocations_of_accounts
from common.http import revocation
from common.http.revocation import KEY, family_member, revocations, user_member
from common.redis.client import redis_client
from tests.support.races import run_concurrently
from tests.support.servers.redis_server import own_redis  # noqa: F401 fixture


def revoke(member: str) -> None:
    revocation.write({member: revocation.expiry()})


@pytest.mark.core
def test_tokens_of_earlier_epochs_are_revoked():
    revoke(user_member(5, before_epoch=3))
    assert revocations.is_revoked(5, 2, "f0")
    assert not revocations.is_revoked(5, 3, "f0")
    assert not revocations.is_revoked(6, 0, "f0")


def test_the_highest_epoch_counts():
    revoke(user_member(5, before_epoch=3))
    revoke(user_member(5, before_epoch=2))
    assert revocations.is_revoked(5, 2, "f0")


def test_revocations_are_read_at_most_once_a_second():
    assert not revocations.is_revoked(5, 0, "f0")
    revoke(user_member(5))
    assert not revocations.is_revoked(5, 0, "f0")
    revocations.reset()
    assert revocations.is_revoked(5, 0, "f0")


def test_all_threads_of_a_new_process_wait_for_the_revocations():
    revocation.write(dict.fromkeys(map(user_member, range(1, 5_000)), revocation.expiry()))
    revocations.reset()
    assert all(run_concurrently([partial(revocations.is_revoked, 5, 0, "f0")] * 8))


def test_expired_revocations_are_ignored_and_removed():
    redis_client().zadd(KEY, {"5:9": time.time() - 1})
    assert not revocations.is_revoked(5, 0, "f0")
    revoke(user_member(6))
    assert redis_client().zcard(KEY) == 1


def test_the_last_known_revocations_apply_while_redis_and_accounts_are_down(
    monkeypatch, accounts_down
):
    revoke(user_member(5))
    assert revocations.is_revoked(5, 0, "f0")

    def down() -> None:
        raise redis.ConnectionError

    accounts_down()
    monkeypatch.setattr("common.http.revocation.redis_client", down)
    monkeypatch.setattr("common.http.revocation.REFRESH_SECONDS", 0.0)
    assert revocations.is_revoked(5, 0, "f0")


@pytest.mark.django_db
def test_unreadable_values_revoke_nothing():
    redis_client().set(KEY, "junk")
    assert not revocations.is_revoked(5, 0, "f0")
    redis_client().delete(KEY)
    redis_client().zadd(KEY, {"junk": time.time() + 100})
    revocations.reset()
    assert not revocations.is_revoked(5, 0, "f0")


def test_revoking_a_family_keeps_the_users_other_sessions():
    revoke(family_member("f1"))
    assert revocations.is_revoked(5, 0, "f1")
    assert not revocations.is_revoked(5, 0, "f2")


def test_a_family_and_an_epoch_can_both_be_revoked():
    revoke(family_member("f1"))
    revoke(user_member(5, before_epoch=3))
    assert revocations.is_revoked(5, 3, "f1")
    assert revocations.is_revoked(5, 2, "f2")


def test_it_finds_the_members_that_redis_lacks():
    members = [user_member(5), user_member(5, before_epoch=3), family_member("f1")]
    assert revocation.find_missing([]) == []
    assert revocation.find_missing(members) == members
    revoke(members[1])
    assert revocation.find_missing(members) == [members[0], members[2]]


def test_all_tokens_that_were_issued_before_a_restore_are_revoked():
    expiry_of_a_new_token = int(time.time()) + 15 * 60
    revoke(revocation.everybody_member())
    assert revocations.is_revoked(5, 0, "f1", expiry_of_a_new_token - 1)
    assert not revocations.is_revoked(5, 0, "f2", int(time.time()) + 15 * 60)


@pytest.mark.system
@pytest.mark.django_db(transaction=True)
def test_a_revocation_applies_although_a_full_redis_refuses_it(own_redis):  # noqa: F811 fixture
    own_redis.config_set("maxmemory", 1)
    revocations_of_accounts.revoke(user_member(5))
    assert own_redis.zcard(KEY) == 0
    assert revocations.is_revoked(5, 0, "f0")
