"""A pytest plugin that tunes Python's garbage collector, as `manage.py` does."""

import gc

from twitter_project import gc_tuning

gc_tuning.defer_collection()  # before pytest imports the other plugins


def pytest_collection_finish() -> None:
    """Exempts modules and test items from garbage collection, as they last for the whole run."""
    gc.freeze()
    gc.set_threshold(gc_tuning.GC_THRESHOLD)
