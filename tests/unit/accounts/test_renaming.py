"""A username can change, and never passes to another account."""

from datetime import timedelta

import pytest
from django.db.models import F
from rest_framework.test import APIClient

from accounts import services
from accounts.demo import list_with_public_password
from accounts.models import FormerUsername, Invitation, User
from hydration.invalidate import Change, drop
from moderation.models import Case, LogEntry
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.drafts import body_of, later, make_due
from tests.support.features.messages import send
from tests.support.features.timelines import Person
from tests.support.races import run_concurrently
from tests.support.responses import assert_refused
from tests.support.visitors.third_party import app_of
from tweets.services.scheduling import post_due_drafts


def rename(user, name):
    return Person(user).client.post("/users/me/username", {"username": name, "password": PASSWORD})


def register(name):
    body = {"username": name, "email": "new@example.com", "password": PASSWORD}
    return APIClient().post("/users/register", body)


def let_a_month_pass():
    User.objects.update(renamed_at=F("renamed_at") - timedelta(days=30))


@pytest.mark.core
def test_a_former_name_leads_to_the_account_but_does_not_log_in(alice, api, client):
    token = rename(alice, "Alicia").json()["token"]

    assert "Alicia" in api.get("/hello", headers={"Authorization": f"Bearer {token}"}).text
    assert api.get("/users/ALICE").json()["user"]["renamed_at"]
    assert api.get("/users?usernames=alice").json()["former_usernames"] == {"alice": str(alice.id)}
    assert client.get("/@alice/replies").url == "/@Alicia/replies"
    assert "Alicia" in client.get("/@alice/rss", follow=True).text
    assert api.post("/users/login", {"email": "alice", "password": PASSWORD}).status_code == 401
    let_a_month_pass()
    assert "renamed_at" not in api.get("/users/alicia").json()["user"]


def test_an_unchanged_name_gives_no_new_tokens(alice):
    assert_refused(rename(alice, "alice"), 422, "username")


def test_a_suspension_hides_a_former_name_and_keeps_it(alice, api):
    rename(alice, "alicia")

    services.suspend(user_id=alice.id)
    assert api.get("/users/alice").status_code == 404
    assert api.get("/users?usernames=alice").json() == {"users": []}
    assert register("alice").status_code == 409

    services.restore(user_id=alice.id)
    assert api.get("/users/alice").json()["user"]["username"] == "alicia"


def test_a_blocked_user_finds_nobody_by_a_former_name(alice, bob, sign_in):
    Person(alice).block(Person(bob))
    rename(alice, "alicia")
    assert sign_in(bob).get("/users/alice").status_code == 404
    assert sign_in(bob).get("/users?usernames=alice").json() == {"users": []}


@pytest.mark.core
@pytest.mark.parametrize("name", ["Alice", "alicia"])
@pytest.mark.parametrize("is_deleted", [False, True])
def test_nobody_else_gets_a_name(alice, bob, name, is_deleted):
    rename(alice, "alicia")
    if is_deleted:
        services.delete_user(user_id=alice.id)
        assert set(FormerUsername.objects.values_list("user_id", "username")) == {(None, "")}
    assert (rename(bob, name).status_code, register(name).status_code) == (409, 409)


@pytest.mark.real
def test_a_name_that_is_being_given_up_is_not_free(transactional_db, alice, bob):
    jobs = [
        lambda: rename(alice, "alicia"),
        lambda: rename(bob, "alice"),
        lambda: register("alice"),
    ]
    assert [response.status_code for response in run_concurrently(jobs)] == [200, 409, 409]


def test_one_waits_a_month_holds_five_names_and_can_take_one_back(alice):
    for number in range(5):
        assert rename(alice, f"alice{number}").status_code == 200
        assert "again in 30 days" in rename(alice, "alice").text
        let_a_month_pass()
    assert rename(alice, "sixth").status_code == 422
    assert rename(alice, "alice").status_code == 200


@pytest.mark.parametrize("choices", [[False], [False, True], [True, False, False]])
def test_sharing_with_other_servers_does_not_fix_the_name(alice, settings, choices):
    settings.FEDERATES = True
    for choice in choices:
        services.update_profile(user_id=alice.id, federates=choice)
    assert rename(alice, "alicia").status_code == 200


def test_a_renamed_demo_account_is_still_recognized(alice):
    rename(alice, "alicia")
    user = services.set_password(user_id=alice.id, new_password="password")
    assert user.has_public_password
    assert len(list_with_public_password()) == 1


def test_an_app_can_reply_privately_with_a_former_name(alice, bob):
    id = str(Person(alice).post())
    rename(alice, "alicia")
    reply = app_of(bob).post("statuses", status="@alice hi", visibility="direct", in_reply_to_id=id)
    assert [mention["id"] for mention in reply["mentions"]] == [str(alice.id)]


def test_a_scheduled_message_survives_its_readers_new_name(alice, bob, sign_in):
    body = body_of("@alice hi", visibility="mentioned", scheduled_at=later(days=1))
    sign_in(bob).post("/users/me/scheduled", body)
    rename(alice, "alicia")
    make_due()
    post_due_drafts()
    assert len(sign_in(alice).get("/users/me/conversations").json()["conversations"]) == 1


def test_a_name_that_moderators_took_leads_nowhere(alice, bob, api, client, drain):
    Person(bob).client.post("/reports", {"user_id": str(alice.id), "reason": "spam"})
    client.force_login(UserFactory.create(is_staff=True, is_superuser=True))
    url = f"/admin/accounts/user/{alice.id}/change/"
    assert "is taken" in client.post(url, {"new_username": "bob"}).text

    client.post(url, {"new_username": "user17"})
    drain()
    let_a_month_pass()

    assert api.get("/users/alice").status_code == 404
    assert rename(alice, "alice").status_code == 409
    assert Case.objects.get().username == "user17"
    assert LogEntry.objects.get().step == "rename"
    assert url in client.get("/admin/accounts/user/?q=alice").text


def test_the_page_keeps_the_visitor_logged_in(alice, client):
    client.post("/login", {"email": alice.email, "password": PASSWORD})
    form = {"username": "@alicia", "password": PASSWORD}
    assert "New username since" in client.post("/settings/username", form, follow=True).text
    assert "Log out @alicia" in client.get("/settings").text


def test_an_app_can_write_to_a_new_name_while_the_cache_has_the_old_one(alice, bob, api):
    api.get("/users?usernames=alice")
    rename(alice, "alicia")  # this test never commits, so the cache is not invalidated
    assert api.get("/users?usernames=alicia").json()["users"][0]["username"] == "alice"

    status = app_of(bob).post("statuses", status="@alicia hello", visibility="direct")

    assert [mention["id"] for mention in status["mentions"]] == [str(alice.id)]


@pytest.mark.parametrize("name", ["Alice", "alicia"])
@pytest.mark.parametrize("end", [services.suspend, services.delete_user])
def test_invitations_end_with_their_renamed_creator(alice, name, end):
    Invitation.objects.create(created_by="alice")
    rename(alice, name)
    assert Invitation.objects.get().created_by == name

    end(user_id=alice.id)

    assert not Invitation.objects.exists()


@pytest.mark.parametrize("is_private", [False, True])
def test_a_blockers_messages_can_be_reported_by_a_former_name(
    alice, bob, client, settings, is_private
):
    settings.MEMBERS_ONLY = is_private
    send(Person(bob), "an insult", Person(alice))
    Person(bob).block(Person(alice))
    rename(bob, "robert")
    drop(Change(users=[bob.id], relations=[(alice.id, bob.id)]))
    client.post("/login", {"email": alice.email, "password": PASSWORD})

    assert "an insult" in client.get("/@bob/report").text
