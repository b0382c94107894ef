"""The admin's first page tells administrators whether the site is well."""

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from datetime import timedelta
from pathlib import Path

import pytest
from django.db import connection
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from accounts.models import DroppedMails, QueuedMail
from common.ids import new_id
from media.models import Media, State
from messaging.broker import dead_queue
from messaging.models import OutboxEvent, QueuedMessage
from tests.support.disks import fill_disk, mount_read_only
from tests.support.factories import UserFactory
from upkeep import health
from upkeep.doctor import storage
from upkeep.symptoms import Symptom

WELL = "All is well"
UNFINISHED = "has not finished checking itself"
HOUR = timedelta(hours=1)


def list_checking_threads() -> list[threading.Thread]:
    return [thread for thread in threading.enumerate() if thread.name == "health"]


def finish_checks() -> None:
    for thread in list_checking_threads():
        thread.join(30)


@pytest.fixture(autouse=True)
def _own_site(
    transactional_db: None, settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[None]:
    settings.MEDIA_ROOT = tmp_path / "media"
    settings.RABBITMQ_URL = None
    settings.DEFAULT_FROM_EMAIL = "club@example.com"
    finish_checks()
    monkeypatch.setattr(health, "_unread_run", None)
    monkeypatch.setattr(health, "WAIT_SECONDS", 30.0)
    yield
    finish_checks()


def read_symptoms(browser: Client) -> list[Symptom]:
    page = browser.get("/admin/").text
    symptoms = [symptom for symptom in Symptom if f"{symptom.title}</strong>" in page]
    assert (WELL in page) == (not symptoms)
    return symptoms


def delay_mail() -> None:
    QueuedMail.objects.create(kind="registered", created_at=timezone.now() - HOUR)


def drop_mail() -> None:
    DroppedMails.objects.create(cause=DroppedMails.Cause.EXPIRED)


def stall_outbox() -> None:
    OutboxEvent.objects.create(id=new_id(), body="{}", created_at=timezone.now() - HOUR)


def stall_video() -> None:
    Media.objects.create(id=2, user_id=1, state=State.PROCESSING, due_at=timezone.now() - HOUR)


def fail_message() -> None:
    QueuedMessage.objects.create(queue=dead_queue("search_tweets"), message_id="1", body=b"{}")


def test_all_is_well_on_a_new_site(browser: Client) -> None:
    assert read_symptoms(browser) == []


def test_a_moderator_sees_nothing(client: Client) -> None:
    delay_mail()
    client.force_login(UserFactory.create(is_staff=True))

    response = client.get("/admin/")

    assert response.status_code == 200
    assert 'id="health"' not in response.text


@pytest.mark.parametrize(
    ("cause", "symptom"),
    [
        (delay_mail, Symptom.LATE_MAILS),
        (drop_mail, Symptom.DROPPED_MAILS),
        (stall_outbox, Symptom.STALLED_WORK),
        (stall_video, Symptom.STALLED_WORK),
        (fail_message, Symptom.FAILED_WORK),
    ],
)
def test_it_names_a_problem(cause: Callable[[], None], symptom: Symptom, browser: Client) -> None:
    cause()

    assert read_symptoms(browser) == [symptom]


def test_a_solved_problem_is_gone_at_once(browser: Client) -> None:
    delay_mail()
    assert "waited for over 15 minutes: 1 → read the mail server" in browser.get("/admin/").text

    QueuedMail.objects.all().delete()

    assert read_symptoms(browser) == []


def test_the_number_of_late_mails_is_in_plain_sight(browser: Client) -> None:
    delay_mail()
    delay_mail()

    unfolded_text = browser.get("/admin/").text.partition("Details for your operator")[0]

    assert "2 e-mails have waited for over 15 minutes." in unfolded_text


def test_it_names_little_space(browser: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(storage, "_MIN_FREE_BYTES", 2**70)

    assert read_symptoms(browser) == [Symptom.LOW_SPACE]


@pytest.mark.parametrize(
    ("fault", "symptom"),
    [(fill_disk, Symptom.LOW_SPACE), (mount_read_only, Symptom.UNWRITABLE_DISK)],
)
def test_it_names_a_disk_that_takes_no_files(
    fault: Callable[[pytest.MonkeyPatch], None],
    symptom: Symptom,
    browser: Client,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    fault(monkeypatch)

    assert symptom in read_symptoms(browser)


def test_it_says_what_it_cannot_see_of_many_processes(browser: Client, settings: Settings) -> None:
    settings.RABBITMQ_URL = "amqp://unused"

    assert "Only your operator can check the workers" in browser.get("/admin/").text


def test_a_failed_check_is_a_problem_and_the_others_still_run(browser: Client) -> None:
    stall_outbox()
    with connection.cursor() as cursor:
        cursor.execute("ALTER TABLE accounts_droppedmails RENAME TO hidden")
        try:
            symptoms = read_symptoms(browser)
        finally:
            cursor.execute("ALTER TABLE hidden RENAME TO accounts_droppedmails")

    assert symptoms == [Symptom.STALLED_WORK, Symptom.FAILED_CHECK]


@pytest.mark.real
def test_the_page_does_not_wait_for_a_locked_table(
    browser: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    stall_outbox()
    monkeypatch.setattr(health, "WAIT_SECONDS", 0.5)

    with closing(connection.get_new_connection(connection.get_connection_params())) as other:
        other.cursor().execute("LOCK messaging_outboxevent")
        started_at = time.monotonic()
        pages = [browser.get("/admin/").text for _ in range(3)]
        assert time.monotonic() - started_at < 4
        assert len(list_checking_threads()) == 1
    finish_checks()

    assert [(UNFINISHED in page, WELL in page) for page in pages] == [(True, False)] * 3
    assert read_symptoms(browser) == [Symptom.STALLED_WORK]
