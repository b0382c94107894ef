"""Extends Django's group admin to withdraw the invitations of staff who lose a permission."""

import re
from typing import Any

from django.contrib import admin
from django.contrib.auth import admin as auth_admin
from django.contrib.auth.models import Group, Permission
from django.db.models import QuerySet
from django.http import HttpRequest

from accounts import services
from accounts.admin.admission import warn_of_withdrawn_invitations
from common.database.transactions import atomic

admin.site.unregister(Group)


@admin.register(Group)
class GroupAdmin(auth_admin.GroupAdmin):
    def formfield_for_manytomany(self, *args: Any, **kwargs: Any) -> Any:
        field: Any = super().formfield_for_manytomany(*args, **kwargs)
        field.label_from_instance = _format_permission
        return field

    def save_related(self, request: HttpRequest, form: Any, formsets: Any, change: bool) -> None:
        super().save_related(request, form, formsets, change)
        warn_of_withdrawn_invitations(request, services.withdraw_unauthorized_invitations())

    def delete_model(self, request: HttpRequest, obj: Group) -> None:
        super().delete_model(request, obj)
        warn_of_withdrawn_invitations(request, services.withdraw_unauthorized_invitations())

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[Group]) -> None:
        with atomic("accounts"):
            super().delete_queryset(request, queryset)
            warn_of_withdrawn_invitations(request, services.withdraw_unauthorized_invitations())


def _format_permission(permission: Permission) -> str:
    """Updates the name, because the database keeps the one that its model had at first."""
    return re.sub(r"\buser$", "member", str(permission).replace("tweet", "post"))
