"""The fixed texts of the moderators' log. It stores English, and the admin translates them."""

from django.utils.translation import gettext_noop, pgettext_lazy

# English shows the stored codes, and other languages show words.
STEP_LABELS = {
    # Translators: A moderator dismissed the reports.
    "dismiss": pgettext_lazy("a code in the log; use words", "dismiss"),
    "warn": pgettext_lazy("a code in the log; use words", "warn"),
    # Translators: A moderator marked posts as sensitive.
    "sensitive": pgettext_lazy("a code in the log; use words", "sensitive"),
    # Translators: A moderator hid an account from search, trends and public lists.
    "limit": pgettext_lazy("a code in the log; use words", "limit"),
    "suspend": pgettext_lazy("a code in the log; use words", "suspend"),
    # Translators: A moderator removed posts.
    "remove": pgettext_lazy("a code in the log; use words", "remove"),
    "remove_media": pgettext_lazy("a code in the log; use words", "remove_media"),
    "remove_preview": pgettext_lazy("a code in the log; use words", "remove_preview"),
    "undo": pgettext_lazy("a code in the log; use words", "undo"),
    # Translators: A moderator kept a decision after an appeal.
    "uphold": pgettext_lazy("a code in the log; use words", "uphold"),
    # Translators: A moderator granted an appeal.
    "grant": pgettext_lazy("a code in the log; use words", "grant"),
    # Translators: A moderator ended a suspension.
    "restore": pgettext_lazy("a code in the log; use words", "restore"),
    # Translators: A moderator wrote a note.
    "note": pgettext_lazy("a code in the log; use words", "note"),
    "open_messages": pgettext_lazy("a code in the log; use words", "open_messages"),
    "hide_trend": pgettext_lazy("a code in the log; use words", "hide_trend"),
    "show_trend": pgettext_lazy("a code in the log; use words", "show_trend"),
    # Translators: A moderator saved a rule for a domain.
    "set_domain": pgettext_lazy("a code in the log; use words", "set_domain"),
    # Translators: A moderator deleted a rule for a domain.
    "lift_domain": pgettext_lazy("a code in the log; use words", "lift_domain"),
    "rename": pgettext_lazy("a code in the log; use words", "rename"),
    # Translators: A moderator revoked former usernames.
    "revoke_names": pgettext_lazy("a code in the log; use words", "revoke_names"),
    "mark_as_left": pgettext_lazy("a code in the log; use words", "mark_as_left"),
    "readmit": pgettext_lazy("a code in the log; use words", "readmit"),
    "delete_account": pgettext_lazy("a code in the log; use words", "delete_account"),
    "send_data": pgettext_lazy("a code in the log; use words", "send_data"),
    "set_role": pgettext_lazy("a code in the log; use words", "set_role"),
    "change_access": pgettext_lazy("a code in the log; use words", "change_access"),
    "notify_everybody": pgettext_lazy("a code in the log; use words", "notify_everybody"),
}
# The details of the step `change_access`: see `accounts.services.interventions`.
ACCESS_CHANGES = (
    gettext_noop("changed email"),
    gettext_noop("trusted email"),
    gettext_noop("removed factors"),
    gettext_noop("disabled password"),
    gettext_noop("unlinked single sign-on"),
    gettext_noop("linked single sign-on"),
    gettext_noop("made a password link"),
)
