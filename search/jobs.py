"""Lists the background jobs of search."""

from common.jobs import Jobs


def list_jobs() -> Jobs:
    return Jobs(worker=["search.indexing.outdated.rewrite_outdated"])
