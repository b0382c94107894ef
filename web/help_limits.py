"""The limits that the help pages name."""

from datetime import timedelta

from common.limits import media, passwords
from common.text import length
from grpc_services.domain.constants import (
    MAX_LISTS,
    MAX_MESSAGE_LENGTH,
    MAX_POLL_OPTIONS,
    MAX_RECIPIENTS,
)

# A gateway may not import a service, so these values repeat the services' constants.
# `tests/unit/web/site/test_help.py` compares each with its original.
SERVICE_LIMITS: dict[str, int | timedelta] = {
    "archive_retention": timedelta(days=7),
    "blocked_servers": 20_000,
    "confirmation_lifetime": timedelta(minutes=10),
    "deletion_delay": timedelta(hours=24),
    "deletion_retries": timedelta(days=90),
    "link_length": 23,
    "moving_pause": timedelta(days=30),
    "notification_retention": timedelta(days=180),
    "old_accounts": 5,
    "passkeys": 10,
    "password_link_lifetime": timedelta(hours=24),
    "pinned_posts": 5,
    "push_devices": 20,
    "push_length": 140,
    "recovery_codes": 10,
    "remote_post_retention": timedelta(days=30),
    "renaming_pause": timedelta(days=30),
    "report_retention": timedelta(days=30),
    "reset_link_lifetime": timedelta(hours=1),
    "unread_delay": timedelta(minutes=15),
}
LIMITS = SERVICE_LIMITS | {
    "lists": MAX_LISTS,
    "message_length": MAX_MESSAGE_LENGTH,
    "password_length": passwords.MIN_LENGTH,
    "picture_megabytes": media.MAX_IMAGE_BYTES // media.MEGABYTE,
    "pictures": media.MAX_PER_TWEET,
    "poll_options": MAX_POLL_OPTIONS,
    "recipients": MAX_RECIPIENTS,
    "thread_posts": length.MAX_THREAD_POSTS,
    "video_megabytes": media.MAX_VIDEO_BYTES // media.MEGABYTE,
    "video_seconds": media.MAX_VIDEO_SECONDS,
}
