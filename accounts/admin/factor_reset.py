"""The action with which a superuser removes the second factors of a user who has lost them."""

from django import forms
from django.contrib import admin, messages
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.template.response import TemplateResponse

from accounts import permissions, services
from accounts.models import User
from common.database.transactions import atomic
from common.errors import Invalid, ServiceError


class ReasonForm(forms.Form):
    reason = forms.CharField(
        max_length=500,
        help_text="Explain how you verified that this request came from the owner. It is logged.",
        widget=forms.TextInput({"class": "vLargeTextField"}),
    )


@admin.action(description="Remove the second factors", permissions=["reset_factors"])
def reset_factors(
    model_admin: "admin.ModelAdmin[User]", request: HttpRequest, queryset: QuerySet[User]
) -> HttpResponse | None:
    """Asks for the reason, and then removes the factors of one user."""
    try:
        user = _choose_user(request, queryset)
        form = ReasonForm(request.POST if "reason" in request.POST else None)
        if not form.is_valid():
            context = model_admin.admin_site.each_context(request)
            context |= {
                "title": f"Remove the second factors of @{user}",
                "owner": user,
                "form": form,
            }
            return TemplateResponse(request, "admin/accounts/reset_factors.html", context)
        with atomic("accounts"):
            services.reset_factors(user_id=user.id)
            reason = form.cleaned_data["reason"]
            model_admin.log_change(request, user, f"Removed the second factors: {reason}")
    except ServiceError as error:
        model_admin.message_user(request, f"Nothing changed: {error.message}.", messages.ERROR)
    else:
        model_admin.message_user(request, f"@{user} now logs in with the password alone.")
    return None


def _choose_user(request: HttpRequest, queryset: QuerySet[User]) -> User:
    users = list(queryset[:2])
    if len(users) != 1:
        raise Invalid("select exactly one user")
    permissions.reset_factors.check(
        by_superuser=request.user.is_superuser, is_own_account=users[0].id == request.user.pk
    )
    return users[0]
