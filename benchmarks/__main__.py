"""The entry point of `python -m benchmarks`."""

import os
import sys

import django

from deploy.local import site_variables
from twitter_project import gc_tuning

gc_tuning.defer_collection()  # as in manage.py, because some rows run handlers in this process
site_variables.unset()
os.environ["DJANGO_SETTINGS_MODULE"] = "benchmarks.settings"  # noqa: TID251 before Django starts
django.setup()

from benchmarks.command import main  # noqa: E402 apps must be ready

if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
