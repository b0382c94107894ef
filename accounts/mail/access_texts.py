"""The texts of the mails about joining, passwords, addresses and single sign-on."""

from django.utils.translation import gettext_lazy as _

_CONFIRM_TEXT = _(
    "Confirm this address within three days. The page asks you to log in:\n\n"
    "%(url)s/settings/email/confirm?link=%(link)s"
)
_RELEASE_TEXT = _(
    "If @%(username)s is not your account, take your address off it. You can then register with "
    "it:\n\n"
    "%(url)s/release?link=%(link)s"
)
_SSO_ONLY_TEXT = _(
    "Somebody asked for a new password for @%(username)s. That account logs in only by single "
    "sign-on:\n\n"
    "%(url)s/login\n\n"
    "If you cannot log in there, write to us: %(url)s/about/contact"
)

ACCESS_TEXTS = {
    "reset": (
        _("A new password for %(site)s"),
        _("Hello @%(username)s,"),
        _("somebody, hopefully you, asked for a new password. Choose it here within an hour:"),
        "%(url)s/forgot?link=%(reset_link)s",
        _(
            "The link works once. If it was not you, ignore this e-mail: your password stays as it "
            "is."
        ),
    ),
    "first_reset": (
        _("A new password for %(site)s"),
        _("Somebody asked for a new password for @%(username)s, which has this address."),
        _("If it is your account, choose the password here within an hour:"),
        "%(url)s/forgot?link=%(reset_link)s",
        _RELEASE_TEXT,
    ),
    "no_reset": (
        _("Your address is not confirmed on %(site)s"),
        _(
            "Somebody asked for a new password for @%(username)s. That account has not confirmed "
            "this address, so this e-mail has no link for a new password."
        ),
        _(
            "If it is your account and you are still logged in somewhere, confirm the address in "
            "its settings, then ask again. Otherwise ask a moderator: %(url)s/about/contact"
        ),
        _RELEASE_TEXT,
    ),
    "sso_only": (_("How to log in to %(site)s"), _SSO_ONLY_TEXT),
    "sso_only_unconfirmed": (_("How to log in to %(site)s"), _SSO_ONLY_TEXT, _RELEASE_TEXT),
    "linking": (
        _("Link your account on %(site)s to single sign-on"),
        _(
            "Somebody gave the password of @%(username)s, and asked to link the account to their "
            "log-in at your organization."
        ),
        _("If it was you, open this link within an hour, in the browser in which you asked:"),
        "%(url)s/login/sso/link?link=%(link)s",
        _(
            "If it was not you, somebody else knows your password. Do not pass this link on, and "
            "change the password: %(url)s/settings/password"
        ),
        _("If you cannot log in, write to us: %(url)s/about/contact"),
    ),
    "linked": (
        _("Your account on %(site)s now uses single sign-on"),
        _(
            "The account @%(username)s was linked to a log-in at your organization, and its "
            "earlier sessions were ended."
        ),
        _("If you did not ask for this, write to us at once: %(url)s/about/contact"),
    ),
    "unlinked": (
        _("Your account on %(site)s no longer uses single sign-on"),
        _("The site's operator unlinked @%(username)s from its log-in at your organization."),
        _("If the site has passwords, you can choose one here: %(url)s/forgot"),
        _("Otherwise write to us: %(url)s/about/contact"),
    ),
    "unlinked_by_staff": (
        _("Your account on %(site)s no longer uses single sign-on"),
        _(
            "An administrator unlinked @%(username)s from its log-in at your organization, and "
            "ended its sessions."
        ),
        _("If you did not ask for this, write to us: %(url)s/about/contact"),
    ),
    "registered": (
        _("Confirm your address for %(site)s"),
        _("The account @%(username)s was registered with this address."),
        _CONFIRM_TEXT,
        _RELEASE_TEXT,
    ),
    "corrected": (
        _("Confirm your address for %(site)s"),
        _("An administrator gave the account @%(username)s this address."),
        _CONFIRM_TEXT,
        _RELEASE_TEXT,
    ),
    "confirm": (
        _("Confirm your address for %(site)s"),
        _("The account @%(username)s wants to use this address."),
        _CONFIRM_TEXT,
        _(
            "Until then, log in as before. If @%(username)s is not your account, ignore this "
            "e-mail."
        ),
    ),
    "changing": (
        _("Your address on %(site)s is about to change"),
        _("Somebody with the password of @%(username)s asked to change its e-mail address."),
        _("If it was not you, choose a new password now. That stops the change: %(url)s/forgot"),
    ),
    "changing_by_sso": (
        _("Your address on %(site)s is about to change"),
        _("Somebody who logged in as @%(username)s asked to change its e-mail address."),
        _(
            "If it was not you, cancel the change, and change your password at your organization: "
            "%(url)s/settings/email"
        ),
    ),
    "changed": (
        _("Your address on %(site)s has changed"),
        _("The account @%(username)s now has another e-mail address."),
        _("If you did not change it, write to us: %(url)s/about/contact"),
    ),
    "reclaimable": (
        _("Your address on %(site)s has changed"),
        _("The account @%(username)s now has another e-mail address."),
        _("This was not me: take the account back within 14 days of the change:"),
        "%(url)s/reclaim?link=%(link)s",
        _("If you changed it yourself, delete this e-mail, because its link opens your account."),
    ),
    "reclaimed": (
        _("Your address on %(site)s was changed back"),
        _(
            "The owner of an earlier address of @%(username)s has taken the account back, and has "
            "chosen a new password."
        ),
        _("If it is your account, write to us: %(url)s/about/contact"),
    ),
    "changed_by_staff": (
        _("Your address on %(site)s has changed"),
        _("An administrator gave @%(username)s another e-mail address, and ended its sessions."),
        _("If you did not ask for this, write to us: %(url)s/about/contact"),
    ),
    "password_disabled": (
        _("Your password on %(site)s no longer works"),
        _(
            "An administrator disabled the password of @%(username)s, because somebody else may "
            "know it, and ended the account's sessions. They have a link with which you choose a "
            "new one."
        ),
        _("If you did not ask for this, write to us: %(url)s/about/contact"),
    ),
    "password_changed": (
        _("Your password on %(site)s has changed"),
        _(
            "The account @%(username)s has a new password, and its devices and apps were logged "
            "out."
        ),
        _("If it was not you, choose another password now: %(url)s/forgot"),
    ),
    "password_link": (
        _("A password link for your account on %(site)s"),
        _(
            "An administrator made a link that sets a new password for @%(username)s, and ended "
            "the account's sessions. The link works once, within 24 hours."
        ),
        _(
            "If you did not ask for it, log in and change your password. That voids the link: "
            "%(url)s/settings/password"
        ),
        _("If you cannot log in, write to us: %(url)s/about/contact"),
    ),
    "renamed": (
        _("Your username on %(site)s has changed"),
        _("Your account is now @%(username)s. Log in with this name, or with your e-mail address."),
        _("If you did not change it, a moderator may have. You can ask us: %(url)s/about/contact"),
        _("If no moderator did, change your password: %(url)s/settings/password"),
    ),
    "moved": (
        _("Your account on %(site)s has moved"),
        _("The followers of @%(username)s are being moved to an account on another server."),
        _(
            "If you did not start this, remove the notice at once, which stops the move where it "
            "has not arrived yet: %(url)s/settings/move"
        ),
        _("Then change your password, and write to us: %(url)s/about/contact"),
    ),
    "approved": (
        _("Welcome to %(site)s"),
        _("Your account @%(username)s is approved, and you can log in."),
        _CONFIRM_TEXT,
        _RELEASE_TEXT,
    ),
    "approved_verified": (
        _("Welcome to %(site)s"),
        _("Your account @%(username)s is approved, and you can log in: %(url)s/login"),
    ),
    "refused": (
        _("Your application to %(site)s"),
        _("The application for the account @%(username)s was not approved. We have deleted it."),
        _("If you have questions, write to us: %(url)s/about/contact"),
    ),
}
