"""Checks the sender and the log-in for the mail server. The module needs no settings.

A site starts with a wrong sender or password, and keeps its mails until they are corrected.
"""

from django.core.exceptions import ImproperlyConfigured
from django.core.mail.message import sanitize_address


def check_login(name: str, user: str, password: str) -> None:
    """Python's SMTP client can send ASCII alone."""
    if not (user + password).isascii():
        raise ImproperlyConfigured(
            f"{name}: the user and password must be ASCII; choose another password at the server"
        )


def check_sender(name: str, sender: str) -> str:
    """Returns the bare e-mail address."""
    try:
        address = sanitize_address(sender, "utf-8").rpartition("<")[2].removesuffix(">")
    except ValueError:
        address = ""
    if "@" not in address:
        raise ImproperlyConfigured(
            f"{name}: must be an e-mail address such as tea@example.com or Tea <tea@example.com>; "
            f"quote a name with a comma: {name}='\"Tea, Inc\" <tea@example.com>'"
        )
    return address
