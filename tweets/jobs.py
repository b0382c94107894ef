"""Lists the background jobs of tweets."""

from django.conf import settings

from common.jobs import Jobs


def list_jobs() -> Jobs:
    jobs = Jobs(
        relay=[
            "tweets.services.auto_deletion.delete_old_tweets",
            "tweets.services.backfill.complete_old_tweets",
            "tweets.services.polls.end_polls",
            "tweets.services.recounting.recount_tweets",
            "tweets.services.scheduling.post_due_drafts",
        ],
        prunes=["tweets.services.posting.prune_idempotency_keys"],
    )
    if settings.FEDERATION != "off":
        jobs.relay.append("tweets.services.remote_pruning.prune_remote_posts")
    return jobs
