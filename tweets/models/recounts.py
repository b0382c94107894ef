from django.db import models


class Recount(models.Model):
    """The progress of `tweets.services.recounting`. The row is deleted when it has finished."""

    id = models.BigAutoField(primary_key=True)
    # After this time, any process may continue the recount. The process that is working on it keeps
    # moving the time forward, as a lease.
    due_at = models.DateTimeField()
    is_second_pass = models.BooleanField(default=False)
    # this pass has recounted the users up to this id
    user_id = models.BigIntegerField(default=0)
    # the accounts service has applied the outbox's events up to this id
    event_id = models.BigIntegerField(default=0)

    def __str__(self) -> str:
        return f"recount after user {self.user_id}"
