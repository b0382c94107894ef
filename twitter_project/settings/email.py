"""E-mail, for confirmations and forgotten passwords. Without a server, mails are only printed."""

from typing import Any
from urllib.parse import unquote

from django.core.exceptions import ImproperlyConfigured

from .addresses import SMTP_PORTS, check_url
from .environment import env

# The sender. If it is empty, the site does not send e-mail, and users cannot reset a forgotten
# password.
DEFAULT_FROM_EMAIL: str = env.str("EMAIL_FROM", "microblog@localhost")
EMAIL_URL: str | None = env.str("EMAIL_URL", "") or None
EMAIL_TIMEOUT_SECONDS = 10
# How long to wait for the response to a mail's text: RFC 5321, 4.5.3.2.6
EMAIL_CONFIRMATION_SECONDS = 600
# The time between two mails of *Notify everybody*. A busy relay sends one in each tick at most, so
# a shorter gap would have no effect.
BROADCAST_GAP_SECONDS: int = env.int("BROADCAST_GAP_SECONDS", 2)
if not 2 <= BROADCAST_GAP_SECONDS <= 3600:
    raise ImproperlyConfigured("BROADCAST_GAP_SECONDS: must be from 2 to 3600")


def smtp_mailer(url: str) -> dict[str, Any]:
    """Returns the entry of MAILERS for the mail server at this URL."""
    parts = check_url("EMAIL_URL", url, SMTP_PORTS)
    return {
        "BACKEND": "common.smtp.EmailBackend",
        "OPTIONS": {
            "host": parts.hostname,
            "port": parts.port or SMTP_PORTS[parts.scheme],
            "username": unquote(parts.username or ""),
            "password": unquote(parts.password or ""),
            "use_tls": parts.scheme == "smtp+tls",
            "use_ssl": parts.scheme == "smtps",
            "timeout": EMAIL_TIMEOUT_SECONDS,
        },
    }


_CONSOLE_MAILER = {"BACKEND": "django.core.mail.backends.console.EmailBackend"}
MAILERS = {"default": smtp_mailer(EMAIL_URL) if EMAIL_URL else _CONSOLE_MAILER}
