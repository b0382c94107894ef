"""The admin's read-only pages of notifications."""

from datetime import datetime

from django.contrib import admin
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext_lazy, pgettext_lazy

from common.admin import LargeTableAdmin
from common.ids import created_at, parse_id
from notifications import permissions
from notifications.models import KINDS, Notification, State


@admin.register(Notification)
class NotificationAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["notification"]
    actions = None
    list_display = ("id", "user_id", "kind", "actor_id", "about", "state", "notified_at")
    list_select_related = ("group",)
    search_fields = ("user_id",)
    search_help_text = gettext_lazy("The id of the recipient or of the actor")

    def get_queryset(self, request: HttpRequest) -> QuerySet[Notification]:
        """Omits notifications about closed reports, so reported staff cannot identify reporters."""
        return Notification.objects.exclude(kind="report").order_by("-id")

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[Notification], search_term: str
    ) -> tuple[QuerySet[Notification], bool]:
        term = search_term.strip()
        if not term:
            return queryset, False
        id = parse_id(term)
        received = Q(user_id=id, kind__in=KINDS, state=State.SHOWN)  # matches the index
        return queryset.filter(received | Q(actor_id=id)), False

    @admin.display(description=pgettext_lazy("its subject", "About"))
    def about(self, notification: Notification) -> int:
        return notification.group.subject_id

    @admin.display(description=gettext_lazy("Notified at"))
    def notified_at(self, notification: Notification) -> datetime:
        return created_at(notification.id)
