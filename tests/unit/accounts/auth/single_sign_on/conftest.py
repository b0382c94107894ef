"""A site with a provider and e-mail. The provider knows dora."""

from collections.abc import Iterator

import pytest
from django.core.cache import caches
from django.test import Client
from pytest_django import Settings

from common.database.transactions import alias
from moderation.roles import create_group
from tests.support.features.factors import SITE_URL
from tests.support.servers.small_provider import HABITS, SmallProvider
from tests.unit.accounts.auth.single_sign_on.steps import join


@pytest.fixture
def provider(settings: Settings, db: None, empty_redis: None) -> Iterator[SmallProvider]:
    settings.SITE_URL, settings.DEFAULT_FROM_EMAIL = SITE_URL, "site@example.com"
    create_group(alias("accounts"))  # an earlier test's flush may have deleted the group
    caches["process"].clear()  # an earlier provider may have had the same port
    with SmallProvider() as provider:
        for name, value in provider.variables.items():
            setattr(settings, name, value)
        yield provider


@pytest.fixture(params=HABITS)
def each_provider(provider: SmallProvider, request: pytest.FixtureRequest) -> None:
    """Repeats a test with the habits of each real provider."""
    provider.habits = HABITS[request.param]


@pytest.fixture
def dora(provider: SmallProvider) -> Client:
    """The browser of dora, whose account has no password."""
    return join(provider)
