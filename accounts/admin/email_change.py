"""The page on which an administrator replaces a mistyped or stolen e-mail address."""

from typing import Any

from django import forms
from django.http import HttpResponse
from rest_framework.exceptions import ValidationError

from accounts.admin.member_tasks import MemberTask, ReasonForm
from accounts.admin.password_link import describe_voided_link
from accounts.serializers.sessions import EmailField
from accounts.services import emails


class EmailForm(ReasonForm):
    # With `type="email"`, browsers refuse an international domain or convert it in their own way.
    email = forms.EmailField(
        label="New address",
        max_length=254,
        widget=forms.TextInput({"size": 30, "inputmode": "email", "autocapitalize": "none"}),
    )
    field_order = ("email", "reason")

    def clean_email(self) -> str:
        try:
            return str(EmailField(max_length=254).run_validation(self.cleaned_data["email"]))
        except ValidationError:
            raise forms.ValidationError("This is not an e-mail address.") from None


class ChangeEmail(MemberTask):
    name = "change_email"
    label = "Change the e-mail address"
    form_class = EmailForm

    def check(self) -> None:
        emails.check_correctable(self.member, maker=self.actor)

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        """The history gets no address, because it outlives the account."""
        emails.correct_email(user_id=self.member.id, email=values["email"], maker=self.actor)
        self.log(f"Changed the e-mail address: {values['reason']}")
        message = f"@{self.member} now has the address {values['email']}, and is logged out."
        return self.finish(message + describe_voided_link(self.member))
