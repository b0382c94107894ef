"""Polls among concurrent writers and killed processes, on PostgreSQL."""

from collections import Counter
from datetime import timedelta
from functools import partial
from pathlib import Path

import pytest
from django.core.management import call_command
from django.utils import timezone

from accounts.models import User
from deploy.local.conditions import wait_until
from deploy.local.processes import Processes
from deploy.local.readiness import wait_for_relay
from messaging.models import OutboxEvent
from notifications.models import Notification
from tests.support.factories import UserFactory
from tests.support.features.polls import ask, let_expire, read_poll, totals, vote
from tests.support.features.timelines import Person
from tests.support.races import run_concurrently
from tests.support.responses import published
from tests.support.servers.system import ENVIRONMENT
from tweets import services
from tweets.models import OpenPoll, Vote

pytestmark = [
    pytest.mark.real,
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("kept_connections"),
]


@pytest.mark.parametrize(
    ("count", "connections"), [(20, 8), pytest.param(500, 40, marks=pytest.mark.long)]
)
def test_parallel_votes_are_exact(alice: User, count: int, connections: int) -> None:
    """Each voter sends two different votes at once."""
    author = Person(alice)
    id, voters = ask(author), UserFactory.create_batch(count)
    votes = [(Person(user), (n + second) % 3) for n, user in enumerate(voters) for second in (0, 1)]

    def send(first: int) -> list[tuple[int, int]]:
        own = votes[first::connections]
        return [(vote(voter, id, choice).status_code, choice) for voter, choice in own]

    sent = run_concurrently([partial(send, first) for first in range(connections)])

    answers = Counter(answer for own in sent for answer in own)
    poll = read_poll(author, id)
    assert {status for status, _ in answers} == {200, 409}
    assert totals(poll) == [answers[200, choice] for choice in range(3)]
    assert poll["num_voters"] == Vote.objects.count() == count


def test_concurrent_relays_end_each_poll_once(alice: User) -> None:
    for _ in range(5):
        let_expire(ask(Person(alice)))

    run_concurrently([services.end_polls] * 8)

    assert published().count("poll.ended") == 5


@pytest.mark.long
@pytest.mark.usefixtures("empty_queues")
def test_a_poll_ends_on_time_although_every_process_was_killed(
    alice: User, bob: User, tmp_path: Path
) -> None:
    """A second before its time. They are started again at once, as a supervisor does."""
    commands = ("run_outbox_relay", "run_notifications_worker", "run_tweets_worker")
    processes = Processes(tmp_path, **ENVIRONMENT)
    try:
        running = [processes.start(command) for command in commands]
        wait_for_relay(running[0])
        id = ask(Person(alice), expires_in=6)
        assert vote(Person(bob), id, 0).status_code == 200
        due = OpenPoll.objects.get().expires_at

        wait_until(lambda: timezone.now() >= due - timedelta(seconds=1))
        for process in running:
            process.kill_all()
        relay, *_ = [processes.start(command) for command in commands]
        wait_for_relay(relay)
        back = timezone.now()
        relay.wait_until(lambda: Notification.objects.filter(kind="poll").count() == 2)
    finally:
        processes.stop_all()

    ended = OutboxEvent.objects.get(routing_key="poll.ended").created_at
    print(f"the poll ended {(ended - due).total_seconds():.2f} s after its time")  # noqa: T201
    # On a busy machine, starting a process alone may take longer.
    assert due <= ended < max(due + timedelta(seconds=2), back + timedelta(seconds=1))
    assert totals(read_poll(Person(bob), id)) == [1, 0, 0]


def test_concurrent_changes_leave_exact_counts(alice: User) -> None:
    """Two connections for each voter change and withdraw the vote."""
    author = Person(alice)
    id = ask(author, shows_voters=True, multiple=True)

    def change(voter: Person, choice: int) -> list[int]:
        responses = [
            vote(voter, id, choice),
            voter.client.delete(f"/tweet/{id}/vote"),
            vote(voter, id, choice, 2),
        ]
        return [response.status_code for response in responses]

    users = UserFactory.create_batch(4)
    statuses = run_concurrently(
        [partial(change, Person(user), choice) for user in users for choice in (0, 1)]
    )

    assert statuses == [[200] * 3] * 8
    call_command("audit", wait=0, only=["polls"])
    assert read_poll(author, id)["options"][2]["num_votes"] == Vote.objects.count() == 4
