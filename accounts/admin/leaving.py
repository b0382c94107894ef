"""The buttons *Mark as left* and *Readmit*, and the action that marks several members as left."""

from collections.abc import Sequence
from typing import Any, cast

from django import forms
from django.conf import settings
from django.contrib import admin, messages
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.template.response import TemplateResponse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, gettext_noop, ngettext

from accounts import permissions
from accounts.admin.admission import announcing_withdrawals, warn_of_withdrawn_invitations
from accounts.admin.member_tasks import MemberTask
from accounts.mail import texts
from accounts.models import SitePage, User
from accounts.services import leaving
from common.database.transactions import atomic
from common.errors import ServiceError, Unavailable
from grpc_services.clients import own_data

# The confirming form has a field for each member, and Django refuses a form with over 1,000 fields.
MAX_SELECTED = 500


class LeavingForm(forms.Form):
    reason = forms.CharField(
        label=gettext_lazy("Reason"),
        max_length=500,
        help_text=gettext_lazy(
            "The moderators' log keeps it for good, so name nobody. It is not e-mailed."
        ),
        widget=forms.TextInput({"class": "vLargeTextField", "dir": "auto"}),
    )


def _find_warnings(members: Sequence[User]) -> dict[str, Any]:
    """Returns the context of `leaving_warnings.html`."""
    unmailed = [user for user in members if not (texts.can_send() and user.has_trusted_email)]
    return {
        "is_open": settings.REGISTRATION == "open",
        "unmailed": unmailed,
        "sends_mail": len(unmailed) < len(members),
        "has_contact_page": SitePage.objects.filter(name=SitePage.Name.CONTACT).exists(),
        "deleting": _find_with_auto_deletion(members),
    }


def _find_with_auto_deletion(members: Sequence[User]) -> list[User] | None:
    """Returns None while the tweets service is down, which must not keep anybody a member."""
    try:
        return [
            user for user in members if own_data.count("tweets", "auto_deletion", user_id=user.id)
        ]
    except Unavailable:
        return None


def _mark_as_left(
    model_admin: admin.ModelAdmin[User], request: HttpRequest, member: User, reason: str
) -> int:
    """Also writes the member's history. Returns the number of withdrawn invitations."""
    actor = cast(User, request.user)
    with atomic("accounts"):
        num_withdrawn = leaving.mark_as_left(
            user_id=member.id,
            by_superuser=actor.is_superuser,
            moderator=actor.username,
            reason=reason,
        )
        if not member.has_left:
            text = gettext_noop("Marked as left")
            model_admin.log_change(request, member, f"{text}: {reason}")
    return num_withdrawn


class _MembershipTask(MemberTask):
    def check(self) -> None:
        may_manage = self.model_admin.has_change_permission(self.request, self.member)
        permissions.change_membership.check(may_manage=may_manage)


class MarkAsLeft(_MembershipTask):
    name, label = "mark_as_left", gettext_lazy("Mark as left")
    form_class = LeavingForm

    def is_offered(self) -> bool:
        return super().is_offered() and not self.member.has_left

    def render(self, **context: Any) -> HttpResponse:
        return super().render(**_find_warnings([self.member]), **context)

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        with announcing_withdrawals(self.request, User.objects.filter(id=self.member.id)):
            num_withdrawn = _mark_as_left(
                self.model_admin, self.request, self.member, values["reason"]
            )
        warn_of_withdrawn_invitations(self.request, num_withdrawn)
        return self.finish(_("@%(name)s has left. Their posts stay.") % {"name": self.member})


class Readmit(_MembershipTask):
    name, label = "readmit", gettext_lazy("Readmit")

    def is_offered(self) -> bool:
        return super().is_offered() and self.member.has_left

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        leaving.readmit(
            user_id=self.member.id,
            by_superuser=self.actor.is_superuser,
            moderator=self.actor.username,
        )
        if self.member.has_left:
            self.log(gettext_noop("Readmitted."))
        if self.member.is_active:
            message = _("@%(name)s is a member again.")
        else:
            message = _("@%(name)s is a member again, but is still suspended.")
        return self.finish(message % {"name": self.member})


@admin.action(description=gettext_lazy("Mark the selected members as left"), permissions=["change"])
def mark_selected_as_left(
    model_admin: admin.ModelAdmin[User], request: HttpRequest, queryset: QuerySet[User]
) -> HttpResponse | None:
    """Asks for one reason first. It skips the actor, whom selecting all would lock out."""
    others = queryset.filter(handle=None, left_at=None).exclude(id=cast(User, request.user).id)
    members = list(others.order_by("username")[: MAX_SELECTED + 1])
    if not members:
        problem = _("Nothing changed. Select other members of this site who have not left.")
        model_admin.message_user(request, problem, messages.ERROR)
        return None
    if len(members) > MAX_SELECTED:
        problem = _("Nothing changed. Select at most %(limit)s members at a time.") % {
            "limit": MAX_SELECTED
        }
        model_admin.message_user(request, problem, messages.ERROR)
        return None

    form = LeavingForm(request.POST if "reason" in request.POST else None)
    if not form.is_valid():
        context = model_admin.admin_site.each_context(request) | _find_warnings(members)
        context |= {"title": MarkAsLeft.label, "members": members, "form": form}
        return TemplateResponse(request, "admin/accounts/user/mark_selected_as_left.html", context)

    num_marked = num_withdrawn = 0
    with announcing_withdrawals(request, others):
        for member in members:
            try:
                num_withdrawn += _mark_as_left(
                    model_admin, request, member, form.cleaned_data["reason"]
                )
            except ServiceError as error:
                model_admin.message_user(request, f"@{member}: {error.message}", messages.ERROR)
            else:
                num_marked += 1
    if num_marked:
        # Translators: The number counts members.
        message = ngettext("%(num)s marked as left", "%(num)s marked as left", num_marked)
        model_admin.message_user(request, message % {"num": num_marked})
    warn_of_withdrawn_invitations(request, num_withdrawn)
    return None
