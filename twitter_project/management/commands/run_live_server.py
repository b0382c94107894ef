import argparse

from twitter_project.management.commands import serve


class Command(serve.Command):
    help = (
        "Serves live updates (GET /live and GET /live/events) until SIGTERM or Ctrl-C. Clients "
        "connect to another server while it stops, and miss nothing."
    )
    keeps_connections = True

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        super().add_arguments(parser)
        parser.set_defaults(migrate=False, seed=False, workers=1)
