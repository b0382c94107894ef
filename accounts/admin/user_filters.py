"""The filters of the list of members."""

from collections.abc import Sequence

from django.contrib import admin
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext

from accounts.models import User
from accounts.selectors.roles import CUSTOM, MEMBER, format_role, list_roles

_CONDITION_BY_STATE = {
    "active": Q(suspended_at=None, left_at=None, handle=None),
    "left": Q(left_at__isnull=False),
    "suspended": Q(suspended_at__isnull=False),
}


class RoleFilter(admin.SimpleListFilter):
    title = gettext_lazy("role")
    parameter_name = "role"

    def lookups(
        self, request: HttpRequest, model_admin: admin.ModelAdmin[User]
    ) -> Sequence[tuple[str, str]]:
        return [(role, format_role(role)) for role in (*list_roles(), CUSTOM)]

    def queryset(self, request: HttpRequest, queryset: QuerySet[User]) -> QuerySet[User]:
        role = self.value()
        if role not in dict(self.lookup_choices):
            return queryset.none() if role else queryset
        if role not in (MEMBER, CUSTOM):
            queryset = queryset.filter(is_staff=True)  # this has an index
        return queryset.filter(Q(role=role), handle=None)


class StateFilter(admin.SimpleListFilter):
    title = gettext_lazy("state")
    parameter_name = "state"

    def lookups(
        self, request: HttpRequest, model_admin: admin.ModelAdmin[User]
    ) -> Sequence[tuple[str, str]]:
        return [
            ("active", pgettext("state", "Active")),
            ("left", _("Has left")),
            ("suspended", pgettext("state", "Suspended")),
        ]

    def queryset(self, request: HttpRequest, queryset: QuerySet[User]) -> QuerySet[User]:
        return queryset.filter(_CONDITION_BY_STATE.get(self.value() or "", Q()))
