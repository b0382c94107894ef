"""The buttons *Mark as left* and *Readmit*."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.conf import settings
from django.http import HttpResponse

from accounts import permissions
from accounts.admin.admission import warn_of_withdrawn_invitations
from accounts.admin.member_tasks import MemberTask
from accounts.mail import texts
from accounts.models import Invitation, User
from accounts.selectors.invitations import is_open
from accounts.services import leaving
from common.errors import Unavailable
from grpc_services.clients import own_data


class LeavingForm(forms.Form):
    reason = forms.CharField(
        max_length=500,
        help_text="The moderators' log keeps it for good, so name nobody. It is not e-mailed.",
        widget=forms.TextInput({"class": "vLargeTextField"}),
    )


def _find_warnings(members: Sequence[User]) -> dict[str, Any]:
    """Returns the context of `leaving_warnings.html`."""
    usernames = [member.username for member in members]
    invitations = Invitation.objects.filter(is_open()).exclude(created_by__in=usernames)
    return {
        "num_invitations": invitations.count(),
        "is_open": settings.REGISTRATION == "open",
        "unmailed": [user for user in members if not (texts.can_send() and user.has_trusted_email)],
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
        return super().render(**_find_warnings([self.member]), **context)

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
