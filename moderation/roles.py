"""The predefined group of Django's permissions for moderators."""

from django.apps import apps
from django.contrib.auth.management import create_permissions
from django.contrib.auth.models import Group, Permission

from common.database.transactions import alias, atomic
from common.permissions import MODERATORS_GROUP

_PERMISSIONS = {
    "moderation": ("view_case", "change_case", "view_logentry"),
    "accounts": ("view_user", "change_user", "view_application", "change_application"),
    "tweets": ("view_tweet", "delete_tweet"),
    "media": ("view_media", "delete_media"),
}


def create_group(using: str) -> None:
    """Creates the moderators' group after migrations. An existing group is left unchanged."""
    if using != alias("accounts"):
        return
    with atomic("accounts"):
        group, is_new = Group.objects.get_or_create(name=MODERATORS_GROUP)
        if not is_new:
            return
        for app, names in _PERMISSIONS.items():
            create_permissions(apps.get_app_config(app), verbosity=0, using=using)
            group.permissions.add(
                *Permission.objects.filter(content_type__app_label=app, codename__in=names)
            )
