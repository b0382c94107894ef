"""The texts of the mails about leaving and roles. They are part of `accounts.mail.texts.TEXTS`."""

from collections.abc import Mapping

# These mails go to the other administrators. Their `QueuedMail.username` fills `{member}`.
ADMIN_ADDED, ADMIN_REMOVED = "admin_added", "admin_removed"
DATA_LINK = "data_link"

_ROLE_SUBJECT = "Your role on {site} has changed"
_OPEN_ADMIN_TEXT = "Your settings have the link to the admin: {url}/settings"
_QUESTIONS_TEXT = "If you have questions, write to us: {url}/about/contact"
_CHECK_TEXT = "If you did not expect this, check the roles and the log in the admin: {url}/admin/"

MEMBERSHIP_TEXTS: Mapping[str, tuple[str, ...]] = {
    "left": (
        "Your membership of {site} has ended",
        "The account @{username} was marked as left, and can no longer log in. This does not "
        "delete its posts and messages.",
        "To get a copy of your data, to have it deleted, or to object, ask the site's "
        "administrators: {url}/about/contact",
    ),
    "readmitted": (
        "You are a member of {site} again",
        "The account @{username} was readmitted, and can log in again: {url}/login",
        "If you did not ask for this, write to us: {url}/about/contact",
    ),
    "readmitted_suspended": (
        "You are a member of {site} again",
        "The account @{username} was readmitted, but it is still suspended. Log in to read why, "
        "and to appeal: {url}/login",
        "If you did not ask for this, write to us: {url}/about/contact",
    ),
    DATA_LINK: (
        "Your data from {site}",
        "An administrator has sent you this link to the data of @{username}. Download your "
        "archive within seven days. You do not need to log in:",
        "{url}/your-data?link={link}",
        "Do not pass the link on, because the archive contains your direct messages.",
        _QUESTIONS_TEXT,
    ),
    "role_member": (
        _ROLE_SUBJECT,
        "The account @{username} no longer has a role. It remains a member.",
        _QUESTIONS_TEXT,
    ),
    "role_moderator": (
        _ROLE_SUBJECT,
        "The account @{username} is now a moderator.",
        _OPEN_ADMIN_TEXT,
        _QUESTIONS_TEXT,
    ),
    "role_administrator": (
        _ROLE_SUBJECT,
        "The account @{username} is now an administrator.",
        _OPEN_ADMIN_TEXT,
        _QUESTIONS_TEXT,
    ),
    "role_other": (
        _ROLE_SUBJECT,
        "The account @{username} has a new role.",
        _OPEN_ADMIN_TEXT,
        _QUESTIONS_TEXT,
    ),
    ADMIN_ADDED: (
        "A new administrator of {site}",
        "The account @{member} is now an administrator.",
        _CHECK_TEXT,
    ),
    ADMIN_REMOVED: (
        "An administrator of {site} has lost that role",
        "The account @{member} is no longer an administrator.",
        _CHECK_TEXT,
    ),
}
