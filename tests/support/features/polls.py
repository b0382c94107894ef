"""Polls for tests."""

from dataclasses import replace
from typing import Any

from django.utils import timezone

from grpc_services.clients import polls
from tests.support.features.timelines import Person
from tweets.models import OpenPoll, Tweet

OPTIONS = ["Tea", "Coffee", "Water"]


def ask(author: Person, **poll: Any) -> int:
    return author.post("What do you drink?", poll={"options": OPTIONS} | poll)


def vote(voter: Person, tweet_id: int, *choices: int, **body: Any) -> Any:
    return voter.client.post(f"/tweet/{tweet_id}/vote", {"choices": choices, **body})


def read_poll(viewer: Person, tweet_id: int) -> Any:
    return viewer.client.get(f"/tweet/{tweet_id}").json()["tweet"]["poll"]


def totals(poll: dict[str, Any]) -> list[int] | None:
    """Returns the options' vote counts, or None if all are hidden."""
    numbers = [option["num_votes"] for option in poll["options"]]
    return None if set(numbers) == {None} else numbers


def let_expire(tweet_id: int) -> None:
    """Moves the poll's expiry to now, without letting the relay end it."""
    now, poll = timezone.now(), polls.load(Tweet.objects.get(id=tweet_id).poll)
    assert poll
    Tweet.objects.filter(id=tweet_id).update(poll=polls.dump(replace(poll, expires_at=now)))
    OpenPoll.objects.filter(tweet_id=tweet_id).update(expires_at=now)


def read_voters(viewer: Person, tweet_id: int) -> dict[str, list[int]]:
    """Returns the choices on the first page of voters, by username."""
    users = viewer.client.get(f"/tweet/{tweet_id}/voters").json()["users"]
    return {user["username"]: user["choices"] for user in users}


def prepare_poll(row: str, tweet_id: int) -> dict[str, Any]:
    """Gives the poll names if the visibility table's row needs them. Returns a vote's fields."""
    if row == "DELETE /tweet/<tweet_id>/vote" or row.endswith(("/voters", "/unanswered")):
        poll = polls.load(Tweet.objects.get(id=tweet_id).poll)
        assert poll
        Tweet.objects.filter(id=tweet_id).update(poll=polls.dump(replace(poll, shows_voters=True)))
    return {"choices": [0]} if row == "POST /tweet/<tweet_id>/vote" else {}
