"""Each export and import is a `Job`. Its files are in the storage: see `archives.files`."""

from django.db import models
from django.db.models import Q
from django.utils import timezone


class Kind(models.TextChoices):
    EXPORT = "export"
    IMPORT = "import"


class State(models.TextChoices):
    WAITING = "waiting"
    RUNNING = "running"
    DONE = "done"
    FAILED = "failed"
    REMOVED = "removed"  # removed by its owner; the row still counts towards the daily limit


UNFINISHED_STATES = (State.WAITING, State.RUNNING)


class Job(models.Model):
    id = models.BigIntegerField(primary_key=True)
    user_id = models.BigIntegerField()  # not a foreign key, as users belong to another service
    kind = models.CharField(max_length=8, choices=Kind)
    state = models.CharField(max_length=8, choices=State, default=State.WAITING)
    error = models.TextField(default="")  # why it failed; shown to the owner
    expires_at = models.DateTimeField(db_index=True)

    file_name = models.TextField(default="")
    size = models.BigIntegerField(default=0)  # bytes in the upload or the finished export
    has_files = models.BooleanField(default=True)  # False once the worker has deleted the files
    # An import's kind (one of `archives.reading.KINDS`), and the widest visibility of its tweets.
    content = models.CharField(max_length=16, default="")
    visibility = models.CharField(max_length=16, default="")
    # Whether to skip tweets that the user has deleted since exporting them. Null means no.
    skips_deleted = models.BooleanField(null=True)
    # `archives.reading.VERSION` of the worker that counted the records.
    reader_version = models.SmallIntegerField(null=True)

    # The numbers of all records, of those processed so far, and of those that could be used. An
    # interrupted import resumes after `done` records.
    total = models.IntegerField(null=True)
    done = models.IntegerField(default=0)
    used = models.IntegerField(default=0)
    num_problems = models.IntegerField(default=0)

    # A worker may take the job after this time. The worker with the lease keeps extending this
    # time.
    due_at = models.DateTimeField(default=timezone.now)
    # Increases whenever a worker takes the job, so that an earlier worker can't write any more.
    run = models.IntegerField(default=0)
    # The number of consecutive runs that may have ended in a worker's crash.
    attempts = models.SmallIntegerField(default=0)

    idempotency_key = models.TextField(default="")
    request_hash = models.TextField(default="")

    class Meta:
        indexes = (
            models.Index(fields=("user_id", "id"), name="archives_job_of_user"),
            models.Index(
                fields=("state", "due_at"), condition=Q(has_files=True), name="archives_job_due"
            ),
        )

    def __str__(self) -> str:
        return f"{self.kind} {self.id}"


class Problem(models.Model):
    """A line of an imported file that could not be used, or only in part."""

    job = models.ForeignKey(Job, on_delete=models.CASCADE, related_name="problems", db_index=False)
    where = models.TextField()  # for example "line 7"
    text = models.TextField()  # an excerpt from the file
    cause = models.TextField()

    class Meta:
        indexes = (models.Index(fields=("job", "id"), name="archives_problem_of_job"),)

    def __str__(self) -> str:
        return f"{self.where}: {self.cause}"
