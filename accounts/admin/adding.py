"""Adds a row once, even if its form is sent twice."""

import secrets
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse

from accounts.services.owned import find_earlier, identify_request, locked_owner
from common.admin import LargeTableAdmin
from common.idempotency import derive_form_key


class KeyedForm(forms.ModelForm):  # type: ignore[type-arg]
    key = forms.CharField(
        label="", widget=forms.HiddenInput, required=False, initial=secrets.token_hex
    )


class AddOnceAdmin(LargeTableAdmin):
    """An admin of `Keyed` rows, which no unique column protects. Its form is a `KeyedForm`."""

    form: type[forms.ModelForm[Any]] = KeyedForm

    def get_fieldsets(self, request: HttpRequest, obj: Any = None) -> Any:
        fields = self.get_fields(request, obj)
        return [(None, {"fields": fields if obj else (*fields, "key")})]

    def add_view(
        self, request: HttpRequest, form_url: str = "", extra_context: Any = None
    ) -> HttpResponse:
        key = derive_form_key(request.POST)
        if not (key and self.has_add_permission(request)):
            return super().add_view(request, form_url, extra_context)
        with locked_owner(request.user.pk or 0):
            row = identify_request(self.model(), key=key, request=None)
            if earlier_row := find_earlier(row, among=self.get_queryset(request)):
                return self.response_add(request, earlier_row)
            return super().add_view(request, form_url, extra_context)

    def save_model(self, request: HttpRequest, obj: Any, form: Any, change: bool) -> None:
        if not change:
            identify_request(obj, key=derive_form_key(request.POST), request=None)
        super().save_model(request, obj, form, change)
