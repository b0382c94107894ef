"""The texts of mails, and their links."""

from collections.abc import Mapping
from datetime import timedelta

from django.conf import settings
from django.core import signing
from django.utils.crypto import salted_hmac

from accounts.mail.delivery import Outcome, deliver
from accounts.mail.membership_texts import MEMBERSHIP_TEXTS
from accounts.selectors.site_profile import find_site_name
from common.errors import Invalid

# The purposes of mailed links. Each is the salt of its signature, so a link serves only one.
CONFIRMING = "accounts.mails"  # such a link also releases an unconfirmed address
LINKING = "accounts.linking"
_RECLAIMING = "accounts.reclaiming"  # such a link expires with its row
LINK_LIFETIMES = {CONFIRMING: timedelta(days=3), LINKING: timedelta(hours=1)}

_CONFIRM_TEXT = """\
Confirm this address within three days. The page asks you to log in:

{url}/settings/email/confirm?link={link}"""
_RELEASE_TEXT = """\
If @{username} is not your account, take your address off it. You can then register with it:

{url}/release?link={link}"""
_MENTIONS_TEXT = "@{username} has unread mentions, replies or quotes:\n{url}/notifications"
_MESSAGES_TEXT = "@{username} has unread direct messages:\n{url}/messages"
_UNSUBSCRIBE_TEXT = "You turned these e-mails on in your settings. Stop them:\n{unsubscribe_url}"
_SSO_ONLY_TEXT = """\
Somebody asked for a new password for @{username}. That account logs in only by single sign-on:

{url}/login

If you cannot log in there, write to us: {url}/about/contact"""
_SECURITY_TEXT = """\
If it was not you, change the password with which you log in, and check your second factors:

{url}/settings/security

If you cannot log in, write to us: {url}/about/contact"""

# The subject and the paragraphs of each kind of mail. Anybody can have mail sent to any address, so
# the username is the only user-supplied text in them. A moderator's `broadcast` is the exception.
TEXTS: Mapping[str, tuple[str, ...]] = {
    "reset": (
        "A new password for {site}",
        "Hello @{username},",
        "somebody, hopefully you, asked for a new password. Choose it here within an hour:",
        "{url}/forgot?link={reset_link}",
        "The link works once. If it was not you, ignore this e-mail: your password stays as it is.",
    ),
    "first_reset": (
        "A new password for {site}",
        "Somebody asked for a new password for @{username}, which has this address.",
        "If it is your account, choose the password here within an hour:",
        "{url}/forgot?link={reset_link}",
        _RELEASE_TEXT,
    ),
    "no_reset": (
        "Your address is not confirmed on {site}",
        "Somebody asked for a new password for @{username}. That account has not confirmed this "
        "address, so this e-mail has no link for a new password.",
        "If it is your account and you are still logged in somewhere, confirm the address in its "
        "settings, then ask again. Otherwise ask a moderator: {url}/about/contact",
        _RELEASE_TEXT,
    ),
    "sso_only": ("How to log in to {site}", _SSO_ONLY_TEXT),
    "sso_only_unconfirmed": ("How to log in to {site}", _SSO_ONLY_TEXT, _RELEASE_TEXT),
    "linking": (
        "Link your account on {site} to single sign-on",
        "Somebody gave the password of @{username}, and asked to link the account to their log-in "
        "at your organization.",
        "If it was you, open this link within an hour, in the browser in which you asked:",
        "{url}/login/sso/link?link={link}",
        "If it was not you, somebody else knows your password. Do not pass this link on, and "
        "change the password: {url}/settings/password",
        "If you cannot log in, write to us: {url}/about/contact",
    ),
    "linked": (
        "Your account on {site} now uses single sign-on",
        "The account @{username} was linked to a log-in at your organization, and its earlier "
        "sessions were ended.",
        "If you did not ask for this, write to us at once: {url}/about/contact",
    ),
    "unlinked": (
        "Your account on {site} no longer uses single sign-on",
        "The site's operator unlinked @{username} from its log-in at your organization.",
        "If the site has passwords, you can choose one here: {url}/forgot",
        "Otherwise write to us: {url}/about/contact",
    ),
    "unlinked_by_staff": (
        "Your account on {site} no longer uses single sign-on",
        "An administrator unlinked @{username} from its log-in at your organization, and ended its "
        "sessions.",
        "If you did not ask for this, write to us: {url}/about/contact",
    ),
    "registered": (
        "Confirm your address for {site}",
        "The account @{username} was registered with this address.",
        _CONFIRM_TEXT,
        _RELEASE_TEXT,
    ),
    "corrected": (
        "Confirm your address for {site}",
        "An administrator gave the account @{username} this address.",
        _CONFIRM_TEXT,
        _RELEASE_TEXT,
    ),
    "confirm": (
        "Confirm your address for {site}",
        "The account @{username} wants to use this address.",
        _CONFIRM_TEXT,
        "Until then, log in as before. If @{username} is not your account, ignore this e-mail.",
    ),
    "changing": (
        "Your address on {site} is about to change",
        "Somebody with the password of @{username} asked to change its e-mail address.",
        "If it was not you, choose a new password now. That stops the change: {url}/forgot",
    ),
    "changing_by_sso": (
        "Your address on {site} is about to change",
        "Somebody who logged in as @{username} asked to change its e-mail address.",
        "If it was not you, cancel the change, and change your password at your organization: "
        "{url}/settings/email",
    ),
    "changed": (
        "Your address on {site} has changed",
        "The account @{username} now has another e-mail address.",
        "If you did not change it, write to us: {url}/about/contact",
    ),
    "reclaimable": (
        "Your address on {site} has changed",
        "The account @{username} now has another e-mail address.",
        "This was not me: take the account back within 14 days of the change:",
        "{url}/reclaim?link={link}",
        "If you changed it yourself, delete this e-mail, because its link opens your account.",
    ),
    "reclaimed": (
        "Your address on {site} was changed back",
        "The owner of an earlier address of @{username} has taken the account back, and has chosen "
        "a new password.",
        "If it is your account, write to us: {url}/about/contact",
    ),
    "changed_by_staff": (
        "Your address on {site} has changed",
        "An administrator gave @{username} another e-mail address, and ended its sessions.",
        "If you did not ask for this, write to us: {url}/about/contact",
    ),
    "password_disabled": (
        "Your password on {site} no longer works",
        "An administrator disabled the password of @{username}, because somebody else may know it, "
        "and ended the account's sessions. They have a link with which you choose a new one.",
        "If you did not ask for this, write to us: {url}/about/contact",
    ),
    "password_changed": (
        "Your password on {site} has changed",
        "The account @{username} has a new password, and its devices and apps were logged out.",
        "If it was not you, choose another password now: {url}/forgot",
    ),
    "password_link": (
        "A password link for your account on {site}",
        "An administrator made a link that sets a new password for @{username}, and ended the "
        "account's sessions. The link works once, within 24 hours.",
        "If you did not ask for it, log in and change your password. That voids the link: "
        "{url}/settings/password",
        "If you cannot log in, write to us: {url}/about/contact",
    ),
    "renamed": (
        "Your username on {site} has changed",
        "Your account is now @{username}. Log in with this name, or with your e-mail address.",
        "If you did not change it, a moderator may have. You can ask us: {url}/about/contact",
        "If no moderator did, change your password: {url}/settings/password",
    ),
    "moved": (
        "Your account on {site} has moved",
        "The followers of @{username} are being moved to an account on another server.",
        "If you did not start this, remove the notice at once, which stops the move where it has "
        "not arrived yet: {url}/settings/move",
        "Then change your password, and write to us: {url}/about/contact",
    ),
    "two_factor_on": (
        "Two-step log-in is on for {site}",
        "The account @{username} now needs a second factor to log in.",
        _SECURITY_TEXT,
    ),
    "two_factor_off": (
        "Two-step log-in is off for {site}",
        "All second factors of @{username} were removed. A log-in no longer asks for one.",
        _SECURITY_TEXT,
    ),
    "authenticator_added": (
        "A new authenticator app for {site}",
        "An authenticator app was set up for @{username}. It replaces any earlier one.",
        _SECURITY_TEXT,
    ),
    "passkey_added": (
        "A new passkey for {site}",
        "A passkey was added to @{username}.",
        _SECURITY_TEXT,
    ),
    "factor_removed": (
        "A second factor was removed on {site}",
        "A passkey or the authenticator app was removed from @{username}.",
        _SECURITY_TEXT,
    ),
    "codes_replaced": (
        "New recovery codes for {site}",
        "The account @{username} has new recovery codes. The earlier ones no longer work.",
        _SECURITY_TEXT,
    ),
    "recovery_code_used": (
        "A recovery code was used on {site}",
        "One of the recovery codes of @{username} was used. It does not work again.",
        _SECURITY_TEXT,
    ),
    "wrong_codes": (
        "Wrong codes for your account on {site}",
        "Somebody with the password or a reset link of @{username} entered five wrong codes.",
        _SECURITY_TEXT,
    ),
    "factors_reset": (
        "Your second factors on {site} were removed",
        "An administrator removed all second factors of @{username}, and ended its sessions.",
        "Log in, and add a new factor: {url}/settings/security",
        "If you did not ask for this, write to us: {url}/about/contact",
    ),
    "unread_mentions": ("Unread mentions on {site}", _MENTIONS_TEXT, _UNSUBSCRIBE_TEXT),
    "unread_messages": ("Unread messages on {site}", _MESSAGES_TEXT, _UNSUBSCRIBE_TEXT),
    "unread_both": (
        "Unread messages and mentions on {site}",
        _MESSAGES_TEXT,
        _MENTIONS_TEXT,
        _UNSUBSCRIBE_TEXT,
    ),
    "broadcast": (
        "A post for everybody on {site}, from @{author}",
        "@{author} wrote on {time}:",
        "{text}",
        "Open the post: {url}/t/{tweet_id}",
        "A moderator has notified all members of this post. Stop such e-mails:\n{unsubscribe_url}",
    ),
    "auto_deletion": (
        "Your old posts on {site} will be deleted",
        "Automatic deletion was turned on or changed for @{username}. It begins in 24 hours.",
        "If it was not you, turn it off here, and change your password. A new password alone does "
        "not stop it: {url}/settings/auto-deletion",
    ),
    "rule_restored": (
        "Check your automatic deletion on {site}",
        "The site was restored from a backup in which automatic deletion was on for @{username}. "
        "Deleting resumes 24 hours after the restore.",
        "If you turned it off or changed it after that backup, do so again: "
        "{url}/settings/auto-deletion",
    ),
    "approved": (
        "Welcome to {site}",
        "Your account @{username} is approved, and you can log in.",
        _CONFIRM_TEXT,
        _RELEASE_TEXT,
    ),
    "approved_verified": (
        "Welcome to {site}",
        "Your account @{username} is approved, and you can log in: {url}/login",
    ),
    "waiting": (
        "Moderation on {site}: {summary}",
        "Hello @{username},",
        "This work waits for a moderator:",
        "{links}",
        "You get this e-mail because you are a moderator, and at most once in ten minutes.",
    ),
    "refused": (
        "Your application to {site}",
        "The application for the account @{username} was not approved. We have deleted it.",
        "If you have questions, write to us: {url}/about/contact",
    ),
    **MEMBERSHIP_TEXTS,
}


def can_send() -> bool:
    return bool(settings.DEFAULT_FROM_EMAIL)


def send(kind: str, *, email: str, username: str, **values: str) -> Outcome:
    """Sends a mail of this kind. `values` fill the other placeholders of its text."""
    site_name = find_site_name() or settings.SITE_NAME
    subject, *paragraphs = (
        text.format(site=site_name, url=settings.SITE_URL, username=username, **values)
        for text in TEXTS[kind]
    )
    return deliver(
        subject,
        "\n\n".join(paragraphs) + "\n",
        email=email,
        username=username,
        unsubscribe_url=values.get("unsubscribe_url", ""),
    )


def make_link(user_id: int, email: str, purpose: str = CONFIRMING) -> str:
    """Returns a token that proves access to the mailbox. It gives no access to the account."""
    return signing.dumps([user_id, fingerprint(email)], salt=purpose)


def read_link(link: str, purpose: str = CONFIRMING) -> tuple[int, str]:
    """Returns the user's id, and the fingerprint of the address. Raises `Invalid`."""
    try:
        user_id, email_fingerprint = signing.loads(
            link, salt=purpose, max_age=LINK_LIFETIMES[purpose]
        )
    except signing.BadSignature:
        raise outdated_link_error() from None
    return user_id, email_fingerprint


def make_reclaim_link(former_email_id: int) -> str:
    return signing.dumps(former_email_id, salt=_RECLAIMING)


def read_reclaim_link(link: str) -> int:
    """Returns the id of a `FormerEmail`. Raises `Invalid`."""
    try:
        return int(signing.loads(link, salt=_RECLAIMING))
    except signing.BadSignature:
        raise outdated_link_error() from None


def fingerprint(email: str) -> str:
    """Returns a hash that replaces the e-mail address in links, which proxies and browsers log."""
    return salted_hmac(CONFIRMING, email.lower(), algorithm="sha256").hexdigest()[:24]


def outdated_link_error() -> Invalid:
    return Invalid.of_field("link", "has expired or was used; ask for a new one")
