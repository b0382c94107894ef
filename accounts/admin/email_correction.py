"""The action with which a superuser corrects an e-mail address that was never confirmed."""

from django import forms
from django.contrib import admin, messages
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.template.response import TemplateResponse
from rest_framework.exceptions import ValidationError

from accounts.admin.member_tasks import ReasonForm
from accounts.models import User
from accounts.serializers.sessions import EmailField
from accounts.services import emails
from common.database.transactions import atomic
from common.errors import Invalid, ServiceError


class CorrectionForm(ReasonForm):
    email = forms.EmailField(
        label="Correct address", max_length=254, widget=forms.EmailInput({"size": 30})
    )
    field_order = ("email", "reason")

    def clean_email(self) -> str:
        try:
            return EmailField().to_internal_value(self.cleaned_data["email"])
        except ValidationError:
            raise forms.ValidationError("This is not an e-mail address.") from None


@admin.action(description="Correct the e-mail address", permissions=["correct_email"])
def correct_email(
    model_admin: "admin.ModelAdmin[User]", request: HttpRequest, queryset: QuerySet[User]
) -> HttpResponse | None:
    """Asks for the address and the reason, and then corrects the address of one user."""
    form = CorrectionForm(request.POST if "reason" in request.POST else None)
    try:
        user = _choose_user(request, queryset)
        if form.is_valid():
            _save(model_admin, request, user, form)
            return None
    except ServiceError as error:
        if "email" not in error.fields:
            model_admin.message_user(request, f"Nothing changed: {error.message}.", messages.ERROR)
            return None
        form.add_error("email", f"This {error.fields['email'][0]}.")
    context = model_admin.admin_site.each_context(request)
    context |= {"title": f"Correct the e-mail address of @{user}", "owner": user, "form": form}
    return TemplateResponse(request, "admin/accounts/correct_email.html", context)


def _choose_user(request: HttpRequest, queryset: QuerySet[User]) -> User:
    users = list(queryset[:2])
    if len(users) != 1:
        raise Invalid("select exactly one user")
    emails.check_correctable(users[0], by_superuser=request.user.is_superuser)
    return users[0]


def _save(
    model_admin: "admin.ModelAdmin[User]", request: HttpRequest, user: User, form: CorrectionForm
) -> None:
    """The log entry has no address, because it outlives the account."""
    email, reason = form.cleaned_data["email"], form.cleaned_data["reason"]
    with atomic("accounts"):
        emails.correct_email(user_id=user.id, email=email, by_superuser=request.user.is_superuser)
        model_admin.log_change(request, user, f"Corrected the e-mail address: {reason}")
    model_admin.message_user(request, f"@{user} now has the address {email}, and is logged out.")
