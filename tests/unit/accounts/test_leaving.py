"""Somebody who has left has no access, and what they wrote stays."""

from datetime import timedelta

import pytest
from django.core.management import call_command
from django.test import Client
from django.utils import timezone

from accounts import services
from accounts.models import Invitation, Login, User
from accounts.services.auth import password_reset
from accounts.services.leaving import mark_as_left, readmit
from common.errors import Unauthenticated
from common.fediverse.ids import user_uri
from tests.support.channels import outage_of
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features import drafts
from tests.support.features.factors import SITE_URL, PasskeyDevice
from tests.support.features.federating import share
from tests.support.features.mailbox import deliver
from tests.support.features.sessions import hello, log_in, refresh
from tests.support.features.tweets import write
from tests.support.visitors.third_party import app_of
from tests.unit.accounts.auth.single_sign_on.conftest import provider  # noqa: F401 fixture
from tests.unit.accounts.auth.single_sign_on.steps import arrive, is_signed_in, join
from tweets.models import Draft, Tweet
from tweets.services.auto_deletion import set_rule
from tweets.services.scheduling import post_due_drafts

LEFT = "this account has left the site"
REASON = {"reason": "Moved away"}


@pytest.fixture
def founder(db):
    return UserFactory.create(username="founder", is_staff=True, is_superuser=True)


@pytest.fixture
def admin(founder):
    client = Client()
    client.force_login(founder)
    return client


def page_of(user, task="mark_as_left"):
    return f"/admin/accounts/user/{user.id}/{task}/"


def test_the_right_password_learns_the_reason_and_a_wrong_one_does_not(api, alice):
    mark_as_left(user_id=alice.id)

    right, wrong = log_in(api), log_in(api, password="another one")
    page = Client().post("/login", {"email": alice.email, "password": PASSWORD})

    assert (right.status_code, wrong.status_code) == (401, 401)
    assert LEFT in right.text
    assert LEFT not in wrong.text
    assert LEFT in page.text.lower()


def test_sessions_and_apps_end_and_readmitting_revives_none(
    api, alice, django_capture_on_commit_callbacks
):
    session, app = log_in(api).json(), app_of(alice)

    with django_capture_on_commit_callbacks(execute=True):
        mark_as_left(user_id=alice.id)
    with pytest.raises(Unauthenticated):
        app_of(User.objects.get(id=alice.id))
    readmit(user_id=alice.id)

    assert hello(session["token"]).status_code == 401
    assert refresh(api, session["refresh"]).status_code == 401
    assert app.refusal("GET", "accounts/verify_credentials")[0] == 401
    assert log_in(api).status_code == 200


def test_a_passkey_is_refused(settings, alice):
    settings.SITE_URL = SITE_URL
    browser, device = Client(), PasskeyDevice()
    browser.post("/login", {"email": alice.email, "password": PASSWORD})
    device.add_in(browser, name="Phone")
    mark_as_left(user_id=alice.id)

    browser = Client()
    assert LEFT in device.use_in(browser).text.lower()
    assert not is_signed_in(browser)


@pytest.mark.parametrize("state", ["confirmed", "unconfirmed"])
def test_no_reset_link_works_or_is_sent(settings, api, alice, state):
    User.objects.filter(id=alice.id).update(email_state=state)
    settings.DEFAULT_FROM_EMAIL = "site@example.com"
    mark_as_left(user_id=alice.id)
    deliver()
    link = password_reset.make_link(User.objects.get(id=alice.id))

    api.post("/users/forgot", {"email": alice.email})

    assert deliver() == {}
    assert api.post("/users/reset", {"link": link, "new_password": "a new one"}).status_code == 422


def test_single_sign_on_admits_nobody(provider):  # noqa: F811
    join(provider)
    mark_as_left(user_id=User.objects.get().id)
    Login.objects.all().delete()

    assert not is_signed_in(arrive(provider))
    assert not Login.objects.exists()


def test_a_suspension_gives_no_token_for_appeals_and_restoring_keeps_the_state(api, alice):
    mark_as_left(user_id=alice.id)
    services.suspend(user_id=alice.id)

    credentials = {"email": alice.email, "password": PASSWORD}
    assert LEFT in api.post("/users/login/suspended", credentials).text
    services.restore(user_id=alice.id)
    assert LEFT in log_in(api).text


def test_a_thread_reads_the_same(sign_in, drain, alice, bob):
    services.follow(follower_id=bob.id, following_id=alice.id)
    root, reader = write(alice, visibility="followers"), sign_in(bob)
    reader.post(f"/tweet/{root.id}/reply", {"content": "Yes", "visibility": "followers"})
    sign_in(alice).post(f"/tweet/{root.id}/like")
    drain()
    before = reader.get(f"/tweet/{root.id}").json()

    mark_as_left(user_id=alice.id)
    drain()

    assert reader.get(f"/tweet/{root.id}").json() == before
    assert before["tweet"]["num_likes"] == 1
    assert reader.get("/users/alice").json()["user"]["left"] is True
    assert "Has left" in Client().get("/@alice").text


def test_nobody_follows_writes_to_or_is_suggested_the_person(sign_in, alice, bob, carol):
    services.follow(follower_id=bob.id, following_id=alice.id)
    services.follow(follower_id=carol.id, following_id=bob.id)
    mark_as_left(user_id=alice.id)
    client = sign_in(carol)

    follow = client.post("/follow", {"following_id": str(alice.id)})
    message = client.post("/tweet", {"content": "Hello", "recipient_ids": [str(alice.id)]})

    assert (follow.status_code, "has left" in follow.text) == (422, True)
    assert message.status_code >= 400
    assert client.get("/users/me/suggestions").json()["suggestions"] == []
    assert sign_in(bob).post("/follow", {"following_id": str(alice.id)}).status_code == 200


def test_another_server_gets_a_reject(fediverse, peer, dora, alice):
    share(alice)
    mark_as_left(user_id=alice.id)

    fediverse.send(dora, "Follow", user_uri(alice.id))

    assert peer.take_types() == ["Reject"]


def test_a_scheduled_post_fails_into_the_drafts(sign_in, alice):
    drafts.schedule(sign_in(alice), "Later")
    mark_as_left(user_id=alice.id)

    drafts.make_due()
    post_due_drafts()

    assert not Tweet.objects.exists()
    assert "marked as left" in str(Draft.objects.values().get())


def test_the_operator_can_export_and_delete_the_account(alice, tmp_path):
    mark_as_left(user_id=alice.id)

    call_command("export_account", "alice", tmp_path / "alice.zip")
    call_command("delete_account", "alice", "--yes")

    assert not User.objects.exists()


def test_the_export_shows_its_progress(alice, sign_in, tmp_path, capsys):
    for number in range(3):
        sign_in(alice).post("/tweet", {"content": f"number {number}"})

    call_command("export_account", "alice", tmp_path / "alice.zip")

    output = capsys.readouterr()
    rows = output.out.split()[1]
    assert int(rows) >= 3
    assert f" {rows}/{rows} " in output.err


def test_the_admin_asks_first_and_only_its_post_acts(admin, alice):
    assert "You can readmit them later." in admin.get(page_of(alice)).text
    assert User.objects.members().contains(alice)
    admin.post(page_of(alice), REASON)
    assert not User.objects.members().contains(alice)
    assert page_of(alice, "readmit") in admin.get(page_of(alice, "change")).text
    admin.post(page_of(alice, "readmit"))
    assert User.objects.members().contains(alice)


def test_the_admin_says_that_automatic_deletion_goes_on(admin, alice, bob):
    set_rule(user_id=alice.id, after_days=90)

    assert "Automatic deletion is on for @alice" in admin.get(page_of(alice)).text
    assert "Automatic deletion" not in admin.get(page_of(bob)).text


def test_the_page_opens_while_the_tweets_service_is_down(settings, admin, alice):
    with outage_of("tweets", settings):
        assert "cannot check for automatic deletion" in admin.get(page_of(alice)).text


def test_a_role_and_its_invitations_do_not_return(admin, alice):
    User.objects.filter(id=alice.id).update(is_staff=True, is_superuser=True)
    expiry = timezone.now() + timedelta(days=1)
    Invitation.objects.create(created_by="alice", max_uses=5, expires_at=expiry)

    admin.post(page_of(alice), REASON)
    admin.post(page_of(alice, "readmit"))

    assert not User.objects.get(id=alice.id).has_privileges
    assert not Invitation.objects.exists()


def test_the_last_administrator_cannot_leave_even_if_alone(admin, founder):
    assert "Make somebody else an administrator first" in admin.post(page_of(founder), REASON).text
    assert User.objects.members().contains(founder)


def test_staff_who_may_not_suspend_get_a_403(alice, bob):
    User.objects.filter(id=bob.id).update(is_staff=True)
    client = Client()
    client.force_login(bob)

    assert client.post(page_of(alice), REASON).status_code == 403
    assert User.objects.members().contains(alice)
