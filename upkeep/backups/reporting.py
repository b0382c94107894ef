"""The output of `backup` and `restore`: steps, progress bars, warnings and errors."""

import errno
import sqlite3
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from django.core.management.base import CommandError, OutputWrapper
from django.db import Error as DatabaseError

from common.errors import OUTAGES, Unavailable, one_line
from upkeep.container_advice import advise_on_owner
from upkeep.variable_sources import format_cause

ProgressCallback = Callable[[int], object]


@dataclass(frozen=True)
class Report:
    stdout: OutputWrapper
    stderr: OutputWrapper
    verbosity: int

    @property
    def shows_bars(self) -> bool:
        return bool(self.verbosity) and self.stderr.isatty()

    def info(self, text: str) -> None:
        if self.verbosity:
            self.stdout.write(text)
            self.stdout.flush()

    def warn(self, text: str) -> None:
        self.stderr.write(text)

    @contextmanager
    def step(self, text: str, total: int | None = None) -> Iterator[ProgressCallback]:
        """Prints the step, and shows a progress bar on a terminal.

        The yielded function advances the bar by a number of bytes.
        """
        self.info(f"{text} …")
        if not self.shows_bars:
            yield lambda _: None
            return
        from rich import console, progress

        columns = progress.BarColumn(), progress.DownloadColumn(), progress.TimeElapsedColumn()
        with progress.Progress(*columns, console=console.Console(stderr=True)) as bar:
            yield partial(bar.advance, bar.add_task(text, total=total))


def describe_count(count: int, noun: str) -> str:
    return f"{count:,} {noun}{'' if count == 1 else 's'}"


def describe_size(size: int) -> str:
    return f"{size / 1e6:,.1f} MB"


@contextmanager
def explain_errors(consequence: str) -> Iterator[None]:
    """Turns errors of disks and servers into one sentence, which ends with `consequence`."""
    try:
        try:
            yield
        except Unavailable as error:  # the storage hides the reason from the site's visitors
            if isinstance(error.__cause__, PermissionError):
                raise error.__cause__ from None
            raise
    except OSError as error:
        prefix = f"{error.filename}{format_cause(error)}: " if error.filename else ""
        remedy = ""
        if error.errno in (errno.ENOSPC, errno.EDQUOT):
            remedy = "; free some space or use another disk"
        elif isinstance(error, PermissionError):
            advice = "run this command as the site's user, and give that user access"
            remedy = f"; {advise_on_owner(Path(str(error.filename)), otherwise=advice)}"
        raise CommandError(f"{prefix}{error.strerror or error}{remedy}; {consequence}") from None
    except sqlite3.Error as error:
        raise CommandError(f"SQLite: {error}; {consequence}") from None
    except (DatabaseError, Unavailable, *OUTAGES) as error:
        raise CommandError(
            f"a server failed: {one_line(error)}{format_cause(error)}; {consequence}"
        ) from None
    except Exception as error:
        driver = sys.modules.get("psycopg2")  # not imported on SQLite
        if driver and isinstance(error, driver.Error):
            raise CommandError(
                f"PostgreSQL: {one_line(error)}{format_cause(error)}; {consequence}"
            ) from None
        raise
