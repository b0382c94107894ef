"""Lets writes to the healthy nodes of a Redis Cluster continue while one node is down."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager

from common.errors import NodeDown


@contextmanager
def independent_steps() -> Iterator[Callable[[], AbstractContextManager[None]]]:
    """Yields `step`. `NodeDown` ends only the block of `with step():` in which it occurs.

    It is raised again after all steps, so that the queue message is retried.
    """
    errors: list[NodeDown] = []

    @contextmanager
    def step() -> Iterator[None]:
        try:
            yield
        except NodeDown as error:
            errors.append(error)

    yield step
    if errors:
        raise errors[0]
