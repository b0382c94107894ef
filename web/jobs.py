"""Lists the background jobs of the web interface."""

from common.jobs import Jobs


def list_jobs() -> Jobs:
    return Jobs(prunes=["web.visitors.prune_sessions"])
