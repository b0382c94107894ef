"""Lists the background jobs of notifications."""

from common.jobs import Jobs


def list_jobs() -> Jobs:
    return Jobs(
        relay=[
            "notifications.services.chats.file_in_chats",
            "notifications.services.mailing.mail_unread",
            "notifications.services.requests.finish_requests",
            "notifications.services.subscriptions.check_subscriptions",
        ],
        worker=["notifications.services.pushing.send_pushes"],
        prunes=[
            "notifications.services.pruning.prune_notifications",
            "notifications.services.pruning.prune_read_chats",
        ],
    )
