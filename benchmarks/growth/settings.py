"""Settings for a single server: PostgreSQL and Redis, with the embedded broker and search."""

import os

os.environ.update(RABBITMQ_URL="", ELASTICSEARCH_URL="", MONITOR_LISTEN="", LOG_LEVEL="ERROR")  # noqa: TID251 settings read the environment

from twitter_project.settings.test import *  # noqa: F403

ALLOWED_HOSTS = ["testserver", "our.example"]
ADMIN_TWO_FACTOR = False
LINK_PREVIEWS = True  # the handlers queue fetches, which never run
MAILERS = {"default": {"BACKEND": "django.core.mail.backends.dummy.EmailBackend"}}
