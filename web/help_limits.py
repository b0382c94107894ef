"""The limits that the help pages name."""

from datetime import timedelta

from common.limits import counts, media, passwords, periods
from common.text import length
from grpc_services.domain.constants import (
    MAX_LISTS,
    MAX_MESSAGE_LENGTH,
    MAX_POLL_OPTIONS,
    MAX_RECIPIENTS,
)

LIMITS: dict[str, int | timedelta] = {
    "archive_retention": periods.JOB_RETENTION,
    "blocked_servers": counts.MAX_DOMAIN_BLOCKS,
    "confirmation_lifetime": periods.CONFIRMATION_LIFETIME,
    "deletion_delay": periods.AUTO_DELETION_DELAY,
    "deletion_retries": periods.DURABLE_DELIVERY_LIFETIME,
    "link_length": length.LINK_WEIGHT,
    "lists": MAX_LISTS,
    "message_length": MAX_MESSAGE_LENGTH,
    "moving_pause": periods.LOCAL_MOVE_PAUSE,
    "notification_retention": periods.NOTIFICATION_RETENTION,
    "old_accounts": counts.MAX_ALIASES,
    "passkeys": counts.MAX_PASSKEYS,
    "password_length": passwords.MIN_LENGTH,
    "password_link_lifetime": periods.PASSWORD_LINK_LIFETIME,
    "picture_megabytes": media.MAX_IMAGE_BYTES // media.MEGABYTE,
    "pictures": media.MAX_PER_TWEET,
    "pinned_posts": counts.MAX_PINNED,
    "poll_options": MAX_POLL_OPTIONS,
    "push_devices": counts.MAX_SUBSCRIPTIONS,
    "push_length": counts.MAX_PUSH_BODY_LENGTH,
    "recipients": MAX_RECIPIENTS,
    "former_email_retention": periods.FORMER_EMAIL_RETENTION,
    "recovery_codes": counts.NUM_RECOVERY_CODES,
    "remote_post_retention": periods.REMOTE_POST_RETENTION,
    "renaming_pause": periods.RENAMING_PAUSE,
    "report_retention": periods.REPORT_RETENTION,
    "reset_link_lifetime": periods.RESET_LINK_LIFETIME,
    "thread_posts": length.MAX_THREAD_POSTS,
    "unread_delay": periods.UNREAD_DELAY,
    "video_megabytes": media.MAX_VIDEO_BYTES // media.MEGABYTE,
    "video_seconds": media.MAX_VIDEO_SECONDS,
}
