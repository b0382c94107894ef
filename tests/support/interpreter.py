"""A pytest plugin that tunes Python's garbage collector and stack, as `manage.py` does."""

import gc
import sys

import pytest

from twitter_project import quick_start

quick_start.defer_collection()  # before pytest imports the other plugins


@pytest.hookimpl(tryfirst=True)
def pytest_cmdline_main(config: pytest.Config) -> int:
    """Calls the other plugins itself, because a hook wrapper is off the stack while they run."""
    others = config.pluginmanager.subset_hook_caller("pytest_cmdline_main", [sys.modules[__name__]])
    return quick_start.call_on_large_stack(lambda: others(config=config))


def pytest_collection_finish() -> None:
    """Modules and test items live as long as the run: exempts them from garbage collection."""
    gc.freeze()
    gc.set_threshold(quick_start.GC_THRESHOLD)
