"""E-mail. Only the relay knows the mail server, so the queue shows whether that works."""

from collections.abc import Iterator
from datetime import timedelta

from django.conf import settings
from django.db import Error
from django.utils import timezone

from accounts import mails
from accounts.models import QueuedMail
from upkeep.doctor.findings import Finding

_LATE_MINUTES = 15


def check_mail() -> Iterator[Finding]:
    if not mails.can_send() or ".console." in settings.EMAIL_BACKEND:
        text = "no e-mail is sent, so nobody can confirm an address or reset a password"
        if settings.REGISTRATION == "approval":
            text += ", and applicants get no answer"
        yield Finding("mail", text, "set EMAIL_FROM and EMAIL_URL", is_warning=True)
        return
    since = timezone.now() - timedelta(minutes=_LATE_MINUTES)
    try:
        late = QueuedMail.objects.filter(created_at__lt=since).count()
    except Error:  # the database's own check reports it
        return
    if late:
        text = f"e-mails that have waited for over {_LATE_MINUTES} minutes: {late}"
        yield Finding("mail", text, "check the relay's log and its EMAIL_URL", is_warning=True)
    else:
        yield Finding("mail", f"sent as {settings.DEFAULT_FROM_EMAIL}, none is late")
