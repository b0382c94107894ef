"""Lists the background jobs of archives, which run and delete the exports and imports."""

from common.jobs import Jobs


def list_jobs() -> Jobs:
    return Jobs(
        worker=[
            "archives.services.pruning.prune_jobs",
            "archives.services.running.run_jobs",
            "archives.services.running.watch_jobs",
        ]
    )
