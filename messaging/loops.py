"""The rule for every background loop: it survives any error, and pauses longer after each.

The relay, the workers, the periodic jobs, the watcher and the reader of live updates follow it.
A separate worker of RabbitMQ still exits at an error that is not an outage, because each repeated
delivery would count towards its messages' delivery limit.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from django.conf import settings

from common.postgresql import deadlines
from common.resilience.backoff import waits
from messaging import failure_log, loop_health


class Loop:
    """Runs the attempts of one loop, and reports its health under `name`."""

    def __init__(
        self,
        name: str,
        sleep: Callable[[float], object],
        *,
        first_pause: float = 0.2,
        longest_pause: float = 5.0,
    ) -> None:
        """`sleep` makes a pause, and must end it early when the process stops."""
        self.name = name
        self.has_failed = False  # in its last attempt
        self._sleep = sleep
        self._pause_range = first_pause, longest_pause
        self._pauses = waits(*self._pause_range)

    @contextmanager
    def attempt(self) -> Iterator[None]:
        """Runs the block. After an error it pauses, and the caller's loop goes on."""
        try:
            with deadlines.at_least(settings.DATABASE_PATIENCE_SECONDS):
                yield
        except Exception as error:
            self.fail(error)
        else:
            self.succeed()

    def succeed(self) -> None:
        """Reports a success. An attempt that goes on for a long time calls it itself."""
        if self.has_failed:
            self.has_failed = False
            self._pauses = waits(*self._pause_range)
            failure_log.record_success(self.name)
        loop_health.mark(self.name, up=True)

    def fail(self, error: Exception) -> None:
        """Reports the error, and pauses."""
        self.has_failed = True
        loop_health.mark(self.name, up=False)
        failure_log.record_failure(self.name, error)
        self._sleep(next(self._pauses))
