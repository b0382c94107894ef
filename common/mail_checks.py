"""Validates the sender and the credentials for the mail server, without reading the settings.

A wrong sender or password does not prevent the site from starting. Its mails remain queued until
the configuration is corrected.
"""

from django.core.exceptions import ImproperlyConfigured
from django.core.mail.message import sanitize_address


def check_login(name: str, user: str, password: str) -> None:
    """Refuses credentials that are not ASCII, which Python's SMTP client cannot send."""
    if not (user + password).isascii():
        raise ImproperlyConfigured(
            f"{name}: the user and password must be ASCII; choose another password at the server"
        )


def check_sender(name: str, sender: str) -> str:
    """Validates the sender, and returns its e-mail address without the display name."""
    try:
        email = sanitize_address(sender, "utf-8").rpartition("<")[2].removesuffix(">")
    except ValueError:
        email = ""
    if "@" not in email:
        raise ImproperlyConfigured(
            f"{name}: must be an e-mail address such as tea@example.com or Tea <tea@example.com>; "
            f"quote a name with a comma: {name}='\"Tea, Inc\" <tea@example.com>'"
        )
    return email
