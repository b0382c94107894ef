from media.handlers import WORKER
from messaging.worker_command import WorkerCommand


class Command(WorkerCommand):
    help = (
        "Runs media's worker until SIGTERM or Ctrl-C: it takes the pictures of deleted tweets out "
        "of reach, encodes videos, and deletes unused uploads. It runs exports and imports, too."
    )
    workers = (WORKER,)
