"""The texts of the mails about two-step log-in."""

from django.utils.translation import gettext_lazy as _

_SECURITY_TEXT = _(
    "If it was not you, change the password with which you log in, and check your second "
    "factors:\n\n"
    "%(url)s/settings/security\n\n"
    "If you cannot log in, write to us: %(url)s/about/contact"
)


FACTOR_TEXTS = {
    "two_factor_on": (
        _("Two-step log-in is on for %(site)s"),
        _("The account @%(username)s now needs a second factor to log in."),
        _SECURITY_TEXT,
    ),
    "factor_reclaimable": (
        _("Two-step log-in is on for %(site)s"),
        _("The account @%(username)s now needs a second factor to log in."),
        _("This was not me: take the account back within 14 days of the change:"),
        "%(url)s/reclaim?link=%(link)s",
        _("If you changed it yourself, delete this e-mail, because its link opens your account."),
    ),
    "two_factor_off": (
        _("Two-step log-in is off for %(site)s"),
        _("All second factors of @%(username)s were removed. A log-in no longer asks for one."),
        _SECURITY_TEXT,
    ),
    "authenticator_added": (
        _("A new authenticator app for %(site)s"),
        _("An authenticator app was set up for @%(username)s. It replaces any earlier one."),
        _SECURITY_TEXT,
    ),
    "passkey_added": (
        _("A new passkey for %(site)s"),
        _("A passkey was added to @%(username)s."),
        _SECURITY_TEXT,
    ),
    "factor_removed": (
        _("A second factor was removed on %(site)s"),
        _("A passkey or the authenticator app was removed from @%(username)s."),
        _SECURITY_TEXT,
    ),
    "codes_replaced": (
        _("New recovery codes for %(site)s"),
        _("The account @%(username)s has new recovery codes. The earlier ones no longer work."),
        _SECURITY_TEXT,
    ),
    "recovery_code_used": (
        _("A recovery code was used on %(site)s"),
        _("One of the recovery codes of @%(username)s was used. It does not work again."),
        _SECURITY_TEXT,
    ),
    "wrong_codes": (
        _("Wrong codes for your account on %(site)s"),
        _("Somebody with the password or a reset link of @%(username)s entered five wrong codes."),
        _SECURITY_TEXT,
    ),
    "factors_reset": (
        _("Your second factors on %(site)s were removed"),
        _("An administrator removed all second factors of @%(username)s, and ended its sessions."),
        _("Log in, and add a new factor: %(url)s/settings/security"),
        _("If you did not ask for this, write to us: %(url)s/about/contact"),
    ),
}
