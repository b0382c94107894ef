"""Groups the admin's first page by purpose, instead of by Django's apps."""

from typing import Any

# For each group, the name and the purpose of its entries, by the label of their model.
_GROUPS = {
    "People": {
        "accounts.user": ("Members", "Find a member, change a role, or help with a lost password."),
        "accounts.invitation": ("Invitations", "Make a link with which people can join."),
        "accounts.application": ("Applications", "Approve or refuse people who ask to join."),
    },
    "Moderation": {
        "moderation.case": ("Reports", "Decide on reported posts and accounts, and on appeals."),
        "moderation.logentry": ("Log", "See what moderators have done, and when."),
    },
    "The site": {
        "accounts.siteprofile": ("Name, logo and colour", "Choose how the site looks."),
        "accounts.sitepage": ("Site pages", "Write the front page, the rules and other texts."),
        "accounts.announcement": ("Announcements", "Show everybody a notice at the top of Home."),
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
    groups.append({"name": "More", "models": others, "is_folded": True})
    return [group for group in groups if group["models"]]
