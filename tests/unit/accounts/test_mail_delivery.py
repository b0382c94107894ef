"""Mails on their way through a real SMTP connection, and doctor's check of that way."""

import socket
import threading
from collections.abc import Iterator
from datetime import timedelta
from io import StringIO
from pathlib import Path

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError, call_command
from django.utils import timezone
from pytest_django import Settings

from accounts import services
from accounts.mail.delivery import Outcome
from accounts.models import QueuedMail, ResetRequest, User
from accounts.services.mailing import send_due
from common.errors import Unavailable
from tests.support.servers.certificates import Authority
from tests.support.servers.mail_server import MailServer
from twitter_project.settings.email import smtp_mailer
from upkeep.doctor.findings import Finding
from upkeep.doctor.mail import check_mail

pytestmark = pytest.mark.django_db

RELAY_DENIED = "554 5.7.1 <dora@example.org>: Relay access denied"
UNKNOWN_HOST = "127.1"  # it reaches the tests' server, but the site does not take it for loopback


@pytest.fixture
def server(settings: Settings) -> Iterator[MailServer]:
    with MailServer().running() as running:
        settings.EMAIL_URL = f"smtp://127.0.0.1:{running.port}"
        settings.MAILERS = {"default": smtp_mailer(settings.EMAIL_URL)}
        settings.SITE_URL = "https://tea.example.com"
        settings.DEFAULT_FROM_EMAIL = "Tea <tea@example.com>"
        yield running


@pytest.fixture
def authority(server: MailServer, settings: Settings, tmp_path: Path) -> Authority:
    """The server offers STARTTLS and the site logs in, but does not trust this authority yet."""
    authority = Authority(tmp_path, is_minimal=True)
    server.certificate = authority.issue("mail")
    set_options(settings, username="tea", password="leaves")
    return authority


def set_options(settings: Settings, **options: object) -> None:
    """Changes the mailer that the fixture `server` has configured."""
    settings.MAILERS["default"]["OPTIONS"].update(options)


def queue(age: timedelta = timedelta(0)) -> None:
    QueuedMail.objects.create(
        kind="changed", email="dora@example.org", username="dora", created_at=timezone.now() - age
    )


def send_now() -> None:
    QueuedMail.objects.update(try_at=timezone.now())
    services.send_mails()


def find_advice() -> Finding:
    [finding] = [finding for finding in check_mail() if finding.remedy]
    return finding


def test_a_mail_names_the_site_and_asks_for_no_automatic_reply(server: MailServer) -> None:
    queue()

    services.send_mails()

    [mail] = server.mails
    assert server.greetings == ["tea.example.com"]
    assert mail["Message-ID"].endswith("@tea.example.com>")
    assert mail["Auto-Submitted"] == "auto-generated"


def test_a_slow_confirmation_makes_no_copy(server: MailServer, settings: Settings) -> None:
    set_options(settings, timeout=0.5)
    server.on_mail = lambda _: threading.Event().wait(0.6)  # the server's slowness
    queue()

    services.send_mails()

    assert len(server.mails) == 1
    assert not QueuedMail.objects.exists()


def test_no_other_relay_takes_a_mail_while_its_confirmation_may_come() -> None:
    leases = []

    def note_lease(_: QueuedMail) -> Outcome:
        leases.append(QueuedMail.objects.get().try_at - timezone.now())
        return Outcome.DONE

    queue()

    send_due(QueuedMail, note_lease)

    assert leases[0] > timedelta(minutes=10)


def test_an_unconfirmed_mail_is_sent_twice_at_most(server: MailServer) -> None:
    server.responses["."] = ""
    queue()

    for _ in range(4):
        send_now()

    assert len(server.mails) == 2
    assert not QueuedMail.objects.exists()


def test_an_unconfirmed_link_is_sent_twice_at_most(server: MailServer, alice: User) -> None:
    server.responses["."] = ""
    services.forgot_password(email=alice.email)

    for _ in range(4):
        ResetRequest.objects.update(try_at=timezone.now())
        services.mail_links()

    assert len(server.mails) == 2


def test_a_failure_after_the_confirmation_makes_no_copy(server: MailServer) -> None:
    server.responses["QUIT"] = "x" * 10_000  # too long for a response
    queue()

    services.send_mails()

    assert not QueuedMail.objects.exists()


@pytest.mark.parametrize(
    ("command", "response"),
    [
        ("RCPT", RELAY_DENIED),
        ("RCPT", "550 relay not permitted"),
        ("RCPT", "530 log in first"),
        ("RCPT", "550 5.1.0 <tea@example.com>: Sender address rejected: User unknown"),
        ("MAIL", "553 5.7.1 not your address"),
    ],
)
def test_a_refusal_of_the_site_keeps_the_mail(
    server: MailServer, command: str, response: str
) -> None:
    server.responses[command] = response
    queue()

    with pytest.raises(Unavailable, match=response.split()[-1]) as raised:
        services.send_mails()
    advice = find_advice()
    server.responses.clear()
    send_now()

    assert "dora@" not in f"{raised.value} {advice}"
    assert advice.is_problem
    assert response[:3] in advice.text
    assert len(server.mails) == 1


@pytest.mark.parametrize(
    "response",
    [
        "554 Message rejected: Email address is not verified. These failed: tea@example.com",
        "550 The from address does not match a verified Sender Identity.",
        "550 5.7.60 SMTP; Client does not have permissions to send as this sender",
        "554 5.2.252 SendAsDenied; tea@example.com not allowed to send as cake@example.com",
        "550 5.7.26 Unauthenticated email from example.com is not accepted",
        "550 5.4.5 Daily user sending limit exceeded",
        "553 Relaying disallowed",
        "530 log in first",
    ],
)
def test_a_refusal_of_the_site_after_the_text_keeps_the_mail(
    server: MailServer, response: str
) -> None:
    server.responses["."] = response
    queue()

    with pytest.raises(Unavailable, match=response):
        services.send_mails()
    server.responses.clear()
    send_now()

    assert len(server.mails) == 2  # the refused text and the accepted one
    assert not QueuedMail.objects.exists()


@pytest.mark.parametrize(
    ("command", "response", "is_kept"),
    [
        ("RCPT", "550 5.1.1 User unknown in relay recipient table", False),
        ("RCPT", "450 4.7.1 greylisted", True),
        (".", "554 Message rejected", False),
        (".", "554 5.7.1 Spam message rejected", False),
        (".", "550 5.7.1 The recipient has blocked this sender", False),
        (".", "550 5.1.1 User unknown in relay recipient table", False),
        (".", "552 5.2.2 Mailbox full", False),
        (".", "451 4.7.1 Sender address is not verified yet", True),
        (".", "451 4.3.0 try later", True),
    ],
)
def test_a_refusal_of_one_mail_is_no_outage(
    server: MailServer, caplog: pytest.LogCaptureFixture, command: str, response: str, is_kept: bool
) -> None:
    server.responses[command] = response
    queue()

    services.send_mails()

    assert QueuedMail.objects.exists() == is_kept
    assert response in caplog.text
    assert not any(finding.remedy for finding in check_mail())


@pytest.mark.parametrize(("age", "pause"), [(0, 1), (40, 10), (2000, 30)])
def test_the_pause_grows_with_the_minutes_that_a_mail_has_waited(
    server: MailServer, age: int, pause: int
) -> None:
    server.responses["RCPT"] = "450 later"
    queue(timedelta(minutes=age))

    services.send_mails()

    assert round((QueuedMail.objects.get().try_at - timezone.now()) / timedelta(minutes=1)) == pause


def test_the_password_is_encrypted_where_the_server_offers_it(
    server: MailServer, authority: Authority, settings: Settings
) -> None:
    settings.TLS_CA_FILE = authority.file
    queue()

    services.send_mails()

    assert server.logins == [("leaves", True)]
    assert len(server.mails) == 1
    assert not any(finding.remedy for finding in check_mail())


def test_smtps_trusts_the_configured_authority(
    server: MailServer, authority: Authority, settings: Settings
) -> None:
    server.begins_with_tls = True
    set_options(settings, use_ssl=True)
    settings.TLS_CA_FILE = authority.file
    queue()

    services.send_mails()

    assert len(server.mails) == 1


@pytest.mark.parametrize("reason", ["STARTTLS failed", "offers no STARTTLS"])
def test_without_usable_tls_a_mail_that_needs_no_password_goes_out_and_doctor_warns(
    server: MailServer, authority: Authority, settings: Settings, reason: str
) -> None:
    set_options(settings, host=UNKNOWN_HOST, username="", password="")
    if reason == "offers no STARTTLS":
        server.certificate = None
    queue()

    services.send_mails()

    assert len(server.mails) == 1
    assert find_advice().is_warning
    assert reason in find_advice().text


@pytest.mark.parametrize("offers_tls", [True, False])
def test_only_loopback_gets_a_password_without_verified_tls(
    server: MailServer, authority: Authority, settings: Settings, offers_tls: bool
) -> None:
    server.certificate = server.certificate if offers_tls else None
    set_options(settings, host=UNKNOWN_HOST)
    queue()

    with pytest.raises(Unavailable):
        services.send_mails()
    assert find_advice().is_problem
    assert server.logins == []

    set_options(settings, host="127.0.0.1")
    send_now()
    assert server.logins == [("leaves", False)]


def test_required_tls_never_falls_back(
    server: MailServer, authority: Authority, settings: Settings
) -> None:
    set_options(settings, use_tls=True)
    queue()

    with pytest.raises(Unavailable, match="certificate"):
        services.send_mails()

    assert server.logins == []
    assert "TLS_CA_FILE" in find_advice().remedy


def test_doctor_finds_a_wrong_password(server: MailServer, authority: Authority) -> None:
    server.responses["AUTH"] = "535 5.7.8 wrong password"

    assert find_advice().is_problem
    assert "refuses the log-in: 535 5.7.8 wrong password" in find_advice().text
    assert server.mails == []


@pytest.mark.parametrize(
    "response",
    [
        "550 5.7.30 Basic authentication is not supported for Client Submission.",
        "535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled",
    ],
)
def test_doctor_knows_that_microsoft_may_accept_no_password(
    server: MailServer, authority: Authority, response: str
) -> None:
    server.responses["AUTH"] = response

    assert "allow password log-in" in find_advice().remedy


def test_doctor_finds_a_closed_port(server: MailServer, settings: Settings) -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        set_options(settings, port=closed.getsockname()[1])

        assert find_advice().is_problem


def test_doctor_finds_starttls_against_a_tls_port(
    server: MailServer, authority: Authority, settings: Settings
) -> None:
    server.begins_with_tls = True
    set_options(settings, use_tls=True, timeout=0.1)

    assert "smtps://" in find_advice().remedy


def test_doctor_counts_late_links(server: MailServer) -> None:
    ResetRequest.objects.create(email="a@b.org", asked_at=timezone.now() - timedelta(minutes=20))

    assert find_advice().text.endswith("15 minutes: 1")


@pytest.mark.parametrize(
    ("password", "sender", "variable"),
    [
        ("blätter", "a@example.com", "EMAIL_URL"),
        ("leaves", "Tea, Inc <a@example.com>", "EMAIL_FROM"),
        ("leaves", "Tea <a@example.com>\nBcc: b@example.com", "EMAIL_FROM"),
        ("leaves", "jürgen@example.com", "EMAIL_FROM"),
        ("leaves", "tea@", "EMAIL_FROM"),
    ],
)
def test_an_unusable_variable_is_named_and_loses_no_mail(
    authority: Authority, settings: Settings, password: str, sender: str, variable: str
) -> None:
    set_options(settings, password=password)
    settings.DEFAULT_FROM_EMAIL = sender
    queue()

    with pytest.raises(Unavailable, match=f"^{variable}: "):
        services.send_mails()
    with pytest.raises(ImproperlyConfigured, match=f"^{variable}: "):
        call_command("sendtestemail", "dora@example.org")

    assert QueuedMail.objects.exists()
    assert find_advice().is_problem
    assert find_advice().text.startswith(variable)


def test_sendtestemail_says_how_it_ended(server: MailServer) -> None:
    output = StringIO()

    call_command("sendtestemail", "dora@example.org", stdout=output)
    server.responses["RCPT"] = RELAY_DENIED

    assert [mail["To"] for mail in server.mails] == ["dora@example.org"]
    assert output.getvalue() == "127.0.0.1 accepted the mail.\n"
    with pytest.raises(CommandError, match="Relay access denied"):
        call_command("sendtestemail", "dora@example.org")
