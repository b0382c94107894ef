"""The audit's `revocations` check."""

from datetime import timedelta

import pytest
from django.utils import timezone

from accounts import services
from accounts.models import Revocation
from common.http.revocation import KEY, user_member
from common.redis.client import redis_client
from tests.support.features.audit import Audit, Scenario


@pytest.mark.real
@pytest.mark.django_db(transaction=True)
def test_a_revocation_that_redis_lacks_is_found_and_repaired(
    scenario: Scenario, audit: Audit
) -> None:
    for user in (scenario.alice, scenario.carol):
        services.set_password(user_id=user.id, new_password="pass1234")
    Revocation.objects.create(member="5:1", expires_at=timezone.now() - timedelta(hours=1))
    scenario.expect_no_differences()
    member = user_member(scenario.alice.id, before_epoch=1)
    redis_client().zrem(KEY, member)

    assert audit() == [f"revocations: {member} is not in Redis"]

    scenario.expect_no_differences()
    assert redis_client().zcard(KEY) == 2
