"""The moderation queue: one row for each reported user, the longest waiting first."""

from collections.abc import Callable, Iterator, Sequence
from typing import Any

from django.contrib import admin, messages
from django.contrib.admin.views.main import ChangeList
from django.core.exceptions import PermissionDenied
from django.db.models import F, OuterRef, Q, QuerySet, Subquery
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import URLPattern, path
from django.utils.text import Truncator
from django.utils.timesince import timesince
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext, pgettext_lazy

from common.admin import LargeTableAdmin
from common.errors import ServiceError, Unavailable
from common.fediverse.handles import is_handle
from common.ids import new_id, parse_id_unless_username
from grpc_services.clients import enforcement
from moderation import permissions
from moderation.admin import case_page, messages_page
from moderation.admin.forms import DecisionForm, moderator_of
from moderation.models import (
    APPEAL_TEXT_COLUMN,
    APPEALED_AT_COLUMN,
    HAS_OPEN_APPEALS,
    OPEN_APPEAL,
    Action,
    Case,
    Reason,
    Snapshot,
)

_EXCERPT_LENGTH = 140
_WITH_APPEAL = "answered"  # the value of `state` in the queue's URL


class StateFilter(admin.SimpleListFilter):
    """Shows the waiting cases by default. A search finds the others, too."""

    title = gettext_lazy("state")
    parameter_name = "state"

    def lookups(
        self, request: HttpRequest, model_admin: admin.ModelAdmin[Case]
    ) -> Sequence[tuple[str, str]]:
        return [(_WITH_APPEAL, _("With an appeal")), ("closed", pgettext("cases", "Closed"))]

    def choices(self, changelist: ChangeList) -> Iterator[Any]:
        default, *others = super().choices(changelist)
        yield {**default, "display": pgettext("cases", "Waiting")}
        yield from others

    def queryset(self, request: HttpRequest, queryset: QuerySet[Case]) -> QuerySet[Case]:
        if self.value() == "closed":
            return queryset.filter(waiting_since=None)
        waiting_cases = queryset.exclude(waiting_since=None)
        if self.value() == _WITH_APPEAL:
            return waiting_cases.filter(HAS_OPEN_APPEALS)
        return queryset if request.GET.get("q") else waiting_cases


class Queue(ChangeList):
    """A page of cases, each with the text of a reported tweet or profile and of an appeal.

    It leaves out direct messages, which only the case's own page shows.
    """

    def get_results(self, request: HttpRequest) -> None:
        super().get_results(request)
        copies = Snapshot.objects.filter(
            report__case=OuterRef("pk"), report__closed_at=None, is_message=False
        ).order_by(F("tweet_id").desc(nulls_last=True))
        cases = list(self.result_list)
        reported_cases = Case.objects.filter(id__in=[case.id for case in cases if case.num_reports])
        texts = dict(reported_cases.values_list("id", Subquery(copies.values("text")[:1])))
        # This is a separate query because a subquery with a limit would make PostgreSQL scan all
        # actions for each case.
        appeal_case_ids = [case.id for case in cases if case.num_appeals]
        appeals = Action.objects.filter(OPEN_APPEAL, case__in=appeal_case_ids)
        appeal_texts = dict(
            appeals.order_by(APPEALED_AT_COLUMN).values_list("case_id", APPEAL_TEXT_COLUMN)
        )
        for case in cases:
            case.reported_text, case.appeal = texts.get(case.id), appeal_texts.get(case.id)
        self.result_list = cases


@admin.register(Case)
class QueueAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["case"]
    list_display = ("account", "excerpt", "open_work", "waiting")
    list_filter = (StateFilter,)
    show_facets = admin.ShowFacets.NEVER
    search_fields = ("username",)
    search_help_text = gettext_lazy("An id, or the start of a username; finds closed cases, too")
    actions = ("decide",)

    @admin.display(description=gettext_lazy("Account"))
    def account(self, case: Case) -> str:
        return _("%(name)s (deleted)") % {"name": case} if case.is_deleted else str(case)

    @admin.display(description=gettext_lazy("Excerpt"))
    def excerpt(self, case: Case) -> str:
        appeal, text = getattr(case, "appeal", None), getattr(case, "reported_text", None)
        if appeal and not text:
            text = _("Appeal: %(text)s") % {"text": appeal}
        return Truncator(text or "").chars(_EXCERPT_LENGTH)

    @admin.display(description=pgettext_lazy("reports and appeals", "Open"))
    def open_work(self, case: Case) -> str:
        work = []
        if case.num_reports:
            reasons = "; ".join(_(Reason(reason).label) for reason in case.reasons.split(", "))
            text = ngettext(
                "%(num)s report: %(reasons)s.", "%(num)s reports: %(reasons)s.", case.num_reports
            )
            work.append(text % {"num": case.num_reports, "reasons": reasons})
        if case.num_appeals:
            text = ngettext("%(num)s appeal.", "%(num)s appeals.", case.num_appeals)
            work.append(text % {"num": case.num_appeals})
        return " ".join(work)

    @admin.display(description=gettext_lazy("Waiting for"))
    def waiting(self, case: Case) -> str:
        return timesince(case.waiting_since, depth=1) if case.waiting_since else ""

    def get_changelist(self, request: HttpRequest, **kwargs: object) -> type[ChangeList]:
        return Queue

    def get_ordering(self, request: HttpRequest) -> tuple[str, ...]:
        return ("waiting_since",)

    def get_queryset(self, request: HttpRequest) -> QuerySet[Case]:
        moderator = moderator_of(request)
        if permissions.read_case.allows(moderator, user_id=moderator.id):
            return Case.objects.all()
        return Case.objects.exclude(id=moderator.id)

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[Case], search_term: str
    ) -> tuple[QuerySet[Case], bool]:
        term = search_term.strip().removeprefix("@")
        if id := parse_id_unless_username(term):
            return queryset.filter(id=id), False
        if not term:
            return queryset, False
        owner_id = enforcement.find_user_id(term) or 0  # the term may be a former name
        return queryset.filter(Q(username__istartswith=term) | Q(id=owner_id)), False

    def changelist_view(
        self, request: HttpRequest, extra_context: dict[str, Any] | None = None
    ) -> HttpResponse:
        return super().changelist_view(request, {"title": _("Reports")})

    def change_view(
        self, request: HttpRequest, object_id: str, *args: Any, **kwargs: Any
    ) -> HttpResponse:
        """Serves a case's page.

        It replaces Django's view, which runs in a transaction and therefore cannot call other
        services.
        """
        may_change = self.has_change_permission(request)
        if not (may_change if request.method == "POST" else self.has_view_permission(request)):
            raise PermissionDenied
        may_open = permissions.open_messages.allows(moderator_of(request))
        return self._respond(
            case_page.respond, request, object_id, may_change=may_change, may_open=may_open
        )

    def get_urls(self) -> list[URLPattern]:
        view = self.admin_site.admin_view(self.messages_view)
        return [
            path("<str:object_id>/messages/", view, name="moderation_case_messages"),
            *super().get_urls(),
        ]

    def messages_view(self, request: HttpRequest, object_id: str) -> HttpResponse:
        if not permissions.open_messages.allows(moderator_of(request)):
            raise PermissionDenied
        return self._respond(messages_page.respond, request, object_id)

    def _respond(
        self, page: Callable[..., HttpResponse], request: HttpRequest, object_id: str, **flags: bool
    ) -> HttpResponse:
        context = self.admin_site.each_context(request) | flags
        try:
            return page(request, object_id, context)
        except Unavailable:
            context["title"] = _("A service is down. Try again in a moment.")
            return render(request, "admin/base_site.html", context, status=503)

    @admin.action(
        description=gettext_lazy("Decide on the selected accounts…"), permissions=["change"]
    )
    def decide(self, request: HttpRequest, queryset: QuerySet[Case]) -> HttpResponse | None:
        """Asks for the action, and then takes it for each account."""
        cases = list(queryset)
        data = request.POST if "seen" in request.POST else None
        form = DecisionForm(data, initial={"seen": new_id(), "reason": _common_reason(cases)})
        if not form.is_valid():
            context = {"title": _("Decide on several accounts"), "cases": cases, "form": form}
            context["has_remote_person"] = any(is_handle(case.username) for case in cases)
            return render(
                request, "moderation/bulk.html", self.admin_site.each_context(request) | context
            )
        moderator = moderator_of(request)
        for case in cases:
            try:
                actions = form.apply(moderator, case.id)
            except ServiceError as error:
                messages.error(request, f"{case}: {error.message}.")
            else:
                for action in actions:
                    case_page.add_confirmation(request, case, action)
        return None


def _common_reason(cases: Sequence[Case]) -> str:
    """Returns the cases' main reason if they all have the same, or else an empty string."""
    reasons = {case.main_reason for case in cases}
    return reasons.pop() if len(reasons) == 1 else ""
