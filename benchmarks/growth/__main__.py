"""`python -m benchmarks.growth SMALLEST SCALE FILE` writes the costs on one site to the file."""

import sys
from pathlib import Path

import django

django.setup()

from benchmarks.growth.visiting import main  # noqa: E402 apps must be ready

if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]), Path(sys.argv[3]))
