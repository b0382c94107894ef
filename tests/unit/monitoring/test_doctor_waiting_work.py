"""`doctor` reports work that stands still, with remedies that fit a single process."""

from collections.abc import Iterator
from datetime import timedelta

import pytest
from django.core.management import call_command
from django.db import OperationalError, ProgrammingError
from django.utils import timezone
from pytest_django import Settings

from common.ids import first_id_at, new_id
from common.live import presence
from media.models import Media, State
from messaging.broker import dead_queue
from messaging.models import OutboxEvent, QueuedMessage, RefusedMessage
from tweets.models import Recount
from upkeep.doctor.databases import check_database
from upkeep.doctor.findings import Finding
from upkeep.doctor.live import check_live
from upkeep.doctor.runner import run_check
from upkeep.doctor.storage import check_storage

RESTART = "read the site's log, and start or restart the site"


@pytest.fixture(autouse=True)
def _single_process(settings: Settings) -> None:
    settings.RABBITMQ_URL = None


def enqueue(queue: str, *, minutes_ago: int, count: int = 1) -> None:
    id = first_id_at(timezone.now() - timedelta(minutes=minutes_ago))
    QueuedMessage.objects.bulk_create(
        QueuedMessage(queue=queue, message_id=str(id), routing_key="tweet.created", body=b"{}")
        for _ in range(count)
    )


def find(component: str) -> Finding:
    [finding] = [each for each in check_database("default") if each.component == component]
    return finding


def report(error: Exception) -> Finding:
    def check() -> Iterator[Finding]:
        raise error

    [finding] = run_check("default database", check)
    return finding


@pytest.mark.parametrize(("minutes", "remedy"), [(1, ""), (10, RESTART)])
def test_it_reports_the_age_of_a_queues_oldest_message(minutes: int, remedy: str, db: None) -> None:
    enqueue("search_tweets", minutes_ago=minutes)
    enqueue("search_tweets", minutes_ago=0)

    finding = find("search_tweets")

    text, _, age = finding.text.removesuffix(" s old").rpartition(" ")
    assert (text, int(age) // 60) == ("2 messages, the oldest", minutes)
    assert finding.remedy == remedy


@pytest.mark.demo
def test_a_dead_letter_waits_from_the_time_at_which_it_is_sent_back(db: None) -> None:
    enqueue(dead_queue("search_tweets"), minutes_ago=60)

    call_command("dead_letters", "send-back", "search_tweets")

    finding = find("search_tweets")
    assert finding.text.startswith("1 messages, the oldest")
    assert finding.remedy == ""


def test_it_stops_counting_a_long_queue(db: None) -> None:
    enqueue("search_tweets", minutes_ago=0, count=1002)

    assert find("search_tweets").text.startswith("over 1000 messages")


def test_a_message_whose_id_has_no_time_is_counted(db: None) -> None:
    QueuedMessage.objects.create(queue="search_tweets", message_id="x", body=b"{}")

    assert find("search_tweets") == Finding("search_tweets", "1 messages")


def test_no_remedy_names_another_process(transactional_db: None, settings: Settings) -> None:
    settings.REDIS_URL = settings.REDIS_URL or "redis://embedded/0"
    long_ago = timezone.now() - timedelta(hours=1)
    OutboxEvent.objects.create(id=new_id(), routing_key="a", body="{}", created_at=long_ago)
    RefusedMessage.objects.create(queue="search_tweets", message_id="1", body=b"{}", timestamp=0)
    Recount.objects.create(due_at=long_ago)
    Media.objects.create(id=2, user_id=1, state=State.PROCESSING, due_at=long_ago)
    presence.expect(1)

    findings = [*check_database("default"), *check_storage(), *check_live()]

    assert [finding.remedy for finding in findings if finding.remedy] == [RESTART] * 5


@pytest.mark.parametrize("error", [OperationalError("refused"), ConnectionRefusedError("refused")])
def test_an_outage_is_reported_as_one(error: Exception) -> None:
    assert report(error).text == "does not answer: refused"


@pytest.mark.parametrize(
    "error", [KeyError("version"), ProgrammingError("permission denied"), PermissionError("no")]
)
def test_another_error_is_no_outage(error: Exception) -> None:
    finding = report(error)

    assert finding.text == f"the check failed with {type(error).__name__}: {error}"
    assert finding.is_problem
    assert "start it" not in finding.remedy


def test_it_names_the_limit_of_connections() -> None:
    finding = report(OperationalError('FATAL: too many connections for role "microblog"'))

    assert "CONNECTION LIMIT" in finding.remedy
