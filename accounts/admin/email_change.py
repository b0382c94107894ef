"""The page on which an administrator replaces a mistyped or stolen e-mail address."""

from typing import Any

from django import forms
from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, gettext_noop
from rest_framework.exceptions import ValidationError

from accounts.admin.member_tasks import MemberTask, ReasonForm
from accounts.serializers.sessions import EmailField
from accounts.services import emails


class EmailForm(ReasonForm):
    # With `type="email"`, browsers refuse an international domain or convert it in their own way.
    email = forms.EmailField(
        label=gettext_lazy("New address"),
        max_length=254,
        widget=forms.TextInput({"size": 30, "inputmode": "email", "autocapitalize": "none"}),
    )
    field_order = ("email", "reason")

    def clean_email(self) -> str:
        try:
            return str(EmailField(max_length=254).run_validation(self.cleaned_data["email"]))
        except ValidationError:
            raise forms.ValidationError(_("This is not an e-mail address.")) from None


class ChangeEmail(MemberTask):
    name = "change_email"
    label = gettext_lazy("Change the e-mail address")
    form_class = EmailForm

    def check(self) -> None:
        emails.check_correctable(self.member, maker=self.actor)

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        """The history gets no address, because it outlives the account."""
        emails.correct_email(user_id=self.member.id, email=values["email"], maker=self.actor)
        self.log(gettext_noop("Changed the e-mail address"), values["reason"])
        message = _("@%(name)s now has the address %(email)s, and is logged out.") % {
            "name": self.member,
            "email": values["email"],
        }
        return self.finish(message)
