"""The admin page that lists the moderation log."""

from django.contrib import admin
from django.db.models import OuterRef, Q, QuerySet, Subquery
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from common.admin import LargeTableAdmin, format_admin_time
from common.ids import parse_id_unless_username
from grpc_services.clients import enforcement
from moderation import permissions
from moderation.admin.forms import moderator_of
from moderation.admin.log_details import describe
from moderation.models import Case, LogEntry


@admin.register(LogEntry)
class LogAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["logentry"]
    actions = None
    list_display = ("time", "moderator", "step", "account", "content")
    fields = readonly_fields = ("time", "moderator", "step", "account", "full_detail")
    search_fields = ("moderator",)
    search_help_text = gettext_lazy(
        "The id or username of an account, or the username of a moderator"
    )

    @admin.display(description=gettext_lazy("Time"))
    def time(self, entry: LogEntry) -> str:
        return format_admin_time(entry.created_at)

    @admin.display(description=gettext_lazy("Account"))
    def account(self, entry: LogEntry) -> str:
        if not entry.user_id:
            return self.get_empty_value_display()
        name = getattr(entry, "username", None)
        if name is None:
            return _("%(name)s (deleted)") % {"name": entry.user_id}
        url = reverse("admin:moderation_case_change", args=[entry.user_id])
        return format_html('<a href="{}">@{}</a>', url, name)

    @admin.display(description=gettext_lazy("Detail"))
    def content(self, entry: LogEntry) -> str:
        return Truncator(self.full_detail(entry)).chars(160)

    @admin.display(description=gettext_lazy("Detail"))
    def full_detail(self, entry: LogEntry) -> str:
        return describe(entry) or self.get_empty_value_display()

    def get_queryset(self, request: HttpRequest) -> QuerySet[LogEntry]:
        names = Case.objects.filter(id=OuterRef("user_id")).values("username")
        entries = LogEntry.objects.annotate(username=Subquery(names))
        moderator = moderator_of(request)
        if permissions.read_case.allows(moderator, user_id=moderator.id):
            return entries
        return entries.exclude(user_id=moderator.id)

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[LogEntry], search_term: str
    ) -> tuple[QuerySet[LogEntry], bool]:
        term = search_term.strip().removeprefix("@")
        if not term:
            return queryset, False
        case_ids = Case.objects.filter(username__iexact=term).values_list("id", flat=True)
        user_id = (
            parse_id_unless_username(term) or case_ids.first() or enforcement.find_user_id(term)
        )
        of_account = Q(user_id=user_id) if user_id else Q()
        return queryset.filter(of_account | Q(moderator=term)), False
