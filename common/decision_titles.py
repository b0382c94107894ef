"""The sentences that tell a member which decision moderators have made, on pages and in pushes."""

from django.utils.translation import gettext_lazy

# The keys are the kinds of actions, and the steps that follow an action.
DECISION_TITLES = {
    "warn": gettext_lazy("You were warned"),
    "sensitive": gettext_lazy("Posts were marked as sensitive"),
    "limit": gettext_lazy("Your account was hidden from search, trends and public lists"),
    "suspend": gettext_lazy("Your account was suspended"),
    "remove": gettext_lazy("Posts were removed"),
    "remove_media": gettext_lazy("Pictures were removed"),
    "remove_preview": gettext_lazy("Link previews were removed"),
    "undo": gettext_lazy("Moderators undid a decision about you"),
    "restore": gettext_lazy("Your account is no longer suspended"),
    "grant": gettext_lazy("Moderators granted your appeal"),
    "uphold": gettext_lazy("Moderators refused your appeal"),
}
