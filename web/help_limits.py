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

_DAY, _HOUR, _MINUTE = timedelta(days=1), timedelta(hours=1), timedelta(minutes=1)

# A duration is a number, because its unit must agree with the sentence in other languages.
LIMITS: dict[str, int] = {
    "archive_days": periods.JOB_RETENTION // _DAY,
    "blocked_servers": counts.MAX_DOMAIN_BLOCKS,
    "confirmation_minutes": periods.CONFIRMATION_LIFETIME // _MINUTE,
    "deletion_delay_hours": periods.AUTO_DELETION_DELAY // _HOUR,
    "deletion_retry_days": periods.DURABLE_DELIVERY_LIFETIME // _DAY,
    "group_members": counts.MAX_GROUP_MEMBERS,
    "group_notices": counts.MAX_BROADCASTS_PER_DAY,
    "link_length": length.LINK_WEIGHT,
    "lists": MAX_LISTS,
    "message_length": MAX_MESSAGE_LENGTH,
    "moving_pause_days": periods.LOCAL_MOVE_PAUSE // _DAY,
    "notification_days": periods.NOTIFICATION_RETENTION // _DAY,
    "old_accounts": counts.MAX_ALIASES,
    "passkeys": counts.MAX_PASSKEYS,
    "password_length": passwords.MIN_LENGTH,
    "password_link_hours": periods.PASSWORD_LINK_LIFETIME // _HOUR,
    "picture_megabytes": media.MAX_IMAGE_BYTES // media.MEGABYTE,
    "pictures": media.MAX_PER_TWEET,
    "pinned_posts": counts.MAX_PINNED,
    "poll_options": MAX_POLL_OPTIONS,
    "push_devices": counts.MAX_SUBSCRIPTIONS,
    "push_length": counts.MAX_PUSH_BODY_LENGTH,
    "recipients": MAX_RECIPIENTS,
    "former_email_days": periods.FORMER_EMAIL_RETENTION // _DAY,
    "recovery_codes": counts.NUM_RECOVERY_CODES,
    "remote_post_days": periods.REMOTE_POST_RETENTION // _DAY,
    "renaming_pause_days": periods.RENAMING_PAUSE // _DAY,
    "report_days": periods.REPORT_RETENTION // _DAY,
    "reset_link_hours": periods.RESET_LINK_LIFETIME // _HOUR,
    "thread_posts": length.MAX_THREAD_POSTS,
    "unread_minutes": periods.UNREAD_DELAY // _MINUTE,
    "video_megabytes": media.MAX_VIDEO_BYTES // media.MEGABYTE,
    "video_seconds": media.MAX_VIDEO_SECONDS,
    "document_megabytes": media.MAX_DOCUMENT_BYTES // media.MEGABYTE,
    "sound_minutes": media.MAX_SOUND_MINUTES,
}
