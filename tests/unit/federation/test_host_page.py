"""A host's page in the admin says why something did not arrive, and shows no post."""

from datetime import timedelta

import pytest
from django.utils import timezone
from django.utils.html import escape

from common.fediverse.ids import user_uri
from federation import errors
from federation.models import Delivery, FailedAttempt, Host, Refusal
from federation.services.delivery import losses
from federation.services.pruning import prune_federation
from tests.support.factories import UserFactory
from tests.support.servers.loopback_sites import respond


@pytest.fixture
def path(peer):
    return f"/admin/federation/host/named/{peer.host}/"


@pytest.fixture
def followed(fediverse, dora, alice):
    fediverse.follow(dora, alice)


def read_counts():
    return dict(Refusal.objects.values_list("reason", "count"))


@pytest.mark.usefixtures("followed")
@pytest.mark.django_db(transaction=True)
def test_the_page_shows_refusals_and_drops_without_any_text(
    fediverse, peer, dora, post, moderator, path
):
    peer.routes["/inbox"] = respond(422, b"their secret")
    post("our secret")
    fediverse.publish(dora, "her secret")

    page = moderator.get(path).text

    assert "status 422" in page
    assert escape(losses.REASONS["out_refused"]) in page
    assert escape(errors.REASONS["unwanted"]) in page
    assert "secret" not in page
    assert "alice" not in page
    for list_name in ("host", "refusal"):
        assert path in moderator.get(f"/admin/federation/{list_name}/").text


@pytest.mark.usefixtures("followed")
def test_the_page_says_how_much_waits_for_a_paused_host(fediverse, peer, post, moderator, path):
    peer.routes["/inbox"] = respond(503)
    post()
    fediverse.run()

    page = moderator.get(path).text

    assert "wait to be sent: 1." in page
    assert "Sending is paused until" in page


def test_a_host_that_has_only_sent_something_has_a_page(fediverse, dora, moderator, path):
    assert moderator.get(path).status_code == 404

    fediverse.publish(dora)

    assert escape(errors.REASONS["unwanted"]) in moderator.get(path).text


def test_the_page_shows_a_paused_inbox_and_its_waiting_activities(
    fediverse, peer, dora, alice, post, moderator, path
):
    del dora.document["endpoints"]
    fediverse.follow(dora, alice)
    peer.routes[f"{dora.path}/inbox"] = respond(503)
    post()
    fediverse.run()

    page = moderator.get(path).text
    assert "Their inbox is paused." in page
    assert page.count(f"{dora.path}/inbox") == 2

    peer.routes[f"{dora.path}/inbox"] = peer.accept
    moderator.post(
        "/admin/federation/host/", {"action": "retry", "_selected_action": Host.objects.get().id}
    )
    fediverse.run()
    assert peer.take_types() == ["Create"]


@pytest.mark.usefixtures("followed")
@pytest.mark.django_db(transaction=True)
def test_each_way_of_dropping_a_delivery_is_counted(fediverse, peer, as_alice, post):
    peer.routes["/inbox"] = respond(503)
    deleted_id = post()
    post("expires")
    fediverse.run()
    as_alice.delete(f"/tweet/{deleted_id}")
    Delivery.objects.exclude(subject_id=deleted_id).update(expires_at=timezone.now())
    prune_federation()
    fediverse.end_pauses()
    fediverse.run()
    Host.objects.update(failing_since=timezone.now() - timedelta(days=8))
    post("for the dead")
    fediverse.run()
    fediverse.set_rule(peer)
    post("for the suspended")
    fediverse.run()

    assert read_counts() == {"out_expired": 1, "out_skipped": 1, "out_dead": 1, "out_barred": 1}


@pytest.mark.usefixtures("followed")
def test_only_the_latest_attempts_are_kept_and_only_for_a_month(fediverse, peer, post, monkeypatch):
    monkeypatch.setattr(losses, "MAX_ATTEMPTS_PER_HOST", 2)
    for status in (400, 403, 404):
        peer.routes["/inbox"] = respond(status)
        post(f"gets {status}")
        fediverse.run()
    assert {row.error for row in FailedAttempt.objects.all()} == {"status 403", "status 404"}

    FailedAttempt.objects.update(at=timezone.now() - timedelta(days=31))
    prune_federation()

    assert not FailedAttempt.objects.exists()


@pytest.mark.usefixtures("followed")
def test_only_moderators_read_the_page(client, path):
    assert client.get(path).status_code == 302

    client.force_login(UserFactory.create(is_staff=True))

    assert client.get(path).status_code == 403


def test_a_new_server_whose_key_is_refused_has_a_page(
    fediverse, peer, dora, alice, moderator, path
):
    peer.routes[dora.path] = respond(403)

    fediverse.send(dora, "Follow", user_uri(alice.id))

    assert escape(errors.REASONS["fetch_refused"]) in moderator.get(path).text
