"""Deletes the site's keys in Redis and its messages in RabbitMQ, which a restore makes stale."""

import re
from itertools import batched

from django.conf import settings
from django.core.management.base import CommandError

from common.errors import Unavailable
from common.redis.client import redis_client
from common.redis.commands import run_all
from messaging.broker import broker, list_queues
from messaging.worker import workers

# This matches every key that any version writes. Only these keys are deleted, because other
# programs may use the same Redis database.
SITE_KEY_PATTERN = re.compile(
    rb"""
      (feed|unfollows|authored|pulls|tweet|user) (\.\d+)? : \d+
    | .* \{(feed:\d+|live|pulled)\} .*
    | rate : \w+ : [\w-]+
    | :1: (known:[\w-]+ | search:[\w:]+ | ((named-|shown-)?trends|trending-tweets|popular)(:fresh)?)
    | :1: (totals | candidates:\d+:\d+)
    | revoked | pulled | unsearchable\.\d+:all
    """,
    re.VERBOSE,
)
_BATCH_SIZE = 1000


def check_servers() -> None:
    """Raises if Redis or RabbitMQ is down, or if workers consume the queues."""
    if settings.REDIS_URL:
        redis_client().ping()
    if settings.RABBITMQ_URL and (queue := _find_consumed_queue(settings.RABBITMQ_URL)):
        raise CommandError(
            f"a worker consumes the queue {queue}: stop all processes of the site first, "
            "or set RABBITMQ_URL to a virtual host that no other site uses"
        )


def _find_consumed_queue(url: str) -> str | None:
    from pika.exceptions import AMQPError  # imported late, as only RabbitMQ needs pika

    from messaging.backends.rabbitmq.connections import connect, reason, url_parameters

    broker().declare(list(workers().values()))
    try:
        with connect(url_parameters(url, heartbeat=60)) as connection:
            channel = connection.channel()
            for worker in workers().values():
                if channel.queue_declare(worker.queue, passive=True).method.consumer_count:
                    return worker.queue
    except AMQPError as error:
        raise Unavailable(f"RabbitMQ: {reason(error)}") from error
    return None


def empty_redis() -> None:
    if settings.REDIS_URL:
        site_keys = filter(SITE_KEY_PATTERN.fullmatch, redis_client().scan_iter(count=_BATCH_SIZE))
        for keys in batched(site_keys, _BATCH_SIZE):
            run_all([("UNLINK", key) for key in keys])


def empty_rabbitmq() -> None:
    if settings.RABBITMQ_URL:
        for queue in list_queues():
            broker().purge(queue)
