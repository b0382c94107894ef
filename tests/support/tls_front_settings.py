"""Settings for a site behind a TCP proxy for TLS, which cannot add `X-Forwarded-Proto`."""

from tests.support.quick_settings import *  # noqa: F403
from tests.support.quick_settings import SITE_URL

CSRF_TRUSTED_ORIGINS = [SITE_URL]
