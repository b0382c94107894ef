"""A pytest plugin that unsets a site's variables before Django reads its settings."""

import os

import pytest

from deploy.local import site_variables


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests() -> None:
    # An xdist worker inherits its environment from the main process, which has already cleaned it.
    if "PYTEST_XDIST_WORKER" not in os.environ:  # noqa: TID251 pytest-xdist sets it
        site_variables.unset()
