"""Forgotten passwords: the link by e-mail, and the new password."""

import re
import socket
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from datetime import timedelta
from types import MappingProxyType
from typing import Any

import pytest
from django.core import mail
from django.utils import timezone
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.models import QueuedMail, ResetRequest, User
from accounts.services.auth.password_reset import make_link
from common.errors import Unavailable
from common.http.revocation import revocations
from common.limits.periods import RESET_LINK_LIFETIME
from tests.support.factories import PASSWORD
from tests.support.features.sessions import hello, log_in, refresh
from tests.support.fixture_types import Rates, SignIn
from tests.support.responses import assert_refused

NEW = "correct horse"


def forget(api: APIClient, email: str = "alice@example.com") -> Any:
    return api.post("/users/forgot", {"email": email})


def choose(api: APIClient, link: str, password: str = NEW) -> Any:
    return api.post("/users/reset", {"link": link, "new_password": password})


def read_link() -> str:
    """From the only mail."""
    [message] = mail.outbox
    found = re.search(r"/forgot\?link=(\S+)", str(message.body))
    assert found
    return found[1]


def age(how_long: timedelta) -> None:
    """Moves the requests into the past."""
    then = timezone.now() - how_long
    ResetRequest.objects.update(asked_at=then, try_at=then)


@pytest.mark.core
@pytest.mark.in_process  # reads the mails of this process
def test_the_mailed_link_sets_a_password_and_starts_a_session(api: APIClient, alice: User) -> None:
    assert forget(api, "ALICE@example.com").status_code == 204
    services.mail_links()

    session = choose(api, read_link())

    assert session.status_code == 200
    assert session.json()["user"]["username"] == "alice"
    assert hello(session.json()["token"]).status_code == 200
    assert log_in(api, password=NEW).status_code == 200
    assert mail.outbox[0].to == ["alice@example.com"]


ENDINGS: dict[str, Callable[[APIClient, User], object]] = {
    "password": lambda own, _: own.post(
        "/users/me/password", {"password": PASSWORD, "new_password": "pass1234"}
    ),
    "log out everywhere": lambda own, _: own.delete("/users/me/sessions"),
    "link": lambda _, user: choose(APIClient(), make_link(user), "pass1234"),
    "suspend": lambda _, user: services.suspend(user_id=user.id),
    "delete": lambda own, _: own.delete("/users/me", {"password": PASSWORD}),
}


@pytest.mark.parametrize("ending", ENDINGS)
@pytest.mark.django_db(transaction=True)
def test_all_sessions_and_links_of_a_user_end_together(
    api: APIClient, sign_in: SignIn, alice: User, bob: User, ending: str
) -> None:
    link, session, bobs = make_link(alice), log_in(api).json(), log_in(api, bob.email).json()

    ENDINGS[ending](sign_in(alice), alice)
    revocations.reset()

    assert_refused(hello(session["token"]), 401)
    assert_refused(refresh(api, session["refresh"]), 401)
    assert_refused(choose(api, link), 422, "link")
    assert log_in(api, password=NEW).status_code == 401
    assert log_in(api).status_code == (200 if ending == "log out everywhere" else 401)
    assert hello(bobs["token"]).status_code == 200


@pytest.mark.core
def test_a_link_expires(api: APIClient, alice: User, monkeypatch: pytest.MonkeyPatch) -> None:
    link = make_link(alice)
    monkeypatch.setattr(
        "accounts.services.auth.password_reset.RESET_LINK_LIFETIME", timedelta(seconds=-1)
    )

    assert_refused(choose(api, link), 422, "link")


@pytest.mark.parametrize("link", ["made up", "WzEsMF0:1vW6Zc:AAAA", "::"])
def test_a_forged_link_is_refused(api: APIClient, alice: User, link: str) -> None:
    assert_refused(choose(api, link), 422, "link")


def test_a_refused_password_leaves_the_link_valid(api: APIClient, alice: User) -> None:
    link = make_link(alice)

    assert_refused(choose(api, link, "short"), 422, "new_password")

    assert choose(api, link).status_code == 200


def test_nobody_learns_which_addresses_have_accounts(
    api: APIClient, alice: User, bob: User, django_assert_num_queries: Any
) -> None:
    """Both kinds of addresses take the same statements, and only the relay looks for accounts."""
    services.suspend(user_id=bob.id)
    answers = []
    for email in ("alice@example.com", "bob@example.com", "nobody@example.com"):
        with django_assert_num_queries(1):
            answers.append(forget(api, email))
    assert {(answer.status_code, answer.content) for answer in answers} == {(204, b"")}

    services.mail_links()

    assert [message.to for message in mail.outbox] == [["alice@example.com"]]
    assert not ResetRequest.objects.exists()


@pytest.mark.in_process  # reads the mails of this process
def test_two_requests_at_once_send_one_mail(api: APIClient, alice: User) -> None:
    forget(api), forget(api)

    services.mail_links()

    assert len(mail.outbox) == 1


def test_links_are_limited_by_account_and_by_client(
    api: APIClient, alice: User, rates: Rates
) -> None:
    rates(forgot_account="2/hour")
    answers = [
        api.post("/users/forgot", {"email": "alice@example.com"}, REMOTE_ADDR=f"10.0.0.{n}")
        for n in range(3)
    ]
    assert [answer.status_code for answer in answers] == [204, 204, 429]
    rates(forgot="2/hour")
    answers = [forget(api, f"user{n}@example.com") for n in range(3)]
    assert [answer.status_code for answer in answers] == [204, 204, 429]


def test_a_site_without_a_sender_says_so(api: APIClient, alice: User, settings: Settings) -> None:
    settings.DEFAULT_FROM_EMAIL = ""

    assert_refused(forget(api), 503)


@pytest.fixture
def mail_server(settings: Settings) -> Iterator[socket.socket]:
    """Listens, and answers nobody."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(10)
        host, port = server.getsockname()
        options = {"host": host, "port": port, "timeout": 0.2}
        settings.MAILERS = {"default": {"BACKEND": "common.smtp.EmailBackend", "OPTIONS": options}}
        yield server


def test_a_hung_mail_server_delays_the_mail_and_loses_none(
    api: APIClient, alice: User, mail_server: socket.socket
) -> None:
    forget(api)
    age(timedelta(minutes=5))
    with pytest.raises(Unavailable, match="mail server"):
        services.mail_links()
    services.mail_links()  # waits for the next try
    age(timedelta(minutes=1))

    with receiving(mail_server) as received:
        services.mail_links()

    assert "/forgot?link=" in "".join(received)
    assert not ResetRequest.objects.exists()


def test_a_hung_mail_server_loses_no_confirmation(alice: User, mail_server: socket.socket) -> None:
    QueuedMail.objects.create(kind="confirm", email=alice.email, user_id=alice.id)
    with pytest.raises(Unavailable, match="mail server"):
        services.send_mails()
    services.send_mails()  # waits for the next try
    QueuedMail.objects.update(try_at=timezone.now())

    with receiving(mail_server) as received:
        services.send_mails()

    assert "/confirm?link=" in "".join(received)
    assert not QueuedMail.objects.exists()


@pytest.mark.parametrize(("code", "left"), [(550, []), (450, ["bob@example.com"])])
def test_a_refused_address_does_not_delay_other_links(
    api: APIClient, alice: User, bob: User, mail_server: socket.socket, code: int, left: list[str]
) -> None:
    for user in (bob, alice):
        forget(api, user.email)

    with receiving(mail_server, refusals={"bob@example.com": code}) as received:
        services.mail_links()

    assert "Hello @alice" in "".join(received)
    assert list(ResetRequest.objects.values_list("email", flat=True)) == left


@contextmanager
def receiving(
    server: socket.socket, refusals: Mapping[str, int] = MappingProxyType({})
) -> Iterator[list[str]]:
    """Receives one message inside the block."""
    received: list[str] = []
    thread = threading.Thread(target=receive_mail, args=(server, received, refusals), daemon=True)
    thread.start()
    yield received
    thread.join(10)


def receive_mail(server: socket.socket, received: list[str], refusals: Mapping[str, int]) -> None:
    """Speaks as much SMTP as it takes to get one message. Skips clients that have left."""
    while not received:
        client, _ = server.accept()
        with client, client.makefile("rw", newline="\r\n") as stream:
            try:
                converse(stream, received, refusals)
            except OSError:
                continue


def converse(stream: Any, received: list[str], refusals: Mapping[str, int]) -> None:
    def say(line: str) -> None:
        stream.write(f"{line}\n")
        stream.flush()

    say("220 ready")
    for line in stream:
        if line == "data\r\n":
            say("354 go on")
            received += iter(stream.readline, ".\r\n")
        if line == "quit\r\n":
            return
        refused = [code for address, code in refusals.items() if f"<{address}>" in line]
        say(f"{refused[0]} not here" if refused else "250 done")


def test_a_request_that_cannot_be_mailed_expires(api: APIClient, alice: User) -> None:
    forget(api)
    age(RESET_LINK_LIFETIME + timedelta(seconds=1))

    services.mail_links()

    assert not mail.outbox
    assert not ResetRequest.objects.exists()
