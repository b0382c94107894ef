from typing import Any

from django.core.management.base import BaseCommand, CommandError

from common.database.version_check import check_databases
from messaging.pairing.rules import Mismatch
from search.backends.sqlite import SqliteIndex
from search.command_checks import require_search
from search.index import Superseded, index
from search.indexing import pairing
from search.indexing.progress import draw_progress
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
        try:
            pairing.require()
            with draw_progress(is_visible=self.stderr.isatty()) as report:
                loaded = rebuild(report)
            pairing.require()  # the index may not have existed before
        except Mismatch as mismatch:
            raise CommandError(str(mismatch)) from None
        except Superseded:
            raise CommandError("another rebuild_search has started and replaces this one") from None
        self.stdout.write(f"{loaded} tweets in the new search index")
