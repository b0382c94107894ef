"""The tables of the notifications service."""

from notifications.models.inboxes import (
    ADDRESSED_KINDS,
    KINDS,
    NO_CHAT,
    POST_KINDS,
    RULES,
    AcceptedSender,
    Group,
    Inbox,
    Notification,
    Policy,
    ReadChat,
    Request,
    Rule,
    State,
    Verdict,
)
from notifications.models.mail import MailSetting
from notifications.models.push import Push, PushKey, Subscription
