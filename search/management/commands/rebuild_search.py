from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from rich.console import Console
from rich.progress import BarColumn, Progress, TextColumn, TimeElapsedColumn

from common.database.version_check import check_databases
from grpc_services.clients.tweets import Tweet
from messaging.pairing.rules import Mismatch
from search.backends.sqlite import SqliteIndex
from search.command_checks import require_search
from search.index import Superseded, index
from search.indexing import pairing
from search.indexing.rebuild import rebuild


class Command(BaseCommand):
    help = (
        "Builds a new search index beside the one in use, then replaces it. Searches and writes "
        "continue meanwhile. An interrupted rebuild can be started again."
    )

    def handle(self, *args: Any, **options: Any) -> None:
        require_search()
        check_databases()
        if isinstance(embedded_index := index(), SqliteIndex):
            for path in embedded_index.delete_damaged_files():
                self.stdout.write(f"{path} is damaged, so a new file replaces it")
        bar = Progress(
            TextColumn("tweets up to {task.fields[day]}"),
            BarColumn(),
            TextColumn("{task.fields[loaded]:,} loaded"),
            TimeElapsedColumn(),
            console=Console(stderr=True),
            disable=not self.stderr.isatty(),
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

        try:
            pairing.require()
            with bar:
                rebuild(report)
            pairing.require()  # the index may not have existed before
        except Mismatch as mismatch:
            raise CommandError(str(mismatch)) from None
        except Superseded:
            raise CommandError("another rebuild_search has started and replaces this one") from None
        self.stdout.write(f"{loaded} tweets in the new search index")
