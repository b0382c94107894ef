"""The quick settings for a site behind a proxy that ends TLS."""

from tests.support.quick_settings import *  # noqa: F403

SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")
