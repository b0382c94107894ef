"""Tests on embedded backends: one process and no servers."""

import atexit
import os
import shutil
import tempfile

os.environ["DATA_DIR"] = tempfile.mkdtemp(prefix="twitter-test-")
atexit.register(shutil.rmtree, os.environ["DATA_DIR"], ignore_errors=True)
for _name in [_name for _name in os.environ if _name.endswith("_DATABASE_URL")]:
    del os.environ[_name]
os.environ["DATABASE_URL"] = f"sqlite:///{os.environ['DATA_DIR']}/test.sqlite3"
for _name in ("REDIS_URL", "RABBITMQ_URL", "ELASTICSEARCH_URL"):
    os.environ[_name] = ""

from .test import *  # noqa: E402

BACKGROUND_THREADS = []  # tests run the relay and the workers step by step
