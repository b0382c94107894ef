"""The broker, and the workers that the services declare."""

from typing import Any

from . import tls
from .addresses import check_one_host, check_url
from .environment import TLS_CA_FILE, env
from .federation import FEDERATION
from .http import MEMBERS_ONLY
from .single_sign_on import OIDC_ISSUER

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
    "media.slices": "media.handlers.SLICES",
    "moderation": "moderation.handlers.WORKER",
    "archives": "archives.handlers.WORKER",
    "live": "live.handlers.WORKER",
}
# wsgi.py and asgi.py start these background threads.
BACKGROUND_THREADS = [] if RABBITMQ_URL else ["messaging.background_threads.start"]
if BACKGROUND_THREADS and env.bool("LIVELY", False):
    BACKGROUND_THREADS.append("upkeep.seeding.lively.start")
# The relay calls these besides pruning the outbox: each call deletes a batch of old rows and
# returns their number.
PRUNES: dict[str, list[str]] = {
    "accounts": [
        "accounts.services.prune_spent_refreshes",
        "accounts.services.prune_revocations",
        "accounts.services.prune_tweet_counts",
        "accounts.services.prune_admin_sessions",
        "accounts.services.prune_applications",
        "accounts.services.prune_mails",
        "accounts.services.prune_apps",
        "accounts.services.prune_app_codes",
        "accounts.services.prune_logins",
        "accounts.services.prune_pending_logins",
    ],
    "tweets": ["tweets.services.prune_idempotency_keys"],
    "notifications": [
        "notifications.services.prune_notifications",
        "notifications.services.prune_read_chats",
    ],
    "moderation": ["moderation.services.pruning.prune_reports"],
    "web": ["web.visitors.prune_sessions"],
}
# A commit that inserts or updates a row in one of these tables wakes the loops that watch it. Other
# watched tables are written often and rarely hold new work, so their loops wait for the next poll.
WORK_TABLES = {
    "accounts_alert",
    "accounts_broadcast",
    "accounts_domainchange",
    "accounts_filter",
    "accounts_move",
    "accounts_mute",
    "accounts_queuedmail",
    "accounts_resetrequest",
    "accounts_revocation",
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
# The relay calls these when they have work, each in a thread of its own: see `messaging.periodic`.
PERIODIC: dict[str, list[str]] = {
    "moderation": ["moderation.services.enforcing.enforce_due_actions"],
    "notifications": [
        "notifications.services.file_in_chats",
        "notifications.services.check_subscriptions",
        "notifications.services.finish_requests",
        "notifications.services.mailing.mail_unread",
    ],
    "accounts": [
        "accounts.services.restore_revocations",
        "accounts.services.accept_open_requests",
        "accounts.services.end_mutes",
        "accounts.services.end_filters",
        "accounts.services.mail_links",
        "accounts.services.send_mails",
        "accounts.services.send_alerts",
    ],
    "tweets": [
        "tweets.services.complete_old_tweets",
        "tweets.services.recounting.recount_tweets",
        "tweets.services.scheduling.post_due_drafts",
        "tweets.services.end_polls",
        "tweets.services.auto_deletion.delete_old_tweets",
    ],
}
if FEDERATION != "off":
    WORKERS["federation"] = "federation.handlers.WORKER"
    PRUNES["federation"] = ["federation.services.pruning.prune_federation"]
    PERIODIC["tweets"].append("tweets.services.remote_pruning.prune_remote_posts")
    PERIODIC["media"] = ["media.services.evicting.evict_oldest"]
    PERIODIC["accounts"].append("accounts.services.apply_domain_changes")
    PERIODIC["accounts"].append("accounts.services.relations.moves.apply_moves")
if MEMBERS_ONLY:
    WORKERS["notifications.broadcasts"] = "notifications.handlers.BROADCASTS"
    PERIODIC["accounts"].append("accounts.services.broadcasts.send_broadcasts")
if OIDC_ISSUER:
    PERIODIC["accounts"].append("accounts.services.expire_identities")
