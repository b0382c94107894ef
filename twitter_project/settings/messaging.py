"""The broker, and the workers that the services declare."""

from typing import Any

from . import tls
from .addresses import check_one_host, check_url
from .environment import TLS_CA_FILE, env
from .federation import FEDERATION
from .http import MEMBERS_ONLY

RABBITMQ_URL: str | None = env.str("RABBITMQ_URL", None)
if RABBITMQ_URL:
    check_one_host("RABBITMQ_URL", RABBITMQ_URL)
    check_url("RABBITMQ_URL", RABBITMQ_URL, ("amqp", "amqps"))
    RABBITMQ_URL = tls.with_authority("RABBITMQ_URL", RABBITMQ_URL, TLS_CA_FILE)
# `doctor` needs the management API, because AMQP does not tell which nodes host a queue.
RABBITMQ_MANAGEMENT_URL: str | None = env.str("RABBITMQ_MANAGEMENT_URL", None)
if RABBITMQ_MANAGEMENT_URL:
    check_url("RABBITMQ_MANAGEMENT_URL", RABBITMQ_MANAGEMENT_URL, ("http", "https"))
BROKER: dict[str, Any] = (
    {"BACKEND": "messaging.backends.rabbitmq.broker.RabbitMQBroker", "url": RABBITMQ_URL}
    if RABBITMQ_URL
    else {"BACKEND": "messaging.backends.in_process.InProcessBroker"}
)
WORKERS = {
    "tweets": "tweets.handlers.WORKER",
    "feed": "feed.handlers.WORKER",
    "feed.slices": "feed.handlers.SLICES",
    "feed.bulk": "feed.handlers.BULK",
    "search": "search.handlers.WORKER",
    "search.slices": "search.handlers.SLICES",
    "search.previews": "search.handlers.PREVIEWS",
    "notifications": "notifications.handlers.WORKER",
    "media": "media.handlers.WORKER",
    "moderation": "moderation.handlers.WORKER",
    "archives": "archives.handlers.WORKER",
    "live": "live.handlers.WORKER",
}
if FEDERATION != "off":
    WORKERS["federation"] = "federation.handlers.WORKER"
if MEMBERS_ONLY:
    WORKERS["notifications.broadcasts"] = "notifications.handlers.BROADCASTS"
# wsgi.py and asgi.py start these background threads.
BACKGROUND_THREADS = [] if RABBITMQ_URL else ["messaging.background_threads.start"]
if BACKGROUND_THREADS and env.bool("LIVELY", False):
    BACKGROUND_THREADS.append("upkeep.seeding.lively.start")
# A commit that inserts or updates a row in one of these tables wakes the loops that watch it. Other
# watched tables are written often and rarely hold new work, so their loops wait for the next poll.
WORK_TABLES = {
    "accounts_alert",
    "accounts_broadcast",
    "accounts_broadcastturn",
    "accounts_domainchange",
    "accounts_filter",
    "accounts_move",
    "accounts_mute",
    "accounts_queuedmail",
    "accounts_resetrequest",
    "accounts_revocation",
    "accounts_suspendedfollower",
    "archives_job",
    "federation_lane",
    "federation_pollupdate",
    "media_linkpreview",
    "media_media",
    "messaging_refusedmessage",
    "moderation_action",
    "notifications_push",
    "notifications_request",
    "notifications_subscription",
    "tweets_autodeletion",
    "tweets_draft",
    "tweets_openpoll",
    "tweets_recount",
}
