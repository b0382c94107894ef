"""Runs federation's worker without that of notifications, so that its CPU time can be measured."""

from common.jobs import collect_jobs
from federation.handlers import WORKER
from messaging.worker_command import WorkerCommand

# The arguments of manage.py.
ARGUMENTS = ("shell", "--no-imports", "-c", f"from {__name__} import Command; Command().handle()")


class Command(WorkerCommand):
    workers = (WORKER,)

    def __init__(self) -> None:
        super().__init__()
        self.job_paths = collect_jobs("federation").worker
