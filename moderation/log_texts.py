"""The codes and facts that the moderators' log stores, and the labels of the codes."""

from typing import TypedDict

from django.utils.translation import gettext_lazy, gettext_noop, pgettext_lazy


class Facts(TypedDict, total=False):
    """The values of an entry, which `moderation.admin.log_details` puts into words."""

    action_id: int
    kind: str  # of the action that the entry undoes, upholds or lifts
    refusal: str  # the English message of the error that made the action fail
    num_closed: int
    reason: str
    ends_at: str  # in ISO 8601
    tweet_ids: list[int]
    tweet_id: int
    num_shown: int  # direct messages, from `first_id` to `last_id`
    first_id: str
    last_id: str
    old_role: str  # the English name of a role, or the name of a group
    new_role: str


STEP_LABELS = {
    "dismiss": pgettext_lazy("what a moderator did", "Dismissed the reports"),
    "warn": pgettext_lazy("what a moderator did", "Warned"),
    "sensitive": pgettext_lazy("what a moderator did", "Marked posts as sensitive"),
    "limit": pgettext_lazy("what a moderator did", "Hid the account"),
    "suspend": pgettext_lazy("what a moderator did", "Suspended the account"),
    "remove": pgettext_lazy("what a moderator did", "Removed posts"),
    "remove_media": pgettext_lazy("what a moderator did", "Removed attachments"),
    "remove_preview": pgettext_lazy("what a moderator did", "Removed link previews"),
    "undo": pgettext_lazy("what a moderator did", "Undid a decision"),
    "uphold": pgettext_lazy("what a moderator did", "Kept a decision"),
    "grant": pgettext_lazy("what a moderator did", "Granted an appeal"),
    "restore": pgettext_lazy("what a moderator did", "Restored the account"),
    "note": pgettext_lazy("what a moderator did", "Wrote a note"),
    "open_messages": pgettext_lazy("what a moderator did", "Opened direct messages"),
    "hide_trend": pgettext_lazy("what a moderator did", "Hid a trend"),
    "show_trend": pgettext_lazy("what a moderator did", "Showed a trend again"),
    "set_domain": pgettext_lazy("what a moderator did", "Saved a rule for a domain"),
    "lift_domain": pgettext_lazy("what a moderator did", "Deleted a rule for a domain"),
    "rename": pgettext_lazy("what a moderator did", "Changed the username"),
    "revoke_names": pgettext_lazy("what a moderator did", "Revoked former usernames"),
    "mark_as_left": pgettext_lazy("what a moderator did", "Marked as left"),
    "readmit": pgettext_lazy("what a moderator did", "Readmitted"),
    "delete_account": pgettext_lazy("what a moderator did", "Deleted the account"),
    "send_data": pgettext_lazy("what a moderator did", "Sent their data"),
    "set_role": pgettext_lazy("what a moderator did", "Changed the role"),
    "change_access": pgettext_lazy("what a moderator did", "Changed how they log in"),
    "notify_everybody": pgettext_lazy("what a moderator did", "Notified everybody"),
    "remind": pgettext_lazy("what a moderator did", "Reminded those who had not answered"),
    "start_digest": pgettext_lazy("what a moderator did", "Turned the weekly digest on"),
    "stop_digest": pgettext_lazy("what a moderator did", "Turned the weekly digest off"),
    "add_to_group": pgettext_lazy("what a moderator did", "Added to a group"),
    "set_claim": pgettext_lazy("what a moderator did", "Changed the claim of a group"),
}
# The codes in the details of `set_domain` and `lift_domain`: see `federation.services.rules`.
RULE_LABELS = {
    "no restriction": gettext_lazy("No restriction"),
    "silence": pgettext_lazy("severity", "Silence"),
    "suspend": pgettext_lazy("severity", "Suspend"),
    "allow": pgettext_lazy("rule for a domain", "Allow"),
    "reject media": pgettext_lazy("rule for a domain", "Reject media"),
    "reject reports": pgettext_lazy("rule for a domain", "Reject reports"),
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
