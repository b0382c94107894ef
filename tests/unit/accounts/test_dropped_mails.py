"""Doctor reports the mails that were dropped in the last days."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone

from accounts import services
from accounts.models import DroppedMails, QueuedMail, ResetRequest, User
from tests.support.servers.mail_server import MailServer
from tests.unit.accounts.test_mail_delivery import (
    find_advice,
    queue,
    server,  # noqa: F401 fixture
)
from upkeep.doctor.mail import check_mail, check_mail_queue

pytestmark = pytest.mark.django_db

EXPIRED = "e-mails that were dropped in the last 3 days, because they waited too long: 1"
REFUSED = "e-mails that were dropped in the last 3 days, because they were refused"


@pytest.fixture
def smtp(server: MailServer) -> MailServer:  # noqa: F811
    return server


def test_one_refused_mail_is_shown_without_a_warning(smtp: MailServer) -> None:
    smtp.responses["RCPT"] = "550 5.1.1 User unknown"
    queue()

    services.send_mails()

    *_, finding = check_mail()
    assert (finding.text, finding.remedy) == (f"{REFUSED}: 1", "")


def test_five_refused_mails_are_a_warning(smtp: MailServer) -> None:
    smtp.responses["."] = "554 Message rejected"
    for _ in range(5):
        queue()

    services.send_mails()

    assert (find_advice().text, find_advice().is_warning) == (f"{REFUSED}: 5", True)


def test_an_unusable_address_counts_as_refused(smtp: MailServer) -> None:
    QueuedMail.objects.create(kind="registered", email="=?utf-8?q?bob?=@example.com")

    services.send_mails()

    assert f"{REFUSED}: 1" in [finding.text for finding in check_mail()]


def test_an_expired_mail_is_a_warning(smtp: MailServer) -> None:
    queue(timedelta(days=4))

    services.prune_mails()

    assert find_advice().text == EXPIRED


def test_an_expired_link_is_a_warning(smtp: MailServer, alice: User) -> None:
    ResetRequest.objects.create(email=alice.email, asked_at=timezone.now() - timedelta(hours=2))

    services.mail_links()

    assert find_advice().text == EXPIRED


def test_an_expired_mail_about_notifications_is_a_warning(smtp: MailServer, alice: User) -> None:
    created_at = timezone.now() - timedelta(hours=2)
    QueuedMail.objects.create(kind="unread_both", user_id=alice.id, created_at=created_at)

    services.send_mails()

    assert find_advice().text == EXPIRED


def test_a_mail_that_is_sent_or_not_needed_is_not_dropped(smtp: MailServer) -> None:
    queue()
    services.forgot_password(email="nobody@example.com")

    services.send_mails()
    services.mail_links()
    services.prune_mails()

    assert not DroppedMails.objects.exists()


def test_the_record_ends_after_three_days(smtp: MailServer) -> None:
    queue(timedelta(days=4))
    services.prune_mails()
    assert services.prune_dropped_mails() == 0

    DroppedMails.objects.update(dropped_at=timezone.now() - timedelta(days=3, minutes=1))

    assert not any(finding.remedy for finding in check_mail())
    assert services.prune_dropped_mails() == 1


def test_the_check_of_the_queue_is_bounded_and_needs_no_mail_server(
    smtp: MailServer, django_assert_num_queries: Callable[..., Any]
) -> None:
    created_at = timezone.now() - timedelta(hours=1)
    QueuedMail.objects.bulk_create(QueuedMail(created_at=created_at) for _ in range(1100))
    DroppedMails.objects.bulk_create(DroppedMails(cause="refused") for _ in range(1100))

    with django_assert_num_queries(4):
        late, refused = check_mail_queue()

    assert late.text.endswith(": 1000 or more")
    assert refused.text.endswith(": 1000 or more")
    assert smtp.greetings == []
