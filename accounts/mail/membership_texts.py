"""The texts of the mails about leaving, suspensions, appeals and roles."""

from django.utils.translation import gettext_lazy as _

# These mails go to the other administrators. Their `QueuedMail.username` fills `%(member)s`.
ADMIN_ADDED, ADMIN_REMOVED = "admin_added", "admin_removed"
DATA_LINK = "data_link"

_ROLE_SUBJECT = _("Your role on %(site)s has changed")
_OPEN_ADMIN_TEXT = _("Your settings have the link to the admin: %(url)s/settings")
_QUESTIONS_TEXT = _("If you have questions, write to us: %(url)s/about/contact")
_READ_DECISIONS_TEXT = _("Log in to read more: %(url)s/settings/moderation")
_CHECK_TEXT = _(
    "If you did not expect this, check the roles and the log in the admin: %(admin_url)s"
)

MEMBERSHIP_TEXTS = {
    "left": (
        _("Your membership of %(site)s has ended"),
        _(
            "The account @%(username)s was marked as left, and can no longer log in. This does not "
            "delete its posts and messages."
        ),
        _(
            "To get a copy of your data, to have it deleted, or to object, ask the site's "
            "administrators: %(url)s/about/contact"
        ),
    ),
    "readmitted": (
        _("You are a member of %(site)s again"),
        _("The account @%(username)s was readmitted, and can log in again: %(url)s/login"),
        _("If you did not ask for this, write to us: %(url)s/about/contact"),
    ),
    "readmitted_suspended": (
        _("You are a member of %(site)s again"),
        _(
            "The account @%(username)s was readmitted, but it is still suspended. Log in to read "
            "why, and to appeal: %(url)s/login"
        ),
        _("If you did not ask for this, write to us: %(url)s/about/contact"),
    ),
    "suspended": (
        _("Your account on %(site)s is suspended"),
        _(
            "Moderators have suspended the account @%(username)s. Log in to read their decision, "
            "and to appeal: %(url)s/login"
        ),
        _QUESTIONS_TEXT,
    ),
    "appeal_granted": (
        _("Your appeal on %(site)s was granted"),
        _("Moderators have granted the appeal of @%(username)s, and lifted their decision."),
        _READ_DECISIONS_TEXT,
    ),
    "appeal_refused": (
        _("Your appeal on %(site)s was refused"),
        _("Moderators have read the appeal of @%(username)s, and kept their decision."),
        _READ_DECISIONS_TEXT,
    ),
    DATA_LINK: (
        _("Your data from %(site)s"),
        _(
            "An administrator has sent you this link to the data of @%(username)s. Download your "
            "archive within seven days. You do not need to log in:"
        ),
        "%(url)s/your-data?link=%(link)s",
        _("Do not pass the link on, because the archive contains your direct messages."),
        _QUESTIONS_TEXT,
    ),
    "role_member": (
        _ROLE_SUBJECT,
        _("The account @%(username)s no longer has a role. It remains a member."),
        _QUESTIONS_TEXT,
    ),
    "role_moderator": (
        _ROLE_SUBJECT,
        _("The account @%(username)s is now a moderator."),
        _OPEN_ADMIN_TEXT,
        _QUESTIONS_TEXT,
    ),
    "role_administrator": (
        _ROLE_SUBJECT,
        _("The account @%(username)s is now an administrator."),
        _OPEN_ADMIN_TEXT,
        _QUESTIONS_TEXT,
    ),
    "role_other": (
        _ROLE_SUBJECT,
        _("The account @%(username)s has a new role."),
        _OPEN_ADMIN_TEXT,
        _QUESTIONS_TEXT,
    ),
    ADMIN_ADDED: (
        _("A new administrator of %(site)s"),
        _("The account @%(member)s is now an administrator."),
        _CHECK_TEXT,
    ),
    ADMIN_REMOVED: (
        _("An administrator of %(site)s has lost that role"),
        _("The account @%(member)s is no longer an administrator."),
        _CHECK_TEXT,
    ),
}
