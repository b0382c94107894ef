"""Checks that e-mail can be sent.

On a site of several processes, often only the relay has EMAIL_URL. In the other processes, the age
of the queued mails shows whether sending works.
"""

import smtplib
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db import Error
from django.utils import timezone
from django.utils.functional import lazy

from accounts.mail import delivery, dropped, lateness, quotas, texts
from accounts.models import DroppedMails, QueuedMail
from common.addresses import is_loopback
from common.errors import one_line
from common.mail_checks import advise_on_login, check_login, check_sender
from common.smtp import EmailBackend, find_smtp_backend, is_mail_printed
from upkeep import variable_sources
from upkeep.container_advice import advise_on_mail_host
from upkeep.doctor.findings import Finding
from upkeep.program import COMMANDS, mention
from upkeep.symptoms import Symptom

# A few refusals are normal, because people mistype their addresses.
_MIN_REFUSALS_FOR_WARNING = 5
_SERVER_REMEDY = (
    "read the mail server's responses in the log; then correct EMAIL_URL, "
    "or raise BROADCAST_GAP_SECONDS if they name a quota"
)
_QUOTA_REMEDY = "raise the quota at your mail provider, or raise BROADCAST_GAP_SECONDS"


def check_mail() -> Iterator[Finding]:
    if not texts.can_send() or is_mail_printed():
        text = "no e-mail is sent, so nobody can confirm an address"
        if settings.PASSWORD_LOGIN:
            text += " or reset a password without an administrator"
        if settings.REGISTRATION == "approval":
            text += ", and applicants get no answer"
        yield Finding("mail", text, "set EMAIL_FROM and EMAIL_URL", is_warning=True)
        return
    backend = find_smtp_backend()
    try:
        sender = check_sender("EMAIL_FROM", settings.DEFAULT_FROM_EMAIL)
        if backend:
            check_login("EMAIL_URL", backend.username, backend.password)
    except ImproperlyConfigured as error:
        remedy = f"correct the variable, and restart the site{mention(COMMANDS.restart)}"
        yield Finding("mail", variable_sources.add_to_message(str(error)), remedy)
        return
    if backend and settings.EMAIL_URL:
        yield from _check_server(backend, sender)
    with suppress(Error):  # the database's own check reports it
        yield from check_mail_queue()


def _check_server(backend: EmailBackend, sender: str) -> Iterator[Finding]:
    """Runs an SMTP session up to RCPT TO, without sending a mail."""
    host = backend.host
    server = f"[{host}]:{backend.port}" if ":" in host else f"{host}:{backend.port}"
    try:
        backend.open()
        refusal = _offer_mail(backend, sender)
    except smtplib.SMTPAuthenticationError as error:
        response = delivery.format_smtp_response(error.smtp_code, error.smtp_error, sender)
        remedy = advise_on_login(error, otherwise="correct the user and password in EMAIL_URL")
        yield Finding("mail", f"{server} refuses the log-in: {response}", remedy)
        return
    except OSError as error:
        remedy = "correct EMAIL_URL; port 465 needs smtps://, and port 587 smtp+tls://"
        if "certificate" in str(error).lower():
            remedy = "set TLS_CA_FILE to its certificate's authority, or correct EMAIL_URL's host"
        remedy = advise_on_mail_host(host, error, otherwise=remedy)
        yield Finding("mail", f"{server} can't be used: {one_line(error)[:200]}", remedy)
        return
    finally:
        backend.close()

    if quotas.is_quota_exceeded(refusal):
        yield Finding("mail", f"the quota at {server} is used up: {refusal}", _QUOTA_REMEDY)
    elif refusal:
        remedy = "add a user and password to EMAIL_URL, or choose an EMAIL_FROM that it allows"
        yield Finding("mail", f"{server} refuses this site's mail: {refusal}", remedy)
    elif backend.why_unencrypted and not is_loopback(server):
        text = f"{server} gets the mails unencrypted, because {backend.why_unencrypted}"
        remedy = "use smtp+tls:// or smtps:// in EMAIL_URL, with TLS_CA_FILE if it needs one"
        yield Finding("mail", text, remedy, is_warning=True)
    else:
        yield Finding("mail", f"{server} accepts {'the log-in' if backend.password else 'mail'}")


def _offer_mail(backend: EmailBackend, sender: str) -> str:
    """Sends MAIL FROM and RCPT TO. Returns the response if it refuses this site, or else ""."""
    assert backend.connection
    code, reason = backend.connection.mail(sender)
    recipient = _find_waiting_recipient() or sender
    if code >= 500:
        return delivery.format_smtp_response(code, reason, recipient)
    response = delivery.format_smtp_response(*backend.connection.rcpt(recipient), recipient)
    return response if code < 400 and delivery.is_site_at_fault(response) else ""


def _find_waiting_recipient() -> str | None:
    """Returns the recipient of the oldest queued mail, if that address is usable.

    It is a better test than the sender's address, because a server may accept mail for its own
    domain and still refuse to relay to other domains.
    """
    try:
        email = QueuedMail.objects.order_by("created_at").values_list("email", flat=True).first()
    except Error:
        return None
    return email if email and email.isascii() and delivery.is_deliverable(email) else None


def check_mail_queue() -> Iterator[Finding]:
    """Reports late and dropped mails. It makes four bounded queries, and asks no mail server."""
    late_count = lateness.count_late()
    expired_count = _count_dropped(DroppedMails.Cause.EXPIRED)
    refused_count = _count_dropped(DroppedMails.Cause.REFUSED)
    if late_count:
        text = f"e-mails that have waited for over {lateness.LATE_MINUTES} minutes"
        finding = _report_count(text, late_count, _SERVER_REMEDY, Symptom.LATE_MAILS)
        yield replace(finding, extent=lazy(lateness.format_late, str)(late_count))
    else:
        yield Finding("mail", f"sent as {settings.DEFAULT_FROM_EMAIL}, none is late")

    text = f"e-mails that were dropped in the last {dropped.RECORD_RETENTION.days} days"
    if expired_count:
        yield _report_count(f"{text}, because they waited too long", expired_count, _SERVER_REMEDY)
    if refused_count:
        is_many = refused_count >= _MIN_REFUSALS_FOR_WARNING
        remedy = 'search the log for "the mail to" and "no mail can reach"' if is_many else ""
        yield _report_count(f"{text}, because they were refused", refused_count, remedy)


def _count_dropped(cause: DroppedMails.Cause) -> int:
    since = timezone.now() - dropped.RECORD_RETENTION
    records = DroppedMails.objects.filter(cause=cause, dropped_at__gt=since).order_by("dropped_at")
    return sum(records.values_list("count", flat=True)[: lateness.MAX_COUNT])


def _report_count(
    text: str, count: int, remedy: str, symptom: Symptom = Symptom.DROPPED_MAILS
) -> Finding:
    number = lateness.format_count(count)
    return Finding("mail", f"{text}: {number}", remedy, is_warning=bool(remedy), symptom=symptom)
