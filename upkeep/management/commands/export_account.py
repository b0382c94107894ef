import argparse
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError

from accounts.models import User
from archives.writing.archive import Archive, count_rows
from upkeep.progress_bars import progress


class Command(BaseCommand):
    help = "Writes an account's archive, for a person who has left or is suspended."

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument("username", help="the username of the account")
        parser.add_argument("file", type=Path, help="the ZIP to create; it must not exist")

    def handle(self, *args: Any, username: str, file: Path, **options: Any) -> None:
        user = User.objects.named(username).first()
        if user is None:
            raise CommandError(f"username: there is no user {username!r}")
        try:
            file.touch(mode=0o600, exist_ok=False)  # the archive contains direct messages
        except OSError as error:
            raise CommandError(f"file: cannot create {file}: {error.strerror}") from None
        try:
            with file.open("wb") as stream, progress() as bars:
                task, rows = bars.add_task("rows", total=sum(count_rows(user.id))), 0
                for count in Archive(user.id, stream).write():
                    rows += count
                    bars.update(task, completed=rows)
                bars.update(task, total=rows)  # the count includes rows that the archive leaves out
        except BaseException:
            file.unlink()  # a partial archive would look complete
            raise
        self.stdout.write(f"wrote {rows} rows of @{user.username} ({user.email}) to {file}")
