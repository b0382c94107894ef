"""The lists of hosts, of their refused activities, and of the rules for their domains."""

from typing import Any, ClassVar

from django import forms
from django.conf import settings
from django.contrib import admin
from django.contrib.auth.decorators import permission_required
from django.db.models import Func, Model, OuterRef, Q, QuerySet, Subquery
from django.http import HttpRequest
from django.urls import URLPattern, path
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext, pgettext_lazy

from common.admin import LargeTableAdmin, format_admin_time, receive_upload
from common.errors import Invalid
from common.field_errors import name_problem
from common.languages import format_number
from federation import domain_lists, permissions
from federation.admin import host_page, importing
from federation.errors import REASONS
from federation.models import (
    Delivery,
    DomainRule,
    Follower,
    Host,
    Incoming,
    Lane,
    Refusal,
    SentFollow,
    Severity,
)
from federation.selectors import health, policies
from federation.services import rules
from federation.services.delivery import hosts, losses

_for_moderators = permission_required(permissions.MODERATE_PERMISSION, raise_exception=True)


def register(site: admin.AdminSite) -> None:
    site.register(Host, HostAdmin)
    site.register(DomainRule, DomainRuleAdmin)
    site.register(Refusal, RefusalAdmin)


class _ModeratorsAdmin(LargeTableAdmin):
    def has_module_permission(self, request: HttpRequest) -> bool:
        return request.user.has_perm(permissions.MODERATE_PERMISSION)

    def has_view_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return self.has_module_permission(request)

    def has_add_permission(self, request: HttpRequest) -> bool:
        return "add" in self.staff_may and self.has_module_permission(request)

    def has_change_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return "change" in self.staff_may and self.has_module_permission(request)

    def has_delete_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return "delete" in self.staff_may and self.has_module_permission(request)


class _StateFilter(admin.SimpleListFilter):
    title = gettext_lazy("state")
    parameter_name = "state"

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, str]]:
        return [
            ("reachable", pgettext("host", "Reachable")),
            ("failing", pgettext("host", "Failing")),
            ("dead", pgettext("host", "Dead")),
        ]

    def queryset(self, request: HttpRequest, queryset: QuerySet[Host]) -> QuerySet[Host]:
        return queryset.filter(health.host_conditions().get(self.value() or "", Q()))


def _count(rows: QuerySet[Any]) -> Subquery:
    return Subquery(rows.values(count=Func("id", function="COUNT")))


class HostAdmin(_ModeratorsAdmin):
    staff_may = permissions.STAFF_MAY["host"]
    actions = ("retry",)
    list_display = (
        "host",
        "state",
        "rule",
        "follows",
        "outgoing",
        "incoming",
        "paused_until",
        "last_error",
    )
    list_display_links = None
    list_filter = (_StateFilter,)
    ordering = ("name",)
    search_fields = ("name",)
    search_help_text = gettext_lazy("A part of a host's name")

    def get_changelist_instance(self, request: HttpRequest) -> Any:
        """Adds the numbers and the policy to the hosts of this page."""
        changelist = super().get_changelist_instance(request)
        by_name = {host.name: host for host in changelist.result_list}
        lane_ids = Lane.objects.filter(host=OuterRef(OuterRef("name"))).values("id")
        counts = Host.objects.filter(name__in=by_name).values(
            "name",
            num_follows=_count(Follower.objects.filter(actor__host=OuterRef("name")))
            + _count(SentFollow.objects.filter(actor__host=OuterRef("name"))),
            num_outgoing=_count(Delivery.objects.filter(lane_id__in=lane_ids)),
            num_incoming=_count(Incoming.objects.filter(lane_id__in=lane_ids)),
        )
        host_policies = policies.get_policies(by_name)
        for row in counts:
            vars(by_name[row["name"]]).update(row, policy=host_policies[row["name"]])
        return changelist

    def get_urls(self) -> list[URLPattern]:
        page = self.admin_site.admin_view(_for_moderators(host_page.render_page))
        return [path("named/<str:name>/", page, name="federation_host"), *super().get_urls()]

    @admin.display(description=gettext_lazy("Host"))
    def host(self, host: Host) -> str:
        return host_page.render_link(host.name)

    @admin.display(description=gettext_lazy("State"))
    def state(self, host: Host) -> str:
        return host_page.format_state(host)

    @admin.display(description=gettext_lazy("Rule"))
    def rule(self, host: Any) -> str:
        if host.policy.severity != Severity.NONE:
            return str(Severity(host.policy.severity).label)
        return "" if host.policy.may_talk else _("Not allowed")

    @admin.display(description=pgettext_lazy("noun", "Follows"))
    def follows(self, host: Any) -> int:
        return int(host.num_follows)

    @admin.display(description=pgettext_lazy("activities", "To send"))
    def outgoing(self, host: Any) -> int:
        return int(host.num_outgoing)

    @admin.display(description=pgettext_lazy("activities", "To apply"))
    def incoming(self, host: Any) -> int:
        return int(host.num_incoming)

    @admin.action(
        description=gettext_lazy("Try the selected hosts again now"), permissions=["view"]
    )
    def retry(self, request: HttpRequest, queryset: QuerySet[Host]) -> None:
        hosts.retry([host.name for host in queryset])
        self.message_user(request, _("Their deliveries are due again."))


class RefusalAdmin(_ModeratorsAdmin):
    staff_may = permissions.STAFF_MAY["refusal"]
    list_display = ("host_name", "reason", "explanation", "count", "latest")
    list_display_links = None
    ordering = ("-last_at",)
    search_fields = ("host", "reason")
    search_help_text = gettext_lazy("A part of a host's name, or a reason")

    @admin.display(description=gettext_lazy("Host"))
    def host_name(self, refusal: Refusal) -> str:
        return host_page.render_link(refusal.host) if refusal.host else _("(unknown hosts)")

    @admin.display(description=gettext_lazy("Explanation"))
    def explanation(self, refusal: Refusal) -> str:
        return _((REASONS | losses.REASONS).get(refusal.reason, ""))

    @admin.display(description=gettext_lazy("Latest"))
    def latest(self, refusal: Refusal) -> str:
        return format_admin_time(refusal.last_at)


class _RuleForm(forms.ModelForm):  # type: ignore[type-arg]
    # Holds the domain once the moderator has seen how many follows its suspension affects.
    confirmed_domain = forms.CharField(
        label=gettext_lazy("Confirmed domain"), required=False, widget=forms.HiddenInput
    )

    class Meta:
        model = DomainRule
        fields = (
            "domain",
            "severity",
            "is_allowed",
            "reject_media",
            "reject_reports",
            "public_comment",
        )
        help_texts: ClassVar = {
            "domain": gettext_lazy(
                "The rule also covers the subdomains that have no rule of their own."
            ),
            "severity": gettext_lazy(
                "Silencing hides the domain's people from search, trends and public lists. "
                "Suspending stops all exchange with it. Deleting the rule undoes either."
            ),
            "is_allowed": gettext_lazy(
                "With FEDERATION=listed, the site talks only to allowed domains."
            ),
            "reject_media": gettext_lazy(
                "Removes the avatars of its people, and turns images into links."
            ),
            "reject_reports": gettext_lazy(
                "Ignores the reports that its moderators and people send."
            ),
            "public_comment": gettext_lazy("Appears in exported lists."),
        }

    def clean_domain(self) -> str:
        try:
            return domain_lists.parse_domain(self.cleaned_data["domain"])
        except Invalid as error:
            problem = name_problem(pgettext("stands for: this entry", "This"), error.message)
            raise forms.ValidationError(f"{problem}.") from None

    def clean_is_allowed(self) -> bool:
        is_allowed: bool = self.cleaned_data["is_allowed"]
        if is_allowed and settings.MEMBERS_ONLY:
            raise forms.ValidationError(_("A members-only site cannot allow a domain."))
        if is_allowed and self.cleaned_data.get("severity") == Severity.SUSPEND:
            raise forms.ValidationError(_("A suspended domain cannot be allowed."))
        return is_allowed

    def clean(self) -> None:
        super().clean()
        values = self.cleaned_data
        domain = values.get("domain", self.instance.domain)
        is_new = not self.instance.pk or "severity" in self.changed_data
        if self.errors or not is_new or values["severity"] != Severity.SUSPEND:
            return
        count = policies.count_follows([domain]).get(domain)
        if count and values["confirmed_domain"] != domain:
            self.data = {name: self.data[name] for name in self.data} | {"confirmed_domain": domain}
            warning = ngettext(
                "This suspends %(num)s follow from %(domain)s. Save again to confirm.",
                "This suspends %(num)s follows from %(domain)s. Save again to confirm.",
                count,
            )
            raise forms.ValidationError(warning % {"num": format_number(count), "domain": domain})


class DomainRuleAdmin(_ModeratorsAdmin):
    staff_may = permissions.STAFF_MAY["domainrule"]
    form = _RuleForm
    fields = (*_RuleForm.Meta.fields, "confirmed_domain")
    list_display = ("domain", "severity", "is_allowed", "reject_media", "source")
    list_select_related = ("source",)
    ordering = ("domain",)
    search_fields = ("domain",)
    search_help_text = gettext_lazy("A part of a domain")

    def get_urls(self) -> list[URLPattern]:
        import_page = self.admin_site.admin_view(_for_moderators(importing.import_page))
        export = self.admin_site.admin_view(_for_moderators(importing.export))
        return [
            path(
                "import/",
                receive_upload(import_page, max_bytes=domain_lists.MAX_BYTES),
                name="federation_import",
            ),
            path("export/", export, name="federation_export"),
            *super().get_urls(),
        ]

    def get_readonly_fields(self, request: HttpRequest, obj: Model | None = None) -> list[str]:
        return ["domain"] if obj else []

    def get_changeform_initial_data(self, request: HttpRequest) -> dict[str, Any]:
        is_listed = settings.FEDERATION == "listed"
        return {"severity": Severity.NONE, "is_allowed": True} if is_listed else {}

    def save_model(self, request: HttpRequest, obj: DomainRule, form: Any, change: bool) -> None:
        rules.save_rule(obj, moderator=request.user.get_username())

    def delete_model(self, request: HttpRequest, obj: DomainRule) -> None:
        self.delete_queryset(request, DomainRule.objects.filter(id=obj.id))

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[DomainRule]) -> None:
        rules.lift_rules(queryset, moderator=request.user.get_username())
