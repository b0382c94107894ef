"""Settings for the web baselines: bare views without middleware."""

from benchmarks.settings import *  # noqa: F403

MIDDLEWARE = []
ROOT_URLCONF = "benchmarks.baseline_urls"
