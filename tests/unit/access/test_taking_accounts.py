"""A member, a thief, a stranger and an administrator act on one account of a members-only site.

The thief always knows the password. The stranger owns a mistyped mailbox. They act in a seeded
order, while days pass.
"""

import random
import re
from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from datetime import timedelta

import pytest
from django.core import mail
from django.db.models import F
from django.test import Client
from django_otp.plugins.otp_totp.models import TOTPDevice
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.models import FormerEmail, Method, User
from accounts.services import emails
from accounts.services.auth.password_links import make_password_link
from accounts.services.auth.sessions import start_session
from common.errors import ServiceError
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.factors import client_of, enrol

pytestmark = pytest.mark.in_process  # reads the mails of this process

OWN, MISTYPED, ADMINISTRATORS = "member@example.com", "stranger@example.com", "admin@example.com"
NUM_STEPS = 25


class Story:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        is_mistyped = seed % 3 == 0
        self.user_id = UserFactory.create(
            username="dora",
            email=MISTYPED if is_mistyped else OWN,
            email_state="unconfirmed" if is_mistyped else "confirmed",
        ).id
        self.administrator = UserFactory.create(username="ada", is_staff=True, is_superuser=True)
        self.links: dict[str, list[tuple[str, str]]] = defaultdict(list)  # by mailbox's owner
        self.day = 0
        self.factor: tuple[str, int] | None = None  # its holder, and the day on which it was added
        self.first_trusted_email = None if is_mistyped else OWN
        self.is_first_change = True
        self.last_day_to_reclaim: int | None = None
        self.num_interventions = 0

    @property
    def user(self) -> User:
        return User.objects.get(id=self.user_id)

    def step(self) -> None:
        person = self.random.choice(["member", "thief", "thief"])
        actions: list[Callable[[], object]] = [
            *[lambda: self.change_address(person)] * 3,
            lambda: self.add_factor(person),
            lambda: self.change_password(person),
            lambda: self.request_change("member", MISTYPED),
            lambda: self.use_mailbox("thief"),
            lambda: emails.dismiss_email_notice(user_id=self.user_id),
            self.let_stranger_try,
            *[self.let_administrator_act] * 2,
            self.pass_time,
        ]
        self.random.choice(actions)()
        self.read_mails()
        if not self.user.two_factor:
            self.factor = None

    def read_mails(self) -> None:
        services.mail_links()
        services.send_mails()
        for message in mail.outbox:
            owner = message.to[0].partition("@")[0].rstrip("0123456789")
            self.links[owner] += re.findall(r"/(\w+)\?link=(\S+)", str(message.body))
        mail.outbox.clear()

    def sign_in(self, person: str) -> APIClient | None:
        if self.factor and self.factor[0] != person:
            return None
        method = Method.AUTHENTICATOR if self.factor else Method.PASSWORD
        return client_of({"token": start_session(self.user, method=method).tokens.token})

    def request_change(self, person: str, email: str) -> APIClient | None:
        client = self.sign_in(person)
        body = {"email": email, "password": PASSWORD}
        return (
            client if client and client.post("/users/me/email", body).status_code == 200 else None
        )

    def change_address(self, person: str) -> None:
        old_email = self.user.email
        email = f"{person}{self.random.randrange(3)}@example.com"
        if self.first_trusted_email is None and person == "member":
            email = OWN
        if not (client := self.request_change(person, email)):
            return
        self.read_mails()
        response = client.post("/users/me/email/confirm", {"link": self.links[person][-1][1]})
        assert response.status_code == 200
        self.first_trusted_email = self.first_trusted_email or email
        if old_email == OWN == self.first_trusted_email and self.is_first_change:
            self.is_first_change = False
            if not (self.factor and self.day - self.factor[1] >= 14):
                self.last_day_to_reclaim = self.day + 13

    def add_factor(self, person: str) -> None:
        if not self.factor:
            user = self.user
            user.email = user.username  # the helper logs in with it, and it may be a placeholder
            enrol(user)
            self.factor = person, self.day

    def change_password(self, person: str) -> None:
        if client := self.sign_in(person):
            client.post("/users/me/password", {"password": PASSWORD, "new_password": PASSWORD})

    def use_mailbox(self, owner: str) -> bool:
        """Asks for new links, and tries all. Returns whether one has set the password."""
        for suffix in ("", "0", "1", "2"):
            APIClient().post("/users/forgot", {"email": f"{owner}{suffix}@example.com"})
        self.read_mails()
        password_hash = self.user.password
        for page, link in self.links.pop(owner, []):
            if page in ("forgot", "reclaim") or self.random.random() < 0.2:
                path = "/settings/email/confirm" if page == "confirm" else f"/{page}"
                Client().post(path, {"link": link, "new_password": PASSWORD})
        return self.user.password != password_hash

    def let_stranger_try(self) -> None:
        assert not self.use_mailbox("stranger")

    def let_administrator_act(self) -> None:
        account, maker = {"user_id": self.user_id}, self.administrator
        action = self.random.choice(["change", "mistype", "factors", "link"])
        if self.user.email == ADMINISTRATORS and self.random.random() < 0.5:
            action = "trust"  # nobody vouches for the stranger's mailbox
        with suppress(ServiceError):
            if action in ("change", "mistype"):
                email = ADMINISTRATORS if action == "change" else MISTYPED
                emails.correct_email(**account, email=email, maker=maker)
                self.last_day_to_reclaim, self.is_first_change = None, False
            elif action == "factors":
                services.reset_factors(**account, maker=maker.username)
            elif action == "link":
                link = make_password_link(**account, maker=maker)
                Client().post("/forgot", {"link": link, "new_password": PASSWORD})
            else:
                emails.trust_email(**account, by_superuser=True, maker=maker.username)
            self.num_interventions += 1
        assert not self.use_mailbox("admin")

    def pass_time(self) -> None:
        days = self.random.choice([1, 4, 9])
        self.day += days
        FormerEmail.objects.update(replaced_at=F("replaced_at") - timedelta(days=days))
        TOTPDevice.objects.update(created_at=F("created_at") - timedelta(days=days))

    def check_that_the_first_mailbox_wins(self) -> None:
        self.links.pop("member", None)
        APIClient().post("/users/forgot", {"email": OWN})
        self.read_mails()
        [link] = [link for page, link in self.links["member"] if page == "reclaim"]

        Client().post("/reclaim", {"link": link, "new_password": "only the member knows"})

        assert not self.use_mailbox("thief")
        login = APIClient().post(
            "/users/login", {"email": OWN, "password": "only the member knows"}
        )
        assert login.status_code == 200

    def check_the_records(self) -> None:
        User.objects.filter(id=self.user_id).update(two_factor=False)
        browser = Client()
        services.set_password(user_id=self.user_id, new_password=PASSWORD)
        browser.post("/login", {"email": "dora", "password": PASSWORD})
        page = browser.get("/settings/sessions")
        assert (page.status_code, page.text.count("@ada ")) == (200, self.num_interventions)


@pytest.mark.parametrize("seed", range(30))
def test_only_the_member_keeps_the_account_and_learns_who_else_entered(
    db: None, settings: Settings, seed: int
) -> None:
    settings.MEMBERS_ONLY = True
    story = Story(seed)

    for _ in range(NUM_STEPS):
        story.step()
        last_day = story.last_day_to_reclaim
        if last_day is not None and story.day <= last_day and story.random.random() < 0.2:
            story.check_that_the_first_mailbox_wins()
            break

    story.let_stranger_try()
    story.check_the_records()
