"""Runs `manage.py` with a clock that starts at another time.

    python -m tests.formats.clock UNIX_TIME COMMAND ...

Stored data ages: polls end, and notifications are pruned. With this clock a test has the same
result whenever it runs. PostgreSQL's clock is not changed.
"""

import os
import runpy
import sys
import tempfile
import time
from datetime import datetime, tzinfo
from importlib import import_module

# `datetime.now` is built in and cannot be replaced, so these modules get a `datetime` subclass.
_PATCHED_MODULES = ("django.utils.timezone", "jwt.api_jwt", "rest_framework_simplejwt.utils")


class _Datetime(datetime):
    @classmethod
    def now(cls, tz: tzinfo | None = None) -> datetime:
        return datetime.fromtimestamp(time.time(), tz)


def _set_clock(start: float) -> None:
    real_ns = time.time_ns
    offset_ns = int(start * 1e9) - real_ns()
    time.time_ns = lambda: real_ns() + offset_ns
    time.time = lambda: time.time_ns() / 1e9
    for name in _PATCHED_MODULES:
        import_module(name).datetime = _Datetime


if __name__ == "__main__":
    _set_clock(float(sys.argv.pop(1)))
    # With a later clock, the temporary files of other processes would look abandoned, and the relay
    # would delete them.
    with tempfile.TemporaryDirectory(prefix="microblog-clock-") as folder:
        tempfile.tempdir = os.environ["TMPDIR"] = folder  # noqa: TID251 child processes inherit it
        runpy.run_path("manage.py", run_name="__main__")
