"""Pages, mails and notifications tell a member which decision was made."""

import pytest
from django.core import mail
from django.test import Client
from pytest_django import Settings

from accounts.models import User
from accounts.services import send_mails
from messaging.codec import decode
from messaging.models import OutboxEvent
from moderation.permissions import Moderator
from moderation.services import deciding
from notifications.handlers import HANDLERS
from tests.support.factories import PASSWORD
from tests.support.fixture_types import Drain

ROOT = Moderator(id=1, username="root", is_superuser=True)


@pytest.fixture(autouse=True)
def _mail(settings: Settings) -> None:
    settings.DEFAULT_FROM_EMAIL = "site@example.com"


def take_appealed_action(kind: str, user: User) -> int:
    [action] = deciding.take_actions(ROOT, kind, user_id=user.id)
    deciding.appeal(user_id=user.id, action_id=action.id, text="I was hacked")
    return action.id


def log_in(user: User) -> Client:
    client = Client()
    client.post("/login", {"email": user.email, "password": PASSWORD})
    return client


def test_the_page_of_a_suspension_says_when_it_is_over(alice: User) -> None:
    first_id, second_id = (take_appealed_action("suspend", alice) for _ in range(2))
    client = log_in(alice)

    deciding.grant(ROOT, user_id=alice.id, action_id=first_id)
    assert "While your account is suspended" in client.get("/suspended").text

    deciding.grant(ROOT, user_id=alice.id, action_id=second_id)
    page = client.get("/suspended").text
    assert "While your account is suspended" not in page
    assert "Your account is no longer suspended" in page


@pytest.mark.parametrize(("step", "result"), [("grant", "was granted"), ("uphold", "was refused")])
def test_a_suspension_and_the_result_of_its_appeal_are_mailed_once(
    alice: User, drain: Drain, step: str, result: str
) -> None:
    getattr(deciding, step)(
        ROOT, user_id=alice.id, action_id=take_appealed_action("suspend", alice)
    )
    rows = list(OutboxEvent.objects.filter(routing_key="moderation.decided"))
    drain()
    HANDLERS["moderation.decided"]([decode(row.routing_key, row.body.encode()) for row in rows])
    send_mails()

    suspension, appeal = [message.subject for message in mail.outbox if message.to == [alice.email]]
    assert "is suspended" in suspension
    assert result in appeal


def test_each_notification_names_its_decision(alice: User, drain: Drain) -> None:
    deciding.uphold(ROOT, user_id=alice.id, action_id=take_appealed_action("warn", alice))
    deciding.grant(ROOT, user_id=alice.id, action_id=take_appealed_action("suspend", alice))
    drain()

    page = log_in(alice).get("/notifications").text

    assert "You were warned" in page
    assert "Moderators refused your appeal" in page
    assert "Your account was suspended" in page
    assert "Moderators granted your appeal" in page
    assert "a decision that concerns you" not in page
