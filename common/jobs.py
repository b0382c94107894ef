"""Finds the background jobs, which each service lists in its own `jobs.py`."""

from dataclasses import dataclass, field
from importlib import import_module
from importlib.util import find_spec


@dataclass(kw_only=True)
class Jobs:
    """The dotted paths of a service's jobs. A process imports only the jobs that it runs."""

    # The relay runs these periodic jobs, each in a thread of its own (`messaging.periodic`).
    relay: list[str] = field(default_factory=list)
    # The service's worker runs these in the same way. They do heavy work, or call other hosts.
    worker: list[str] = field(default_factory=list)
    # The relay calls these between batches of events (`messaging.pruning`). Each is named
    # `prune_…`, deletes a batch of old rows, and returns their number.
    prunes: list[str] = field(default_factory=list)


def collect_jobs(*services: str) -> Jobs:
    """Returns the jobs that these services have with the current settings."""
    all_jobs = Jobs()
    for service in services:
        if find_spec(f"{service}.jobs"):
            jobs: Jobs = import_module(f"{service}.jobs").list_jobs()
            all_jobs.relay += jobs.relay
            all_jobs.worker += jobs.worker
            all_jobs.prunes += jobs.prunes
    return all_jobs
