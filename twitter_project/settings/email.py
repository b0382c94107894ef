"""E-mail, for confirmations and forgotten passwords. Without a server, mails are only printed."""

from urllib.parse import unquote

from django.core.exceptions import ImproperlyConfigured

from .addresses import SMTP_PORTS, check_url
from .environment import env

# The sender. If it is empty, the site does not send e-mail, and users cannot reset a forgotten
# password.
DEFAULT_FROM_EMAIL: str = env.str("EMAIL_FROM", "microblog@localhost")
EMAIL_URL: str | None = env.str("EMAIL_URL", "") or None
EMAIL_TIMEOUT = 10  # seconds
# How long to wait for the response to a mail's text: RFC 5321, 4.5.3.2.6
EMAIL_CONFIRMATION_SECONDS = 600
# The time between two mails of *Notify everybody*. A busy relay sends one in each tick at most, so
# a shorter gap would have no effect.
BROADCAST_GAP_SECONDS: int = env.int("BROADCAST_GAP_SECONDS", 2)
if not 2 <= BROADCAST_GAP_SECONDS <= 3600:
    raise ImproperlyConfigured("BROADCAST_GAP_SECONDS: must be from 2 to 3600")
if EMAIL_URL:
    _parts = check_url("EMAIL_URL", EMAIL_URL, SMTP_PORTS)
    EMAIL_BACKEND = "common.smtp.EmailBackend"
    EMAIL_HOST = _parts.hostname
    EMAIL_PORT: int = _parts.port or SMTP_PORTS[_parts.scheme]
    EMAIL_HOST_USER = unquote(_parts.username or "")
    EMAIL_HOST_PASSWORD = unquote(_parts.password or "")
    EMAIL_USE_TLS, EMAIL_USE_SSL = _parts.scheme == "smtp+tls", _parts.scheme == "smtps"
else:
    EMAIL_BACKEND = "django.core.mail.backends.console.EmailBackend"
