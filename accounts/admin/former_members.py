"""The buttons for an account that has left or is suspended."""

from typing import Any

from django import forms
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, gettext_noop

from accounts.admin.leaving import LeavingForm
from accounts.admin.member_tasks import MemberTask
from accounts.services import former_members


class DeletionForm(LeavingForm):
    username = forms.CharField(
        label=gettext_lazy("Username"),
        help_text=gettext_lazy("Type the account's username to confirm."),
    )
    field_order = ("username", "reason")


class _FormerMemberTask(MemberTask):
    def is_offered(self) -> bool:
        return super().is_offered() and (self.member.has_left or not self.member.is_active)


class DeleteAccount(_FormerMemberTask):
    name, label = "delete_account", gettext_lazy("Delete the account")
    form_class = DeletionForm

    def check(self) -> None:
        former_members.check_former(self.member, maker=self.actor)

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        former_members.delete_former_member(
            user_id=self.member.id,
            username=values["username"],
            maker=self.actor,
            reason=values["reason"],
        )
        message = _("@%(name)s is deleted. Their posts and pictures are being removed.") % {
            "name": self.member
        }
        self.model_admin.message_user(self.request, message)
        return redirect("admin:accounts_user_changelist")


class SendData(_FormerMemberTask):
    name, label = "send_data", gettext_lazy("Send their data")

    def check(self) -> None:
        former_members.check_may_send_data(self.member, maker=self.actor)

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        former_members.send_data(user_id=self.member.id, maker=self.actor)
        self.log(gettext_noop("Sent a link to their data."))
        return self.finish(_("The link is being e-mailed to @%(name)s.") % {"name": self.member})
