"""Validates the sender and the credentials for the mail server, without reading the settings.

A wrong sender or password does not prevent the site from starting. Its mails remain queued until
the configuration is corrected.
"""

import re
from email import policy
from email.errors import MessageDefect, ObsoleteHeaderDefect
from email.headerregistry import Address

from django.core.exceptions import ImproperlyConfigured

from common.email_domains import to_ascii_domain

# Microsoft 365 responds like this if log-in by password is off. It also sends 5.7.139 for a wrong
# password, so that code does not tell.
_NO_PASSWORDS_PATTERN = re.compile(r"\b5\.7\.30\b|authentication is disabled", re.IGNORECASE)


def check_login(name: str, user: str | None, password: str | None) -> None:
    """Refuses credentials that are not ASCII, which Python's SMTP client cannot send."""
    if not f"{user}{password}".isascii():
        raise ImproperlyConfigured(
            f"{name}: the user and password must be ASCII; choose another password at the server"
        )


def advise_on_login(error: OSError, *, otherwise: str) -> str:
    """Returns the remedy for a failed log-in, which may have nothing to do with the password."""
    if _NO_PASSWORDS_PATTERN.search(str(error)):
        return "allow password log-in (SMTP AUTH) at your mail provider, or use another relay"
    return otherwise


def check_sender(name: str, sender: str) -> str:
    """Validates the sender, and returns its e-mail address without the display name."""
    try:
        email = parse_sender(sender).addr_spec
    except ValueError:
        email = ""
    if "@" not in email:
        raise ImproperlyConfigured(
            f"{name}: must be an e-mail address such as tea@example.com or Tea <tea@example.com>; "
            f"quote a name with a comma: {name}='\"Tea, Inc\" <tea@example.com>'"
        )
    return email


def parse_sender(sender: str) -> Address:
    """Returns the sender with its domain in ASCII. Raises `ValueError` if it is invalid.

    It accepts an unquoted period in the name, as in `Tea Inc. <tea@example.com>`, which Django's
    SMTP backend refuses. The result's text has the quotes.
    """
    try:
        _, header = policy.default.header_store_parse("From", sender)
        [address] = header.addresses
        domain = to_ascii_domain(address.domain)
        if f"{address.username}{domain}".isascii() and all(map(_is_harmless, header.defects)):
            return Address(address.display_name, address.username, domain)
    except ValueError, IndexError, AttributeError, TypeError:  # the parser has no error of its own
        pass
    raise ValueError(f'Invalid address "{sender}"')


def _is_harmless(defect: MessageDefect) -> bool:
    """Tolerates old syntax, and a local mailbox such as `webmaster`, which a server completes."""
    is_local = str(defect) == "addr-spec local part with no domain"
    return is_local or isinstance(defect, ObsoleteHeaderDefect)
