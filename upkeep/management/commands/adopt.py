import argparse
from typing import Any

from django.core.management.base import BaseCommand, CommandError

from common.database.transactions import alias
from messaging.pairing import databases, storage
from messaging.pairing.rules import belongs_to_site
from search.indexing import pairing as index
from upkeep.pairing import lacks_accounts


class Command(BaseCommand):
    help = (
        "Declares that the storage, the search index or the other databases belong to this site, "
        "by giving them its id. It deletes nothing, but from then on files without a row and "
        "documents without a tweet can be deleted."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument(
            "parts",
            nargs="+",
            choices=["storage", "index", "databases"],
            help="`databases` gives all databases the id of accounts' database",
        )
        parser.add_argument(
            "--force",
            action="store_true",
            help="adopt it even if it has content that the database does not know",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        backends = options["parts"]
        if not options["force"]:
            _refuse_unknown_content(backends)
        if "databases" in backends:
            databases.adopt()
            self.stdout.write(f"all databases have the id of {_database('accounts')}")
        if "storage" in backends:
            storage.adopt()
            self.stdout.write(f"{storage.describe()} belongs to {_database('media')}")
        if "index" in backends:
            index.adopt()
            self.stdout.write(f"{index.describe()} belongs to the database of tweets")


def _refuse_unknown_content(backends: list[str]) -> None:
    """Raises if a backend has content that the database does not know.

    This protects an operator who follows the advice to run `adopt`, but has the wrong database.
    """
    site = databases.get_site("accounts")
    if "storage" in backends and not belongs_to_site(site, sample := storage.take_sample()):
        problem = f"{_database('media')} has no row for {sample} sampled files"
        raise _refusal(f"{problem} in {storage.describe()}")
    if "index" in backends and not belongs_to_site(site, sample := index.take_sample()):
        problem = f"the database has no tweet for {sample} sampled documents"
        raise _refusal(f"{problem} in {index.describe()}")
    if "databases" in backends and lacks_accounts():
        raise _refusal(f"{_database('accounts')} has no account, but other databases have content")


def _refusal(problem: str) -> CommandError:
    return CommandError(
        f"{problem}, so it may be the wrong database: check the site's .env and "
        "DATABASE_URL, or pass --force if that content may be deleted"
    )


def _database(service: str) -> str:
    return databases.describe(alias(service))
