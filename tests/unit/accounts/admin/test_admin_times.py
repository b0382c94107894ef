"""The admin's pages show times in the site's format."""

import re

from django.test import Client

from accounts.models import User
from moderation.models import LogEntry
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image

TIME = r'class="readonly">\d+ \w{3} \d{4}, \d\d:\d\d UTC<'


def read_page(path: str) -> str:
    client = Client()
    client.force_login(UserFactory.create(is_staff=True, is_superuser=True))
    return client.get(f"/admin/{path}/change/").text


def test_an_account_shows_when_it_joined(alice: User) -> None:
    assert re.search(TIME, read_page(f"accounts/user/{alice.id}"))


def test_a_tweet_shows_when_it_was_posted(alice: User) -> None:
    assert re.search(TIME, read_page(f"tweets/tweet/{Person(alice).post()}"))


def test_an_image_shows_when_it_was_uploaded(alice: User) -> None:
    assert re.search(TIME, read_page(f"media/media/{make_image(alice.id).id}"))


def test_a_log_entry_shows_its_time(alice: User) -> None:
    LogEntry.objects.create(id=1, moderator="mona", step="note", user_id=alice.id)
    assert re.search(TIME, read_page("moderation/logentry/1"))
