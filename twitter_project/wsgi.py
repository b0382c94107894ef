"""The HTTP application, and the background threads of embedded backends."""

import gc
import os

import django
from django.conf import settings
from django.core.cache import close_caches
from django.core.handlers.base import reset_urlconf
from django.core.signals import request_finished, request_started
from django.db import close_old_connections, reset_queries
from django.urls import get_resolver
from django.utils.module_loading import import_string

from twitter_project import env_file, gc_tuning

env_file.load()
os.environ.setdefault("DJANGO_SETTINGS_MODULE", "twitter_project.settings.dev")
django.setup(set_prefix=False)

from common.database import version_check  # noqa: E402 apps must be ready
from common.postgresql import deadlines  # noqa: E402
from twitter_project import startup  # noqa: E402
from twitter_project.server.wsgi_handler import Handler  # noqa: E402

application = Handler()

version_check.require_migrations()
deadlines.set_for_process(settings.DATABASE_DEADLINE_SECONDS)

# Disconnect the signal handlers that Django runs around each request, but that are not needed.
# Database connections are checked at the end of a request, so not at the start of the next one.
# Redis connections stay open, only DEBUG records queries, and every request sets the URLconf anew.
request_started.disconnect(close_old_connections)
request_started.disconnect(reset_queries)
request_finished.disconnect(close_caches)
request_finished.disconnect(reset_urlconf)

_ = get_resolver().url_patterns  # imports the views, so that the first request need not
if "search" in settings.SERVICES:
    import_string(settings.SEARCH_INDEX["BACKEND"])  # speeds up the first search
gc_tuning.freeze()  # the objects loaded here live as long as the process
gc.set_threshold(*gc_tuning.SERVER_THRESHOLDS)

startup.start()
