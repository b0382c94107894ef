"""Counts the embedded backends of this process. There must be one of each.

Two brokers or two Redis servers in one process would each hold some of the data. So the backends in
`settings.EMBEDDED_PARTS` are created before any thread starts, and /ready reports any second
instance.
"""

import gc
from collections.abc import Hashable
from weakref import WeakKeyDictionary

_names: WeakKeyDictionary[Hashable, str] = WeakKeyDictionary()


def register(name: str, backend: Hashable) -> None:
    """Records the backend. Registering the same object again has no effect."""
    _names[backend] = name


def count(name: str) -> int:
    instance_count = _count(name)
    if instance_count > 1:
        gc.collect()  # an unused backend may be in a reference cycle
        instance_count = _count(name)
    return instance_count


def _count(name: str) -> int:
    return list(_names.values()).count(name)
