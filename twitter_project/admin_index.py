"""Groups the admin's first page by purpose, instead of by Django's apps."""

from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

# For each group, the name and the purpose of its entries, by the label of their model.
_GROUPS = {
    gettext_lazy("People"): {
        "accounts.user": (
            gettext_lazy("Members"),
            gettext_lazy("Find a member, change a role, or help with a lost password."),
        ),
        "accounts.invitation": (
            gettext_lazy("Invitations"),
            gettext_lazy("Make a link with which people can join."),
        ),
        "accounts.application": (
            gettext_lazy("Applications"),
            gettext_lazy("Approve or refuse people who ask to join."),
        ),
    },
    gettext_lazy("Moderation"): {
        "moderation.case": (
            gettext_lazy("Reports"),
            gettext_lazy("Decide on reported posts and accounts, and on appeals."),
        ),
        "moderation.logentry": (
            pgettext_lazy("noun", "Log"),
            gettext_lazy("See what moderators have done, and when."),
        ),
    },
    gettext_lazy("The site"): {
        "accounts.siteprofile": (
            gettext_lazy("Name, logo and colour"),
            gettext_lazy("Choose how the site looks."),
        ),
        "accounts.sitepage": (
            gettext_lazy("Site pages"),
            gettext_lazy("Write the front page, the rules and other texts."),
        ),
        "accounts.announcement": (
            gettext_lazy("Announcements"),
            gettext_lazy("Show everybody a notice at the top of Home."),
        ),
        "accounts.digest": (
            gettext_lazy("Weekly digest"),
            gettext_lazy("E-mail the week's posts to members who stay away."),
        ),
    },
}


def regroup(apps: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Regroups Django's list of apps, which has only the models that the reader may open."""
    entries = {entry["model"]._meta.label_lower: entry for app in apps for entry in app["models"]}
    groups: list[dict[str, Any]] = []
    for title, texts in _GROUPS.items():
        models = [
            entries.pop(label) | {"name": name, "purpose": purpose}
            for label, (name, purpose) in texts.items()
            if label in entries
        ]
        groups.append({"name": title, "models": models})
    others = sorted(entries.values(), key=lambda entry: str(entry["name"]))
    groups.append({"name": _("More"), "models": others, "is_folded": True})
    return [group for group in groups if group["models"]]
