"""A pytest plugin that unsets a site's variables before Django reads its settings."""

import os

import pytest

from deploy.local import site_variables


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests() -> None:
    # A worker has its variables from the main process, which has unset the shell's.
    if "PYTEST_XDIST_WORKER" not in os.environ:  # noqa: TID251 pytest-xdist sets it
        site_variables.unset()
