"""`python -m benchmarks.storage FILE` writes the sizes of the tables to the file."""

import sys
from pathlib import Path

import django

django.setup()

from benchmarks.storage.year import main  # noqa: E402 apps must be ready

if __name__ == "__main__":
    main(Path(sys.argv[1]))
