"""The buttons *Mark as left* and *Readmit*."""

from typing import Any

from django import forms
from django.conf import settings
from django.http import HttpResponse

from accounts import permissions
from accounts.admin.admission import warn_of_withdrawn_invitations
from accounts.admin.member_tasks import MemberTask
from accounts.mail import texts
from accounts.models import Invitation
from accounts.selectors.invitations import is_open
from accounts.services import leaving


class LeavingForm(forms.Form):
    reason = forms.CharField(
        max_length=500,
        help_text="The moderators' log keeps it for good, so name nobody. It is not e-mailed.",
        widget=forms.TextInput({"class": "vLargeTextField"}),
    )


class _MembershipTask(MemberTask):
    def check(self) -> None:
        may_manage = self.model_admin.has_change_permission(self.request, self.member)
        permissions.change_membership.check(may_manage=may_manage)


class MarkAsLeft(_MembershipTask):
    name, label = "mark_as_left", "Mark as left"
    form_class = LeavingForm

    def is_offered(self) -> bool:
        return super().is_offered() and not self.member.has_left

    def render(self, **context: Any) -> HttpResponse:
        others = Invitation.objects.filter(is_open()).exclude(created_by=self.member.username)
        return super().render(
            num_invitations=others.count(),
            is_open=settings.REGISTRATION == "open",
            gets_mail=texts.can_send() and self.member.has_trusted_email,
            **context,
        )

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        num_withdrawn = leaving.mark_as_left(
            user_id=self.member.id,
            by_superuser=self.actor.is_superuser,
            moderator=self.actor.username,
            reason=values["reason"],
        )
        warn_of_withdrawn_invitations(self.request, num_withdrawn)
        if not self.member.has_left:
            self.log(f"Marked as left: {values['reason']}")
        return self.finish(f"@{self.member} has left. Their posts stay.")


class Readmit(_MembershipTask):
    name, label = "readmit", "Readmit"

    def is_offered(self) -> bool:
        return super().is_offered() and self.member.has_left

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        leaving.readmit(
            user_id=self.member.id,
            by_superuser=self.actor.is_superuser,
            moderator=self.actor.username,
        )
        if self.member.has_left:
            self.log("Readmitted.")
        return self.finish(f"@{self.member} is a member again.")
