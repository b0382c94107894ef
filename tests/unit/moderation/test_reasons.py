"""A decision shows a reason only if a moderator chose one."""

import pytest
from django.test import Client

from tests.support.factories import PASSWORD

BREACH = "breach of the rules"


@pytest.fixture
def admin(mona):
    client = Client()
    client.force_login(mona)
    return client


def read_decisions(user):
    form = {"email": user.email, "password": PASSWORD, "next": "/settings/moderation"}
    return Client().post("/login", form, follow=True).text


def test_a_suspension_from_the_list_of_users_has_no_reason(admin, alice, drain):
    admin.post("/admin/accounts/user/", {"action": "suspend", "_selected_action": alice.id})
    drain()

    page = read_decisions(alice)
    case_page = admin.get(f"/admin/moderation/case/{alice.id}/change/")

    assert "Send appeal" in page
    assert "Reason:" not in page
    assert f"· Another {BREACH}" not in case_page.text
    assert '"other" selected' not in case_page.text


def test_a_deletion_from_the_list_of_tweets_has_no_reason(admin, alice, author, drain):
    admin.post(f"/admin/tweets/tweet/{author.post()}/delete/", {"post": "yes"})
    drain()

    [action] = author.client.get("/users/me/moderation").json()["actions"]

    assert "Reason:" not in read_decisions(alice)
    assert (action["reason"], action["has_reason"]) == ("other", False)


def test_a_chosen_reason_is_shown(desk, alice):
    desk.act("warn", reason="other")

    assert BREACH in read_decisions(alice)
