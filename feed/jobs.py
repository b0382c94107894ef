"""Lists the background jobs of feed."""

from common.jobs import Jobs


def list_jobs() -> Jobs:
    return Jobs(worker=["feed.repair.upgrading.drop_incomplete_timelines"])
