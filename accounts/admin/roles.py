"""Shows Django's groups as roles, and withdraws the invitations of staff who lose a permission."""

import re
from typing import Any

from django.contrib import admin
from django.contrib.auth import admin as auth_admin
from django.contrib.auth.models import Group, Permission
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from accounts import services
from accounts.admin.admission import warn_of_withdrawn_invitations
from common.database.transactions import atomic
from common.languages import ENGLISH, current_language
from common.permissions import MODERATORS_GROUP

_RIGHTS = {
    "view": pgettext_lazy("permission", "Can view"),
    "add": pgettext_lazy("permission", "Can add"),
    "change": pgettext_lazy("permission", "Can change"),
    "delete": pgettext_lazy("permission", "Can delete"),
}

admin.site.unregister(Group)
# A proxy model would need permissions of its own. Members know `MemberGroup` as groups.
Group._meta.verbose_name = gettext_lazy("role")
Group._meta.verbose_name_plural = gettext_lazy("roles")


@admin.register(Group)
class RoleAdmin(auth_admin.GroupAdmin):
    list_display = ("shown_name",)

    @admin.display(description=gettext_lazy("Role"))
    def shown_name(self, group: Group) -> str:
        return _("Moderators") if group.name == MODERATORS_GROUP else group.name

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
    """Names a permission, for which the database keeps the English name that it had at first.

    Only the models of the admin have translated names. The others' permissions open nothing, and
    appear as codes.
    """
    if current_language() == ENGLISH:
        return re.sub(r"\buser$", "member", str(permission).replace("tweet", "post"))
    model, right = permission.content_type.model_class(), permission.codename.partition("_")[0]
    if model and admin.site.is_registered(model) and right in _RIGHTS:
        return f"{permission.content_type} | {_RIGHTS[right]}"
    return f"{permission.content_type.app_label}.{permission.codename}"
