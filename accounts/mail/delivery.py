"""Sends mail over SMTP, and decides whether the site or the recipient caused a refusal."""

import logging
import re
import smtplib
from email.header import Header
from email.message import EmailMessage as MIMEMessage
from email.policy import default as default_policy
from enum import Enum, auto
from typing import Any

from django.conf import settings
from django.core.mail import EmailMessage
from django.utils.encoding import iri_to_uri

from accounts.mail.dropped import record_refused
from accounts.mail.quotas import QuotaExceeded, is_mailbox_full, is_quota_exceeded
from common.errors import Unavailable
from common.smtp import Unconfirmed

log = logging.getLogger(__name__)

_MAX_LINE_BYTES = 998  # RFC 5322, 2.1.1
# Python's mail library refuses these in a subject, as it does CR and LF.
_RARE_LINE_BREAK_PATTERN = re.compile(r"[\v\f\x1c-\x1e\x85\u2028\u2029]")
# Addresses may have control characters and encoded words (RFC 2047). Python's mail library fails on
# them, or decodes them to another person's address.
_UNDELIVERABLE_PATTERN = re.compile(r"=\?|[\x00-\x1f\x7f]")
# Many servers refuse the sender, the greeting or a missing log-in only at the RCPT TO command. The
# status codes are from RFC 3463. The keywords are for servers that do not send such codes, for
# example Exim.
_STATUS_PATTERN = re.compile(r"\b5\.\d+\.\d+\b")
_SITE_STATUS_PATTERN = re.compile(r"5\.7\.\d+|5\.1\.[78]|5\.5\.2")
_SITE_KEYWORD_PATTERN = re.compile(r"relay|authenticat|sender|\bhelo\b|rcpthosts", re.IGNORECASE)
# Amazon SES, SendGrid and Microsoft 365 refuse the sender only after the DATA command. These
# patterns are narrower, because at that step 5.7.1 and the word "sender" also occur in refusals
# that affect only a single mail.
_SENDER_STATUS_PATTERN = re.compile(r"5\.1\.[78]|5\.2\.252|5\.7\.(2[0-7]|57|60|515)")
_RECIPIENT_STATUS_PATTERN = re.compile(r"5\.1\.([1-6]|10)|5\.2\.[1-3]")
_SENDER_KEYWORD_PATTERN = re.compile(
    r"not verified|unverified|\b(sender|from) (address|domain|identity)|\bsend ?as(denied)?\b"
    r"|not authorized to perform|sending (paused|suspended)|relaying|relay access"
    r"|to relay|authentication (is )?required|not authenticated",
    re.IGNORECASE,
)


class Outcome(Enum):
    DONE = auto()  # sent, or permanently refused
    DEFERRED = auto()  # refused for now, for example by greylisting
    UNCONFIRMED = auto()  # the server may have accepted the mail, but did not confirm it


class _Message(EmailMessage):
    """Keeps URLs and the subject as they are written, where Python's mail library would not."""

    def message(self, *, policy: Any = default_policy) -> MIMEMessage:
        # By default, a line of over 78 bytes makes the text quoted-printable, which garbles the
        # links of a printed mail.
        fits = all(len(line) <= _MAX_LINE_BYTES for line in self.body.encode().splitlines())
        body_policy = policy.clone(max_line_length=_MAX_LINE_BYTES) if fits else policy
        message = super().message(policy=body_policy)

        message.policy = policy.clone(refold_source="none")  # writes raw headers unchanged
        if url := self.extra_headers.get("List-Unsubscribe"):
            # Folding would turn a long URL into encoded words, which mail providers ignore.
            _replace_with_raw(message, "List-Unsubscribe", url)
        if "=?" in self.subject:
            # A mail program would decode this text as an encoded word (RFC 2047).
            encoded = Header(str(self.subject), "utf-8", header_name="Subject").encode()
            _replace_with_raw(message, "Subject", encoded)
        return message


def _replace_with_raw(message: MIMEMessage, name: str, value: str) -> None:
    del message[name]
    message.set_raw(name, value)


def _build_message(subject: str, text: str, email: str, unsubscribe_url: str) -> EmailMessage:
    subject = _RARE_LINE_BREAK_PATTERN.sub(" ", subject)
    if not unsubscribe_url:
        return _Message(subject, text, to=[email])
    headers = {  # RFC 8058
        "List-Unsubscribe": f"<{iri_to_uri(unsubscribe_url)}>",
        "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
    }
    return _Message(subject, text, to=[email], headers=headers)


def deliver(
    subject: str, text: str, *, email: str, username: str, unsubscribe_url: str = ""
) -> Outcome:
    """Sends one mail, and returns the outcome.

    Raises `Unavailable` if the mail server or the site's configuration is at fault.
    """
    if not is_deliverable(email):
        return _drop_undeliverable(username)
    try:
        _build_message(subject, text, email, unsubscribe_url).send()
    except Unconfirmed as error:
        log.warning("the mail to @%s may be lost: %s", username, error)
        return Outcome.UNCONFIRMED
    except smtplib.SMTPRecipientsRefused as error:
        [(code, reason)] = error.recipients.values()
        response = format_smtp_response(code, reason, email)
        _check_quota(response)
        if is_site_at_fault(response):
            raise Unavailable(f"the mail server refuses this site's mail: {response}") from None
    except smtplib.SMTPDataError as error:
        code, response = (
            error.smtp_code,
            format_smtp_response(error.smtp_code, error.smtp_error, email),
        )
        _check_quota(response)
        if _is_sender_at_fault(response):
            raise Unavailable(f"the mail server refuses this site's mail: {response}") from None
    except OSError as error:
        if isinstance(error, smtplib.SMTPResponseException):
            _check_quota(format_smtp_response(error.smtp_code, error.smtp_error, email))
        raise Unavailable(f"the mail server takes no mail: {error}") from error
    except UnicodeEncodeError:  # replaced, because its message quotes the SMTP password
        raise Unavailable("EMAIL_URL: the user and password must be ASCII") from None
    except ValueError as error:
        if settings.DEFAULT_FROM_EMAIL in str(error):
            raise Unavailable(f"EMAIL_FROM: {error}") from None
        return _drop_undeliverable(username)
    else:
        return Outcome.DONE
    log.warning("the mail server refuses the mail to @%s: %s", username, response)
    if code < 500:
        return Outcome.DEFERRED
    record_refused()
    return Outcome.DONE


def _drop_undeliverable(username: str) -> Outcome:
    log.warning("no mail can reach the address of @%s", username)
    record_refused()
    return Outcome.DONE


def _check_quota(response: str) -> None:
    if is_quota_exceeded(response):
        raise QuotaExceeded(f"the site's quota at the mail server is used up: {response}") from None


def is_deliverable(email: str) -> bool:
    """Returns whether SMTP can carry the address. Only its domain has a form in ASCII."""
    return email.rpartition("@")[0].isascii() and not _UNDELIVERABLE_PATTERN.search(email)


def format_smtp_response(code: int, reason: bytes | str, email: str) -> str:
    """Formats the server's response as one line for the log, without the recipient's address."""
    text = reason.decode(errors="replace") if isinstance(reason, bytes) else reason
    text = re.sub(re.escape(email), "recipient", text, flags=re.IGNORECASE)
    return f"{code} {' '.join(text.split())[:300]}"


def is_site_at_fault(response: str) -> bool:
    """Returns whether the site, rather than the address, caused a recipient's permanent refusal."""
    if not response.startswith("5"):
        return False
    if response.startswith("530") or "sender address" in response.lower():
        return True
    if is_quota_exceeded(response):
        return True
    if is_mailbox_full(response):
        return False
    if status := _STATUS_PATTERN.search(response):
        return bool(_SITE_STATUS_PATTERN.fullmatch(status[0]))
    return bool(_SITE_KEYWORD_PATTERN.search(response))


def _is_sender_at_fault(response: str) -> bool:
    """Returns whether the site caused a permanent refusal of the DATA command."""
    if not response.startswith("5"):
        return False
    status = match[0] if (match := _STATUS_PATTERN.search(response)) else ""
    if response.startswith("530") or _SENDER_STATUS_PATTERN.fullmatch(status):
        return True
    if _RECIPIENT_STATUS_PATTERN.fullmatch(status):
        return False
    return bool(_SENDER_KEYWORD_PATTERN.search(response))
