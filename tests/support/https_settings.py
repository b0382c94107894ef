"""Extends `quick_settings` for a site behind a TLS-terminating proxy."""

from tests.support.quick_settings import *  # noqa: F403

SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")
