"""Registration, linking and expiry are all or nothing, and the relay expires identities."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import timedelta
from itertools import count
from typing import Any

import pytest
from django.db import connections
from django.utils import timezone
from pytest_django import Settings

from accounts import services
from accounts.models import Identity, QueuedMail, Revocation, User
from common.database.transactions import alias
from deploy.local.conditions import wait_until
from messaging import periodic
from messaging.models import OutboxEvent
from messaging.watches import Watch
from moderation.roles import create_group
from tests.support.factories import PASSWORD
from tests.support.rollback import rolled_back
from tests.support.servers.relays import relay_running
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on import conftest
from tests.unit.accounts.auth.single_sign_on.steps import (
    NEW_ACCOUNT,
    arrive,
    is_signed_in,
    join,
    link,
    read_mailed_link,
)

pytestmark = pytest.mark.embedded

JOB = "accounts.services.auth.identities.expire_identities"
CALLER = {"ip_address": "127.0.0.1", "device": ""}

provider = conftest.provider


class Died(BaseException):
    """Passes every handler of errors, and rolls back the open transaction."""


@pytest.fixture(autouse=True)
def _as_moderator(settings: Settings, db: None) -> None:
    settings.OIDC_MODERATORS = ["sub=dora-1"]
    create_group(alias("accounts"))


def survives(action: Callable[[], object], num_statements: int) -> bool:
    """Returns whether the action finishes in a process that dies after so many statements."""
    numbers = count()

    def die(execute: Callable[..., Any], sql: str, *arguments: Any) -> Any:
        if "SAVEPOINT" not in sql and next(numbers) >= num_statements:
            raise Died
        return execute(sql, *arguments)

    with suppress(Died), connections[alias("accounts")].execute_wrapper(die):
        action()
        return True
    # Django's `delete` sets no savepoint, so its failure marks the test's own transaction.
    connections[alias("accounts")].set_rollback(False)
    return False


def read_state() -> list[object]:
    return [
        [user.has_usable_password() for user in User.objects.all()],
        list(User.objects.values_list("username", "session_epoch", "is_staff", "groups")),
        list(Identity.objects.values_list("subject", "is_expired", "gave_staff", "gave_group")),
        [model.objects.count() for model in (QueuedMail, Revocation, OutboxEvent)],
    ]


def iter_states(action: Callable[[], object]) -> Iterator[list[object]]:
    """Yields the state after a death at each statement, and then that after a whole run."""
    for num_statements in count():
        with rolled_back():
            has_finished = survives(action, num_statements)
            yield read_state()
        if has_finished:
            return


def assert_all_or_nothing(action: Callable[[], object]) -> None:
    before, *interrupted, after = iter_states(action)
    assert before != after
    assert [state for state in interrupted if state not in (before, after)] == []


def stay_away(**duration: int) -> None:
    Identity.objects.update(logged_in_at=timezone.now() - timedelta(**duration))


def test_a_registration_may_die_at_any_statement(provider: SmallProvider) -> None:
    secret = arrive(provider, email_verified=False).cookies["login"].value
    assert_all_or_nothing(
        lambda: services.register_identity(secret=secret, reason="", **NEW_ACCOUNT, **CALLER)
    )


def test_linking_may_die_at_any_statement(provider: SmallProvider, alice: User) -> None:
    secret = arrive(provider, email=alice.email).cookies["login"].value
    assert_all_or_nothing(
        lambda: services.link_by_password(secret=secret, email="alice", password=PASSWORD, **CALLER)
    )


def test_linking_by_mail_may_die_at_any_statement(provider: SmallProvider, alice: User) -> None:
    secret, form = link(provider, email=None).cookies["login"].value, read_mailed_link()
    assert_all_or_nothing(lambda: services.link_by_mail(secret=secret, **form, **CALLER))


def test_an_expiry_may_die_at_any_statement(provider: SmallProvider) -> None:
    join(provider)
    stay_away(days=31)
    assert_all_or_nothing(services.expire_identities)


def test_the_watch_has_work_only_while_an_identity_is_due(provider: SmallProvider) -> None:
    join(provider)
    watch = Watch(*periodic.list_work(JOB))
    stay_away(days=30, minutes=-1)
    assert not watch.has_work()
    stay_away(days=30, minutes=1)
    assert watch.has_work()
    services.expire_identities()
    assert not watch.has_work()


@pytest.mark.usefixtures("transactional_db", "empty_queues")
def test_the_relay_ends_the_sessions(provider: SmallProvider) -> None:
    browser = join(provider)
    assert is_signed_in(browser)
    stay_away(days=31)

    with relay_running():
        wait_until(Identity.objects.filter(is_expired=True).exists)

    assert not is_signed_in(browser)
