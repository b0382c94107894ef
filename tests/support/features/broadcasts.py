"""A members-only site that can notify everybody."""

from collections.abc import Iterator

import pika
import pytest
from django.conf import settings as site
from django.core import mail
from django.utils import timezone
from pytest_django import Settings

from accounts.models import BroadcastTurn, QueuedMail
from accounts.services.broadcasts import send_broadcasts
from accounts.services.mailing import send_mails
from messaging.broker import aside_queue, broker, dead_queue
from messaging.worker import workers
from notifications.handlers import BROADCASTS


@pytest.fixture
def club(settings: Settings, empty_queues: None) -> Iterator[None]:
    settings.MEMBERS_ONLY, settings.DEFAULT_FROM_EMAIL = True, "site@example.com"
    settings.SITE_URL = "https://club.example"
    worker = {"notifications.broadcasts": "notifications.handlers.BROADCASTS"}
    settings.WORKERS = settings.WORKERS | worker
    workers.cache_clear()
    broker().declare([BROADCASTS])
    yield
    workers.cache_clear()
    if site.RABBITMQ_URL:
        with pika.BlockingConnection(pika.URLParameters(site.RABBITMQ_URL)) as rabbitmq:
            for name in (str, aside_queue, dead_queue):
                rabbitmq.channel().queue_delete(name(BROADCASTS.queue))
        broker().close()


def deliver_all() -> list[mail.EmailMessage]:
    """Queues the mails of broadcasts, and sends all queued mails without their gaps."""
    send_broadcasts()
    mail.outbox.clear()
    while QueuedMail.objects.update(try_at=timezone.now()):
        BroadcastTurn.objects.all().delete()
        send_mails()
    return list(mail.outbox)
