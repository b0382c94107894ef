"""The last release and this code share departures, password links and broadcasts."""

from pathlib import Path

import pytest
from django.utils import timezone
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import services
from accounts.models import QueuedMail, User
from accounts.services.auth.password_links import make_password_link
from accounts.services.broadcasts import send_broadcasts, start_broadcast
from accounts.services.leaving import mark_as_left, readmit
from tests.formats.released_code import run_released, serve_released
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.mailbox import deliver
from tests.support.features.sessions import log_in
from tests.support.features.tweets import write

pytestmark = [
    pytest.mark.real,
    pytest.mark.long,
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("empty_redis"),
]

CLUB_URL = "https://club.example"  # mails name it, and nothing requests it

_MARKING_AS_LEFT = """
from accounts.services.leaving import mark_as_left

mark_as_left(user_id={user})
print("null")
"""
_MAKING_A_LINK = """
import json
from accounts.models import User
from accounts.services.auth.password_links import make_password_link

print(json.dumps(make_password_link(user_id={user}, maker=User.objects.get(id={maker}))))
"""
_SENDING_BROADCASTS = """
from accounts.services.broadcasts import send_broadcasts

send_broadcasts()
print("null")
"""


@pytest.fixture
def founder() -> User:
    return UserFactory.create(username="founder", is_staff=True, is_superuser=True)


def test_each_version_refuses_a_member_whom_the_other_has_marked_as_left(
    alice: User, bob: User, tmp_path: Path
) -> None:
    login = {"email": "alice", "password": PASSWORD}
    mark_as_left(user_id=alice.id)
    run_released(tmp_path, _MARKING_AS_LEFT.format(user=bob.id))

    assert "has left the site" in log_in(APIClient(), bob.email).text
    with serve_released(tmp_path) as released:
        assert "has left the site" in released.post("/users/login", json=login).text
        readmit(user_id=alice.id)
        assert released.post("/users/login", json=login).status_code == 200


def test_each_version_spends_the_password_links_of_the_other(
    founder: User, alice: User, bob: User, tmp_path: Path
) -> None:
    new_link = make_password_link(user_id=alice.id, maker=founder)
    old_link = run_released(tmp_path, _MAKING_A_LINK.format(user=bob.id, maker=founder.id))
    alices, bobs = ({"link": link, "new_password": "new one!"} for link in (new_link, old_link))

    with serve_released(tmp_path) as released:
        assert released.post("/users/reset", json=alices).status_code == 200
        assert APIClient().post("/users/reset", bobs).status_code == 200

        assert released.post("/users/reset", json=bobs).status_code == 422
        assert APIClient().post("/users/reset", alices).status_code == 422


def test_the_last_release_queues_the_mails_of_a_broadcast_of_this_code(
    founder: User, alice: User, bob: User, settings: Settings, tmp_path: Path
) -> None:
    settings.MEMBERS_ONLY, settings.SITE_URL = True, CLUB_URL
    settings.DEFAULT_FROM_EMAIL = "site@example.com"
    services.update_preferences(user_id=bob.id, mails_broadcasts=False)
    start_broadcast(founder, write(founder, "The regatta is on Saturday.").id)

    run_released(tmp_path, _SENDING_BROADCASTS, MEMBERS_ONLY="on", SITE_URL=CLUB_URL)
    assert QueuedMail.objects.count() == 1
    send_broadcasts()  # the broadcast is finished, so this queues no second mail

    assert QueuedMail.objects.update(try_at=timezone.now()) == 1
    assert "The regatta is on Saturday." in deliver()[alice.email]
