"""`python -m benchmarks.hour FILE` fills the site, and writes its members' sessions to the file."""

import sys
from pathlib import Path

import django

django.setup()

from benchmarks.hour.school import fill  # noqa: E402 apps must be ready

if __name__ == "__main__":
    fill(Path(sys.argv[1]))
