from django.db import models


class ClosedThread(models.Model):
    """A thread that takes no replies, because its first tweet limited them and was deleted."""

    # the id of the first tweet
    id = models.BigIntegerField(primary_key=True)

    def __str__(self) -> str:
        return f"closed thread {self.id}"
