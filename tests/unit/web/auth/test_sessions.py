"""Browsers stay signed in by a cookie over the tokens of accounts."""

import re
from base64 import urlsafe_b64decode
from collections.abc import Callable
from datetime import timedelta
from io import BytesIO
from typing import Any

import pytest
from django.core import mail
from django.core.cache import caches
from django.test import Client
from django.utils import timezone
from pytest_django import DjangoAssertNumQueries, Settings

from accounts import services
from accounts.models import SpentRefresh, User
from common.default_avatars import default_avatar_path
from common.http.revocation import revocations
from tests.support.channels import outage_of
from tests.support.factories import PASSWORD, TweetFactory
from tests.support.visitors.uploading import AFTER_FILE, BEFORE_FILE, CONTENT_TYPE
from tests.unit.web.conftest import Visit
from web.models import Session
from web.visitors import SESSION_LIFETIME, prune_sessions, read_tokens


def is_signed_in(client: Client) -> bool:
    return client.get("/home").status_code == 200


def expire(**times: timedelta) -> Session:
    """Moves the only session's times back, as if they had passed."""
    caches["process"].clear()
    now = timezone.now()
    Session.objects.update(**{name: now - ago for name, ago in times.items()})
    return Session.objects.get()


@pytest.mark.core
def test_the_cookie_is_out_of_reach_and_its_secret_is_not_stored(alice: User, visit: Visit) -> None:
    cookie = visit(alice).cookies["session"]
    stored = Session.objects.get()

    assert cookie["httponly"]
    assert cookie["samesite"] == "Lax"
    assert cookie["max-age"] > 2 * SESSION_LIFETIME.total_seconds()  # a session in use goes on
    assert cookie.value not in f"{stored.key} {bytes(stored.tokens)!r}"
    for token in read_tokens(cookie.value, stored):
        assert token.encode() not in bytes(stored.tokens)
        assert token.encode() not in urlsafe_b64decode(bytes(stored.tokens))


def test_over_https_the_cookie_belongs_to_this_host_alone(alice: User) -> None:
    form = {"email": alice.email, "password": PASSWORD}
    cookies = Client().post("/login", form, secure=True).cookies

    assert cookies["__Host-session"]["secure"]
    assert not cookies["__Host-session"]["domain"]


def test_a_session_in_use_needs_no_query(
    alice: User, visit: Visit, django_assert_num_queries: DjangoAssertNumQueries
) -> None:
    client = visit(alice)
    client.get("/about")

    with django_assert_num_queries(1):  # of unread notifications
        assert "@alice" in client.get("/about").content.decode()


def test_expired_tokens_are_replaced_once(alice: User, visit: Visit) -> None:
    client = visit(alice)
    old = expire(expires_at=timedelta(minutes=1))

    assert is_signed_in(client)
    new = Session.objects.get()
    assert new.tokens != old.tokens
    assert is_signed_in(client)
    assert Session.objects.get().tokens == new.tokens


def test_an_upload_that_outlasts_its_token_gets_a_new_one(alice: User, visit: Visit) -> None:
    class SlowLine(BytesIO):
        def read(self, size: int | None = -1, /) -> bytes:
            expire(expires_at=timedelta(minutes=1))
            return super().read(size)

    client, body = visit(alice), BEFORE_FILE + bytes(100_000) + AFTER_FILE
    client.generic("POST", "/compose", body, CONTENT_TYPE, **{"wsgi.input": SlowLine(body)})

    assert SpentRefresh.objects.exists()
    assert Session.objects.get().expires_at > timezone.now()


def test_a_lost_answer_with_new_tokens_ends_no_session(alice: User, visit: Visit) -> None:
    client = visit(alice)
    old = expire(expires_at=timedelta(minutes=1))
    tokens = read_tokens(client.cookies["session"].value, old)

    services.refresh_session(refresh=tokens.refresh)

    assert is_signed_in(client)
    assert Session.objects.get().tokens != old.tokens


@pytest.mark.core
def test_log_out_ends_the_session_of_accounts_too(alice: User, visit: Visit) -> None:
    client = visit(alice)

    client.post("/logout")

    assert not is_signed_in(client)
    assert not Session.objects.exists()
    assert SpentRefresh.objects.exists()


def test_log_out_works_while_accounts_is_down(
    alice: User, visit: Visit, accounts_down: Callable[[], None]
) -> None:
    client = visit(alice)
    accounts_down()

    client.post("/logout")

    assert not client.cookies["session"].value
    assert not Session.objects.exists()


def test_an_outage_of_accounts_shows_public_pages_and_ends_no_session(
    alice: User, visit: Visit, settings: Settings
) -> None:
    """The visitor's last token has expired."""
    client, tweet = visit(alice), TweetFactory.create(user_id=alice.id)
    Client().get(f"/t/{tweet.id}")  # caches the author
    expire(expires_at=timedelta(minutes=1))

    with outage_of("accounts", settings):
        for address in ("/", "/about", f"/@alice/{tweet.id}"):
            answer = client.get(address)
            assert answer.status_code == 200
            assert "You are still logged in" in answer.content.decode()
        assert client.get("/home").status_code == 503
        assert client.post("/ticket", headers={"hx-request": "true"}).status_code == 503

    assert is_signed_in(client)
    assert "You are still logged in" not in client.get("/about").content.decode()


def test_log_out_works_after_the_token_expired_in_an_outage(
    alice: User, visit: Visit, accounts_down: Callable[[], None]
) -> None:
    client = visit(alice)
    expire(expires_at=timedelta(minutes=1))
    accounts_down()

    assert client.post("/logout")["Location"] == "/"

    assert not Session.objects.exists()


def test_a_session_that_ended_elsewhere_leads_to_log_in(
    transactional_db: None, alice: User, visit: Visit
) -> None:
    reader, writer = visit(alice), visit(alice)
    services.set_password(user_id=alice.id, new_password="other1234")
    revocations.reset()  # another process would read them within seconds

    read = reader.get("/bookmarks")
    sent = writer.post("/compose", {"content": "Half a thought"})

    assert read["Location"] == "/login?next=/bookmarks"
    assert sent["Location"] == "/login?next=/compose"
    assert "unsent" in sent.cookies


def test_another_browsers_cookie_needs_its_secret(alice: User, visit: Visit) -> None:
    visit(alice)
    client = Client()
    client.cookies["session"] = Session.objects.get().key

    assert not is_signed_in(client)


def test_old_sessions_are_deleted(alice: User, visit: Visit) -> None:
    visit(alice)
    assert prune_sessions() == 0
    expire(refreshed_at=SESSION_LIFETIME + timedelta(minutes=1))

    assert prune_sessions() == 1
    assert not Session.objects.exists()


def test_a_forgotten_password_is_replaced_by_the_mailed_link(alice: User) -> None:
    client = Client()
    asked = client.post("/forgot", {"email": alice.email}, follow=True)
    assert "Look in your inbox" in asked.content.decode()
    services.mail_links()
    address = re.search(r"/forgot\?link=\S+", str(mail.outbox[0].body))
    assert address

    page = client.get(address[0]).content.decode()
    link = re.search(r'name="link" value="([^"]+)"', page)
    assert link
    form = {"link": link[1], "new_password": "correct horse"}
    answer = client.post("/forgot", form)

    assert answer["Location"] == "/home"
    assert is_signed_in(client)
    used = Client().post("/forgot", form)
    assert used.status_code == 422
    assert "This link has expired or was used" in used.content.decode()


def test_log_out_everywhere_ends_the_sessions_of_other_browsers(
    transactional_db: None, alice: User, visit: Visit
) -> None:
    here, there = visit(alice), visit(alice)

    assert here.post("/settings/sessions")["Location"] == "/login"

    revocations.reset()
    assert not is_signed_in(here)
    log_in = there.get("/home", follow=True)
    assert log_in.redirect_chain == [("/login?next=/home", 302)]
    assert log_in.status_code == 200


def test_a_wrong_password_is_named(alice: User) -> None:
    answer = Client().post("/login", {"email": alice.email, "password": "pass1234"})

    assert "there is no account with this e-mail" in answer.content.decode().lower()


def test_the_own_avatar_is_shown_after_the_session_ended_elsewhere(
    alice: User, visit: Visit, django_capture_on_commit_callbacks: Callable[..., Any]
) -> None:
    client = visit(alice)
    with django_capture_on_commit_callbacks(execute=True):
        visit(alice).post("/settings/sessions")
    revocations.reset()

    assert client.get("/avatars/me")["Location"] == default_avatar_path(
        alice.id, alice.display_name
    )
