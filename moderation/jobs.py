"""Lists the background jobs of moderation."""

from common.jobs import Jobs


def list_jobs() -> Jobs:
    return Jobs(
        relay=["moderation.services.enforcing.enforce_due_actions"],
        prunes=["moderation.services.pruning.prune_reports"],
    )
