"""Calls on the large stack need no new memory."""

import resource
from concurrent.futures import ThreadPoolExecutor

from twitter_project.quick_start import call_on_large_stack

DESCENTS = 2000


def descend(depth: int) -> int:
    return depth and descend(depth - 1)


def count_page_faults() -> int:
    before = resource.getrusage(resource.RUSAGE_SELF).ru_minflt
    for _ in range(DESCENTS):
        descend(600)
    return resource.getrusage(resource.RUSAGE_SELF).ru_minflt - before


def test_deep_calls_map_no_memory() -> None:
    """On an ordinary stack, each descent touches about ten new pages."""
    with ThreadPoolExecutor() as pool:  # pytest's own thread is on a large stack already
        faults = pool.submit(call_on_large_stack, count_page_faults).result()

    assert faults < DESCENTS
