"""The headers and the text of a mail, as a mail server receives them."""

import re

import pytest
from pytest_django import Settings

from accounts.mail.delivery import deliver
from tests.support.servers.mail_server import MailServer
from tests.unit.accounts.test_mail_delivery import server  # noqa: F401 fixture

pytestmark = pytest.mark.django_db

LONG_URL = f"https://tea.example.com/unsubscribe?link={'a' * 200}"


@pytest.fixture
def smtp(server: MailServer) -> MailServer:  # noqa: F811 fixture
    return server


def send(subject: str = "Hello", text: str = "Hello\n", email: str = "dora@example.org") -> None:
    deliver(subject, text, email=email, username="dora", unsubscribe_url=LONG_URL)


@pytest.mark.parametrize(
    "subject",
    [
        "Grüße aus Köln",
        "Deine Bewerbung für den Ruderclub Köln, 日本語のクラブ und l'équipe d'été " * 2 + "e.V.",
        "=?utf-8?q?Bank?= and the longest name of any club in Köln, and then some more words",
        "=?utf-8?q?=0D=0ABcc:_emil@example.org?=",
        "=?utf-8?q??=",
    ],
)
def test_a_subject_arrives_as_written(smtp: MailServer, subject: str) -> None:
    send(subject)

    headers = smtp.raw_mails[0].partition(b"\r\n\r\n")[0].decode("ascii")
    assert smtp.mails[0]["Subject"] == subject
    assert "Bcc" not in smtp.mails[0]
    assert max(map(len, re.findall(r"=\?utf-8\?[bq]\?\S*\?=", headers))) <= 75  # RFC 2047


def test_a_unicode_line_separator_in_a_subject_becomes_a_space(smtp: MailServer) -> None:
    send("Tea\u2028Club\x85news")

    assert smtp.mails[0]["Subject"] == "Tea Club news"


@pytest.mark.parametrize("subject", ["Hello\r\nBcc: emil@example.org", "=?\nBcc: emil@example.org"])
def test_a_subject_with_a_line_break_is_not_sent(smtp: MailServer, subject: str) -> None:
    send(subject)

    assert smtp.mails == []


@pytest.mark.parametrize(
    ("sender", "name", "email"),
    [
        ("Tea Inc. <tea@example.com>", "Tea Inc.", "tea@example.com"),
        ('"Tea, Inc" <tea@example.com>', "Tea, Inc", "tea@example.com"),
        ("Köln e.V. <tea@müller.de>", "Köln e.V.", "tea@xn--mller-kva.de"),
        ("tea@straße.de", "", "tea@xn--strae-oqa.de"),
        ("webmaster", "", "webmaster"),
    ],
)
def test_the_sender_arrives_in_ascii(
    smtp: MailServer, settings: Settings, sender: str, name: str, email: str
) -> None:
    settings.DEFAULT_FROM_EMAIL = sender

    send()

    [address] = smtp.mails[0]["From"].addresses
    assert (address.display_name, address.addr_spec) == (name, email)
    assert smtp.raw_mails[0].isascii()


@pytest.mark.parametrize(
    ("domain", "encoded"), [("müller.de", "xn--mller-kva.de"), ("straße.de", "xn--strae-oqa.de")]
)
def test_an_international_domain_arrives_in_ascii(
    smtp: MailServer, settings: Settings, domain: str, encoded: str
) -> None:
    settings.SITE_URL = f"https://{domain}"

    send(email=f"juergen@{domain}")

    assert f"\r\nTo: juergen@{encoded}\r\n".encode() in smtp.raw_mails[0]
    assert smtp.greetings == [encoded]


def test_a_mail_to_a_mailbox_that_is_not_ascii_is_dropped(
    smtp: MailServer, caplog: pytest.LogCaptureFixture
) -> None:
    send(email="jürgen@example.org")

    assert smtp.mails == []
    assert "no mail can reach the address of @dora" in caplog.text


def test_a_long_unsubscribe_url_stays_on_one_line(smtp: MailServer) -> None:
    send()

    assert f"\r\nList-Unsubscribe: <{LONG_URL}>\r\n".encode() in smtp.raw_mails[0]


def test_a_paragraph_of_any_length_fits_the_lines_of_smtp(smtp: MailServer) -> None:
    paragraph = "Grüße aus Köln. " * 100

    send(text=f"{paragraph}\n")

    assert smtp.mails[0].get_content().splitlines() == [paragraph]
    assert max(map(len, smtp.raw_mails[0].splitlines())) <= 998


def test_a_printed_mail_has_a_link_that_can_be_copied(
    settings: Settings, capsys: pytest.CaptureFixture[str]
) -> None:
    settings.MAILERS = {"default": {"BACKEND": "django.core.mail.backends.console.EmailBackend"}}

    send(text=f"Grüße\n{LONG_URL}\n")

    assert f"\nGrüße\n{LONG_URL}\n" in capsys.readouterr().out
