"""A mail waits while the site's quota at its provider is used up."""

import pytest

from accounts import services
from accounts.models import QueuedMail
from common.errors import Unavailable
from tests.support.servers.mail_server import MailServer
from tests.unit.accounts.test_mail_delivery import (
    find_advice,
    queue,
    send_now,
    server,  # noqa: F401 fixture
)

pytestmark = pytest.mark.django_db


@pytest.fixture
def smtp(server: MailServer) -> MailServer:  # noqa: F811
    return server


@pytest.mark.parametrize("command", ["MAIL", "RCPT", "."])
@pytest.mark.parametrize(
    "response",
    [
        "550 5.4.5 Daily user sending quota exceeded",
        "550 Domain example.com has exceeded the max emails per hour",
        "554 5.7.1 Rate limit exceeded, too many messages",
        "550 Maximum credits exceeded",
        "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException",
        "550 5.2.2 Submission quota exceeded",
        "550 5.1.90 You have reached your daily limit for message recipients",
        "554 5.7.1 <dora@example.org>: Recipient address rejected: Policy: Quota exceeded",
        "550 Mailbox unavailable. Sending limit reached",
        "554 Too many e-mails, slow down",
    ],
)
def test_a_mail_waits_until_the_quota_returns(
    smtp: MailServer, command: str, response: str
) -> None:
    smtp.responses[command] = response
    queue()

    with pytest.raises(Unavailable):
        services.send_mails()
    smtp.responses.clear()
    smtp.mails.clear()
    send_now()

    assert len(smtp.mails) == 1


@pytest.mark.parametrize("command", ["RCPT", "."])
@pytest.mark.parametrize(
    "response",
    [
        "552 5.2.2 The email account that you tried to reach is over quota",
        "550 Mailbox quota exceeded",
        "552 Quota exceeded",
        "550 User is over quota",
        "554 5.7.1 <dora@example.org>: Recipient address rejected: Mailbox is full",
        "552 5.3.4 Message size exceeds fixed limit",
        "550 5.2.1 The user is receiving mail at a rate that prevents delivery",
        "550 5.2.121 Recipient's per hour message receive limit from specific sender exceeded",
        "550 No such user at rate-limit.example",
    ],
)
def test_a_limit_of_the_recipient_or_of_one_mail_drops_the_mail(
    smtp: MailServer, command: str, response: str
) -> None:
    smtp.responses[command] = response
    queue()

    services.send_mails()

    assert not QueuedMail.objects.exists()


@pytest.mark.parametrize("command", ["MAIL", "RCPT"])
def test_doctor_names_a_quota_that_is_used_up(smtp: MailServer, command: str) -> None:
    smtp.responses[command] = "550 5.4.5 Daily user sending quota exceeded"

    assert "BROADCAST_GAP_SECONDS" in find_advice().remedy
