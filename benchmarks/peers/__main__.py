"""The entry point of `python -m benchmarks.peers`."""

import os
import sys

import django

os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"
django.setup()

from benchmarks.peers.command import main  # noqa: E402 apps must be ready

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
