from django.core.management.base import CommandParser

from search.management.commands import rebuild_search


class Command(rebuild_search.Command):
    """Overrides django-elasticsearch-dsl's command, which deletes the index before refilling it."""

    help = f"The same as rebuild_search. {rebuild_search.Command.help}"

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--rebuild", action="store_true", required=True, help="the only action")
        parser.add_argument("-f", action="store_true", help="has no effect: no question is asked")
