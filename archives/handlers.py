"""The worker of the archives service.

Its only event handler deletes the jobs of deleted accounts. The jobs themselves run in the threads
of its periodic functions.
"""

from collections.abc import Sequence

from archives.models import Job
from archives.services import pruning
from messaging import events
from messaging.worker import Handler, Worker


def delete_jobs_of_users(batch: Sequence[events.UserDeleted]) -> None:
    pruning.delete(list(Job.objects.filter(user_id__in={event.id for event in batch})))


HANDLERS: dict[str, Handler] = {events.UserDeleted.routing_key: delete_jobs_of_users}

WORKER = Worker(queue="archives", handlers=HANDLERS)
