"""`make run LIVELY=1`."""

import random
import re

import pytest
from django.core.management import call_command

from accounts.models import Follow
from tests.support.factories import UserFactory
from tests.support.features.tweets import write
from tweets.models import Like, Tweet
from tweets.text.length import check_content
from upkeep.seeding import demo, lively


def test_every_line_is_a_valid_tweet_of_the_demos_people() -> None:
    people = {person.username for person in demo.read()[0]}
    lines = [line for line in lively.TEXT_FILE.read_text().splitlines() if line and line[0] != "#"]

    for line in lines:
        author, _, text = line.partition(": ")
        assert author in people | {"?", "!"}
        longest = re.sub(r"\[([^]]+)\]", lambda found: max(found[1].split("|"), key=len), text)
        check_content(longest)
        assert "[" not in longest


@pytest.mark.django_db(transaction=True)
def test_people_talk_and_welcome_a_newcomer(empty_redis: None) -> None:
    call_command("seed_demo", verbosity=0)
    newcomer = UserFactory.create(username="newcomer")
    for content in ("Hello, everybody", "I am new here", "Whom should I follow?"):
        write(newcomer, content=content)
    before = Tweet.objects.tweets().count()
    draw, tokens = random.Random(1), dict[str, str]()

    for _ in range(60):
        lively.act_once(draw, tokens)

    assert Tweet.objects.tweets().count() > before + 10
    assert Tweet.objects.filter(parent_user_id=newcomer.id).exists()
    assert Like.objects.filter(tweet__user_id=newcomer.id).exists()
    assert Follow.objects.filter(following=newcomer).exists()
    assert not tokens.keys() & {"alice", "bob", "carol"}

    tokens["peter"] = "expired"  # he logs in again
    while tokens.get("peter") in (None, "expired"):
        lively.act_once(draw, tokens)


def test_nobody_acts_or_tries_a_password_on_a_site_without_the_demo(db: None) -> None:
    UserFactory.create(username="dave", email="dave@example.com")
    tokens: dict[str, str] = {}

    lively.act_once(random.Random(1), tokens)  # a failed log-in would raise

    assert not tokens
