import argparse
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils import timezone

from accounts.models import User
from upkeep.progress_bars import progress
from upkeep.seeding import demo, seed_graph


class Command(BaseCommand):
    help = (
        "Writes demo data, once: alice, bob, carol and others, who follow each other, and a few "
        "hundred tweets. With --graph, writes a user for each node of a friendship graph instead; "
        "run it again to resume an interrupted run. All passwords are 'password'."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument(
            "--graph",
            type=Path,
            metavar="FILE",
            help="two node names a line: the users node-<name> that follow each other",
        )
        parser.add_argument(
            "--tweets",
            type=Path,
            metavar="FILE",
            help="one tweet a line, for random nodes as authors",
        )
        parser.add_argument(
            "--admin", action="store_true", help="make alice a superuser, who may use /admin/"
        )
        parser.add_argument(
            "--if-new",
            action="store_true",
            help="write the demo data only if the database has never had an account",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        if options["graph"] and options["if_new"]:
            raise CommandError("--if-new: can't be used with --graph, which resumes earlier runs")
        if options["graph"]:
            self._write_graph(options["graph"], options["tweets"])
        elif options["tweets"]:
            raise CommandError("--tweets: needs the users of a --graph")
        else:
            result = self._write_demo(with_admin=options["admin"], if_new=options["if_new"])
            if options["verbosity"]:
                self.stdout.write(result)

    def _write_graph(self, edges: Path, tweets: Path | None) -> None:
        graph = seed_graph.read_graph(edges)
        contents = seed_graph.read_tweets(tweets) if tweets else []
        with progress() as bars:
            seed_graph.write(graph, contents, timezone.now(), bars)
        self.stdout.write(
            f"the graph has {len(graph.nodes)} users, {2 * len(graph.edges)} follows and "
            f"{len(contents)} tweets; relay and workers add them to feed and search"
        )

    def _write_demo(self, *, with_admin: bool, if_new: bool) -> str:
        """Writes the demo data if the database allows it. Returns the line to print."""
        if if_new and not demo.is_new_site():
            return "wrote nothing: the database has or had accounts"
        if User.objects.is_taken("alice"):
            return "wrote nothing: there is or was a user alice"
        with progress() as bars:
            demo.write(timezone.now(), bars, with_admin=with_admin)
        return "created alice, bob, carol and others; their password is: password"
