"""Shows how far a rebuild of the index has come."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime

from rich.console import Console
from rich.progress import BarColumn, Progress, TextColumn, TimeElapsedColumn

from grpc_services.clients.tweets import Tweet
from search.indexing.rebuild import ProgressCallback


@contextmanager
def draw_progress(*, is_visible: bool) -> Iterator[ProgressCallback]:
    """Draws a bar on standard error, and yields the callback for `rebuild`."""
    bar = Progress(
        TextColumn("tweets up to {task.fields[day]}"),
        BarColumn(),
        TextColumn("{task.fields[loaded]:,} loaded"),
        TimeElapsedColumn(),
        console=Console(stderr=True),
        disable=not is_visible,
    )
    started_at = datetime.now(UTC)
    task = bar.add_task("", total=None, day="…", loaded=0)
    loaded = 0

    def report(page: Sequence[Tweet]) -> None:
        """Measures progress in time: from the first tweet to the start of the rebuild."""
        nonlocal loaded
        if not loaded:
            bar.update(task, total=(started_at - page[0].created_at).total_seconds())
        loaded += len(page)
        last = page[-1].created_at
        remaining_seconds = (started_at - last).total_seconds()
        done_seconds = (bar.tasks[0].total or 0) - remaining_seconds
        bar.update(task, completed=done_seconds, day=f"{last:%Y-%m-%d}", loaded=loaded)

    with bar:
        yield report
