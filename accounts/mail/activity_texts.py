"""The texts of the mails about tweets, and about work for moderators and administrators."""

from django.utils.translation import gettext_lazy as _

_MENTIONS_TEXT = _("@%(username)s has unread mentions, replies or quotes:\n%(url)s/notifications")
_MESSAGES_TEXT = _("@%(username)s has unread direct messages:\n%(url)s/messages")
_UNSUBSCRIBE_TEXT = _(
    "You turned these e-mails on in your settings. Stop them:\n%(unsubscribe_url)s"
)

ACTIVITY_TEXTS = {
    "unread_mentions": (_("Unread mentions on %(site)s"), _MENTIONS_TEXT, _UNSUBSCRIBE_TEXT),
    "unread_messages": (_("Unread messages on %(site)s"), _MESSAGES_TEXT, _UNSUBSCRIBE_TEXT),
    "unread_both": (
        _("Unread messages and mentions on %(site)s"),
        _MESSAGES_TEXT,
        _MENTIONS_TEXT,
        _UNSUBSCRIBE_TEXT,
    ),
    "broadcast": (
        "%(subject)s",
        "%(text)s",
        _("Open the post: %(url)s/t/%(tweet_id)s"),
        _(
            "A moderator has notified all members of this post. Stop such e-mails:\n"
            "%(unsubscribe_url)s"
        ),
    ),
    "group_broadcast": (
        "%(subject)s",
        "%(text)s",
        _("Open the post: %(url)s/t/%(tweet_id)s"),
        _(
            "A leader has notified the members of this group. Stop such e-mails, also those for "
            "the whole site:\n%(unsubscribe_url)s"
        ),
    ),
    "digest": (
        _("Last week on %(site)s"),
        _("Hello @%(username)s,"),
        _("Here is what members posted on %(site)s while you were away."),
        "%(text)s",
        _("Read everything: %(url)s/home"),
        _(
            "You get this e-mail once a week while you do not visit the site. Stop it:\n"
            "%(unsubscribe_url)s"
        ),
    ),
    "auto_deletion": (
        _("Your old posts on %(site)s will be deleted"),
        _("Automatic deletion was turned on or changed for @%(username)s. It begins in 24 hours."),
        _(
            "If it was not you, turn it off here, and change your password. A new password alone "
            "does not stop it: %(url)s/settings/auto-deletion"
        ),
    ),
    "rule_restored": (
        _("Check your automatic deletion on %(site)s"),
        _(
            "The site was restored from a backup in which automatic deletion was on for "
            "@%(username)s. Deleting resumes 24 hours after the restore."
        ),
        _(
            "If you turned it off or changed it after that backup, do so again: "
            "%(url)s/settings/auto-deletion"
        ),
    ),
    "old_backup": (
        _("%(site)s has no recent backup"),
        _("Hello @%(username)s,"),
        _(
            "The site knows of no backup from the last two days. If the server breaks, everything "
            "since the last backup is lost. Ask your operator to make a backup now, and to find "
            "out why the nightly one fails."
        ),
        _("You get this e-mail because you are an administrator, and at most once a day."),
    ),
    "waiting": (
        _("Moderation on %(site)s: %(summary)s"),
        _("Hello @%(username)s,"),
        _("This work waits for a moderator:"),
        "%(links)s",
        _("You get this e-mail because you are a moderator, and at most once in ten minutes."),
    ),
}
