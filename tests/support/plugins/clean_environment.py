"""A pytest plugin that unsets the shell's variables that would change the results of tests."""

import os

import pytest

from deploy.local import site_variables


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests() -> None:
    """Unsets a site's variables before Django reads its settings."""
    # An xdist worker inherits its environment from the main process, which has already cleaned it.
    if "PYTEST_XDIST_WORKER" not in os.environ:  # noqa: TID251 pytest-xdist sets it
        site_variables.unset()


def pytest_collection_finish() -> None:
    """Keeps this run's options from the pytest processes that tests start."""
    os.environ.pop("PYTEST_ADDOPTS", None)  # noqa: TID251 pytest has read it
