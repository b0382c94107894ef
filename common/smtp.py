"""The connection to the mail server, as a backend of Django's mail."""

import smtplib
import ssl
from collections.abc import Sequence
from contextlib import suppress
from email.utils import make_msgid
from functools import cached_property
from ipaddress import ip_address
from urllib.parse import urlsplit

from django.conf import settings
from django.core.mail import EmailMessage, mailers
from django.core.mail.backends import console, smtp

from common import tls
from common.addresses import is_loopback
from common.email_domains import to_ascii_domain, with_ascii_domain
from common.mail_checks import parse_sender


class Unconfirmed(smtplib.SMTPException):
    """The server got the whole mail and did not respond, so it may have delivered it."""


class _PatientSMTP(smtplib.SMTP):
    """Waits longer for the response to a mail's text, because a retry could duplicate the mail."""

    _awaits_confirmation = False

    def getreply(self) -> tuple[int, bytes]:
        if not self._awaits_confirmation:
            code, text = super().getreply()
            self._awaits_confirmation = code == 354  # "send the text"
            return code, text
        self._awaits_confirmation = False
        assert self.sock
        self.sock.settimeout(settings.EMAIL_CONFIRMATION_SECONDS)
        try:
            reply = super().getreply()
        except smtplib.SMTPServerDisconnected as error:
            raise Unconfirmed(f"the mail server did not confirm the mail: {error}") from error
        self.sock.settimeout(self.timeout)
        return reply


class _PatientSMTPS(_PatientSMTP, smtplib.SMTP_SSL):
    pass


class EmailBackend(smtp.EmailBackend):
    """An SMTP backend that uses STARTTLS whenever the server offers it, and trusts TLS_CA_FILE."""

    # The reason why the open connection has no TLS; empty if it is encrypted.
    why_unencrypted = ""

    @cached_property
    def ssl_context(self) -> ssl.SSLContext:
        return tls.make_context(settings.TLS_CA_FILE)

    def open(self) -> bool:
        if self.connection:
            return False
        try:
            self._connect()
            self._encrypt()
            if self.username and self.password and self.connection:
                self.connection.login(self.username, self.password)
        except BaseException:
            self._disconnect()
            raise
        return True

    def close(self) -> None:
        """Closes the connection. It never raises, so that a sent mail is not treated as failed."""
        if self.connection:
            with suppress(OSError):
                self.connection.quit()
        self._disconnect()

    def send_messages(self, email_messages: Sequence[EmailMessage]) -> int:
        for message in email_messages:
            message.from_email = str(parse_sender(message.from_email))
            message.to = list(map(with_ascii_domain, message.to))
            message.extra_headers.setdefault("Message-ID", make_msgid(domain=_smtp_hostname()))
            # RFC 3834: no out-of-office replies
            message.extra_headers.setdefault("Auto-Submitted", "auto-generated")
        return super().send_messages(email_messages)

    def _connect(self) -> None:
        arguments, timeout = (self.host, self.port, _smtp_hostname()), self.timeout or 10
        if self.use_ssl:
            self.connection = _PatientSMTPS(*arguments, timeout=timeout, context=self.ssl_context)
        else:
            self.connection = _PatientSMTP(*arguments, timeout=timeout)
        self.connection.ehlo_or_helo_if_needed()

    def _encrypt(self) -> None:
        """Upgrades the connection with STARTTLS, if the server offers it or the settings ask.

        With `smtp://`, a failed STARTTLS falls back to plain text, as is usual between mail
        servers. It does not if a password would then leave this machine unencrypted.
        """
        assert self.connection
        self.why_unencrypted = ""
        if self.use_ssl:
            return
        is_required = self.use_tls or (self.password and not is_loopback(f"[{self.host}]"))
        if not (is_required or self.connection.has_extn("starttls")):
            self.why_unencrypted = "the server offers no STARTTLS"
            return
        try:
            self.connection.starttls(context=self.ssl_context)
            self.connection.ehlo_or_helo_if_needed()
        except OSError as error:
            if is_required:
                raise
            self.why_unencrypted = f"STARTTLS failed ({getattr(error, 'verify_message', error)})"
            self._disconnect()
            self._connect()

    def _disconnect(self) -> None:
        if self.connection:
            self.connection.close()
        self.connection = None


def is_mail_printed() -> bool:
    """Returns whether mails go to the console, which is the default in development."""
    return isinstance(mailers.default, console.EmailBackend)


def find_smtp_backend() -> EmailBackend | None:
    """Returns a new, unconnected backend, or None if the site sends no mail over SMTP."""
    backend = mailers.default
    return backend if isinstance(backend, EmailBackend) else None


def _smtp_hostname() -> str:
    """Returns the site's host in SMTP's syntax. Servers distrust names such as `localhost`."""
    host = urlsplit(settings.SITE_URL).hostname or "localhost"
    try:
        return f"[{'IPv6:' if ip_address(host).version == 6 else ''}{host}]"
    except ValueError:
        return to_ascii_domain(host)
