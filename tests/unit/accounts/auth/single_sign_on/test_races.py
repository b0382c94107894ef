"""Concurrent requests spend a callback once, and give an identity one account."""

from functools import partial
from urllib.parse import parse_qsl, urlsplit

import pytest
from django.test import Client

from accounts import services
from accounts.models import Identity, User
from tests.support.factories import PASSWORD
from tests.support.races import kinds, run_concurrently
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on.steps import OLD_EMAIL, arrive

pytestmark = [
    pytest.mark.real,
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("kept_connections"),
]
CLIENT = {"ip_address": "192.0.2.7", "device": ""}
register = partial(services.register_identity, reason="", **CLIENT)
link_alice = partial(services.link_by_password, email="alice", password=PASSWORD, **CLIENT)


def new_secret(provider: SmallProvider, subject: str = "dora-1") -> str:
    return arrive(provider, sub=subject, email=OLD_EMAIL).cookies["login"].value


def test_one_callback_starts_one_session(provider: SmallProvider, dora: Client) -> None:
    secret, url = services.begin_sso({}, is_fresh=False)
    query = dict(parse_qsl(urlsplit(provider.authorize(url)).query))
    finish = partial(services.finish_sso, services.Callback(secret=secret, **query), **CLIENT)
    assert kinds(run_concurrently([finish] * 4)) == ["Invalid"] * 3 + ["Session"]


def test_one_identity_gets_one_account(provider: SmallProvider, alice: User) -> None:
    jobs = [
        partial(register, secret=new_secret(provider), username=name, email=f"{name}@example.com")
        for name in ("dora", "dorothy", "dot")
    ]
    outcomes = run_concurrently([*jobs, partial(link_alice, secret=new_secret(provider))])
    assert kinds(outcomes) == ["Conflict"] * 3 + ["Session"]
    assert not User.objects.exclude(id__in=[alice.id, Identity.objects.get().user_id]).exists()


def test_one_account_gets_one_identity(provider: SmallProvider, alice: User) -> None:
    jobs = [partial(link_alice, secret=new_secret(provider, f"person-{n}")) for n in range(4)]
    assert kinds(run_concurrently(jobs)).count("Session") == 1
