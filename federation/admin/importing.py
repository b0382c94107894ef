"""The admin's pages that import and export lists of domains."""

from collections import Counter
from collections.abc import Iterable

from django import forms
from django.conf import settings
from django.contrib import admin, messages
from django.core import signing
from django.db.models import Count, Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext

from common.errors import Invalid
from common.field_errors import name_problem
from common.ids import parse_id
from common.languages import format_number
from common.text.invisible import to_line
from federation import domain_lists
from federation.domain_lists import DomainList
from federation.models import DomainRule, RuleImport, Severity
from federation.selectors import policies
from federation.services import rules
from hydration.shapes import Json

_MAX_LISTED = 50
_SALT = "list of domains"
# The preview's form carries the compressed list, and a form's texts may have 1 MB.
_MAX_PACKED_LENGTH = 1_000_000


class _ImportForm(forms.Form):
    file = forms.FileField(
        label=gettext_lazy("File"),
        help_text=gettext_lazy("Mastodon's CSV, or a list with one domain on each line."),
    )
    purpose = forms.ChoiceField(
        label=gettext_lazy("Purpose"),
        choices=[
            ("block", gettext_lazy("Restrict these domains")),
            ("allow", gettext_lazy("Allow these domains")),
        ],
        help_text=gettext_lazy(
            "Restricting suspends a domain unless the file names another severity. Allowing "
            "matters only with FEDERATION=listed."
        ),
    )

    def clean_file(self) -> DomainList:
        try:
            domain_list = domain_lists.read(self.cleaned_data["file"].read())
        except Invalid as error:
            problem = name_problem(_("The file"), error.message)
            raise forms.ValidationError(f"{problem}.") from None
        if not domain_list.rules:
            raise forms.ValidationError([_("The file names no domain."), *domain_list.problems[:3]])
        return domain_list

    def clean_purpose(self) -> str:
        if self.cleaned_data["purpose"] == "allow" and settings.MEMBERS_ONLY:
            raise forms.ValidationError(_("A members-only site cannot allow a domain."))
        return str(self.cleaned_data["purpose"])


def import_page(request: HttpRequest) -> HttpResponse:
    """Shows the form, then a preview. Nothing changes until the preview is confirmed."""
    if import_id := parse_id(request.POST.get("undo", "")):
        rules.undo_import(import_id, moderator=request.user.get_username())
        messages.success(request, _("The rules of that import are lifted."))
        return redirect("admin:federation_domainrule_changelist")
    if "packed" in request.POST:
        return _confirm(request)

    form = _ImportForm(request.POST, request.FILES) if request.method == "POST" else _ImportForm()
    imports = RuleImport.objects.annotate(num_rules=Count("rules")).filter(num_rules__gt=0)
    context = {
        **admin.site.each_context(request),
        "title": _("Import a list of domains"),
        "preview": _build_preview(form) if form.is_valid() else None,
        "form": form,
        "imports": imports.order_by("-id")[:_MAX_LISTED],
    }
    return render(request, "federation/import.html", context)


def _build_preview(form: _ImportForm) -> Json | None:
    listed_rules, problems, guessed_comment = form.cleaned_data["file"]
    allows = form.cleaned_data["purpose"] == "allow"
    new_rules = rules.select_new(_as_allowed(listed_rules) if allows else listed_rules)
    file_name = to_line(str(form.files["file"]))
    packed = signing.dumps(
        [file_name, allows, domain_lists.write_csv(new_rules)], salt=_SALT, compress=True
    )
    if len(packed) > _MAX_PACKED_LENGTH:
        form.add_error("file", _("The file is too large: split it in two."))
        return None
    follows = policies.count_follows(
        [rule.domain for rule in new_rules if rule.severity != Severity.NONE]
    )
    labels = (
        pgettext("severity", "Allow") if allows else Severity(rule.severity).label
        for rule in new_rules
    )
    return {
        "packed": packed,
        "num_rules": len(new_rules),
        "severities": Counter(labels).most_common(),
        "num_existing": len(listed_rules) - len(new_rules),
        "num_follows": sum(follows.values()),
        "follows": Counter(follows).most_common(_MAX_LISTED),
        "guessed_comment": guessed_comment,
        "num_problems": len(problems),
        "problems": problems[:_MAX_LISTED],
    }


def _confirm(request: HttpRequest) -> HttpResponse:
    try:
        file_name, allows, text = signing.loads(request.POST["packed"], salt=_SALT)
    except signing.BadSignature:
        messages.error(request, _("The preview is no longer valid: choose the file again."))
        return redirect("admin:federation_import")
    listed_rules = domain_lists.read(text.encode()).rules
    count = rules.import_rules(
        _as_allowed(listed_rules) if allows else listed_rules,
        file_name=file_name,
        moderator=request.user.get_username(),
    )
    message = ngettext("Added %(num)s rule.", "Added %(num)s rules.", count)
    messages.success(request, message % {"num": format_number(count)})
    return redirect("admin:federation_domainrule_changelist")


def _as_allowed(listed_rules: Iterable[DomainRule]) -> list[DomainRule]:
    return [
        DomainRule(domain=rule.domain, severity=Severity.NONE, is_allowed=True)
        for rule in listed_rules
    ]


def export(request: HttpRequest) -> HttpResponse:
    """Responds with Mastodon's CSV, or with a plain list of the suspended or allowed domains."""
    rows, name = DomainRule.objects.order_by("domain"), request.GET.get("list", "")
    conditions = {"suspended": Q(severity=Severity.SUSPEND), "allowed": Q(is_allowed=True)}
    if name in conditions:
        text = "".join(f"{rule.domain}\n" for rule in rows.filter(conditions[name]))
        file_name, media_type = f"{name}_domains.txt", "text/plain"
    else:
        only_allows = Q(is_allowed=True, severity=Severity.NONE, reject_media=False)
        text = domain_lists.write_csv(rows.exclude(only_allows))
        file_name, media_type = "domain_blocks.csv", "text/csv"
    headers = {"Content-Disposition": f'attachment; filename="{file_name}"'}
    return HttpResponse(text, content_type=f"{media_type}; charset=utf-8", headers=headers)
