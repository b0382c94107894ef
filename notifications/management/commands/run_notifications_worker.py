from django.conf import settings

from messaging.worker_command import WorkerCommand
from notifications.handlers import BROADCASTS, WORKER


class Command(WorkerCommand):
    help = (
        "Runs notifications' worker until SIGTERM or Ctrl-C: it notifies users of what others do, "
        "and deletes the notifications of what was undone. It runs moderation's worker, too."
    )
    workers = (WORKER, BROADCASTS) if settings.MEMBERS_ONLY else (WORKER,)
