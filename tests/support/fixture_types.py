"""The types of the fixtures in tests/conftest.py that are functions."""

from collections.abc import Callable

from rest_framework.test import APIClient

from accounts.models import User

Drain = Callable[[], None]
Rates = Callable[..., None]
SignIn = Callable[[User], APIClient]
