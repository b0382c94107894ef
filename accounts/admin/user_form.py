"""The form with which staff edit an account."""

from typing import Any

from django import forms
from django.utils.text import capfirst, format_lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from rest_framework.exceptions import ValidationError

from accounts.profiles import (
    check_profile,
    is_unchanged,
    load_fields,
)
from accounts.selectors.roles import CUSTOM, format_role, list_roles
from accounts.serializers.sessions import UsernameBody
from accounts.services import renaming, roles
from common.admin import MultilineField
from common.errors import Invalid, ServiceError
from common.http.exceptions import to_service_error
from common.http.serializers import validate
from common.text.lines import in_one_line
from grpc_services.clients.accounts import ProfileField
from grpc_services.domain.constants import (
    MAX_BIO_LENGTH,
    MAX_FIELD_NAME_LENGTH,
    MAX_FIELD_VALUE_LENGTH,
    MAX_PROFILE_FIELDS,
    MAX_REMOTE_BIO_LENGTH,
    PROFILE_TEXTS,
)

# The two inputs of each of the profile's custom fields.
CUSTOM_FIELD_ROWS = tuple(
    (f"name_{row}", f"value_{row}") for row in range(1, MAX_PROFILE_FIELDS + 1)
)
_MEMBER_TEXTS = {"display_name", "bio", "location"}.union(*CUSTOM_FIELD_ROWS)


def _name_input(row: int) -> forms.CharField:
    label = format_lazy(gettext_lazy("Custom field {number}"), number=row)
    return forms.CharField(
        label=label, max_length=MAX_FIELD_NAME_LENGTH, initial="", required=False
    )


def _value_input(row: int) -> forms.CharField:
    label = format_lazy(gettext_lazy("Value {number}"), number=row)
    return forms.CharField(
        label=label, max_length=MAX_FIELD_VALUE_LENGTH, initial="", required=False
    )


class UserForm(forms.ModelForm):  # type: ignore[type-arg]
    """Edits a user, with the same validation as `services.update_profile`.

    The form has its initial values in hidden inputs, so that `changed_data` lists only what this
    member of staff changed. Saving then does not restore a role that somebody else removed
    while the form was open. If a request lacks these inputs, its values are compared with the
    database row.
    """

    role = forms.ChoiceField(
        label=gettext_lazy("Role"),
        required=False,
        help_text=gettext_lazy(
            "Moderators handle reports, applications and invitations. Administrators can do "
            "everything. After a change, the member's link to the admin follows at their next "
            "visit to Settings."
        ),
    )
    name_1, value_1 = _name_input(1), _value_input(1)
    name_2, value_2 = _name_input(2), _value_input(2)
    name_3, value_3 = _name_input(3), _value_input(3)
    name_4, value_4 = _name_input(4), _value_input(4)
    new_username = forms.CharField(
        label=gettext_lazy("New username"),
        required=False,
        initial="",
        help_text=gettext_lazy(
            "The present name then leads nowhere, and nobody can take it. If the account is shared "
            "with other servers, some of them keep showing that name."
        ),
    )
    revoke_former_names = forms.BooleanField(
        label=gettext_lazy("Revoke former names"),
        required=False,
        initial=False,
        help_text=gettext_lazy("They stop leading to this account."),
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if "bio" in self.fields:
            self.fields["bio"] = MultilineField(
                label=self.fields["bio"].label,
                max_length=MAX_REMOTE_BIO_LENGTH if self.instance.is_remote else MAX_BIO_LENGTH,
                required=False,
                widget=forms.Textarea({"rows": 4}),
            )
        for row, custom_field in zip(
            CUSTOM_FIELD_ROWS, load_fields(self.instance.fields), strict=False
        ):
            self.initial.update(zip(row, custom_field, strict=True))
        if isinstance(role_field := self.fields.get("role"), forms.ChoiceField):
            self.initial["role"] = self.instance.role
            custom = [CUSTOM] if CUSTOM in (self.instance.role, self.data.get("role")) else []
            role_field.choices = [(role, format_role(role)) for role in (*list_roles(), *custom)]
        carries_initial = any(name.startswith("initial-") for name in self.data)
        for name, field in self.fields.items():
            field.show_hidden_initial = carries_initial or not self.is_bound
            if name in _MEMBER_TEXTS:
                field.widget.attrs["dir"] = "auto"
            if isinstance(field.widget, forms.TextInput) and name in self.initial:
                # Browsers drop line breaks from such an input, which must not count as a change.
                self.initial[name] = in_one_line(self.initial[name])

    def clean_role(self) -> str:
        """Returns the new role, or "" to keep the stored one.

        The admin validates and saves in one transaction, so the check still holds when it saves.
        """
        role: str = self.cleaned_data["role"]
        if role in ("", CUSTOM) or "role" not in self.changed_data:
            return ""
        try:
            roles.lock_for_role(user_id=self.instance.id, role=role)
        except ServiceError as error:
            raise forms.ValidationError(f"{capfirst(error.message)}.") from None
        return role

    def clean_new_username(self) -> str:
        if username := self.cleaned_data["new_username"]:
            try:
                validate(UsernameBody, {"username": username})
                renaming.check_free(username, user_id=self.instance.id, by_staff=True)
            except (ValidationError, ServiceError) as error:
                raise forms.ValidationError(str(to_service_error(error))) from None
        return str(username)

    def clean(self) -> dict[str, Any]:
        super().clean()
        cleaned: dict[str, Any] = self.cleaned_data
        changes: dict[str, Any] = {
            name: text
            for name in PROFILE_TEXTS
            if name in self.changed_data
            and not is_unchanged(getattr(self.instance, name), text := cleaned.get(name, ""))
        }
        try:
            check_profile(**changes)
        except Invalid as error:
            for name, messages in error.fields.items():
                self.add_error(name, messages)
        if self._has_changed_custom_fields():
            for row in CUSTOM_FIELD_ROWS:
                self._check_custom_field(row)
        return cleaned

    def collect_profile_changes(self) -> dict[str, Any]:
        """Returns the arguments of `services.update_profile`. The form must be valid."""
        cleaned = self.cleaned_data
        changes: dict[str, Any] = {
            name: cleaned[name] for name in PROFILE_TEXTS if name in self.changed_data
        }
        if self._has_changed_custom_fields():
            custom_fields = (
                ProfileField(cleaned[name], cleaned[value]) for name, value in CUSTOM_FIELD_ROWS
            )
            changes["fields"] = [
                custom_field for custom_field in custom_fields if custom_field.name
            ]
        return changes

    def _has_changed_custom_fields(self) -> bool:
        return any(name in self.changed_data for row in CUSTOM_FIELD_ROWS for name in row)

    def _check_custom_field(self, row: tuple[str, str]) -> None:
        texts = {name: self.cleaned_data[name] for name in row if name not in self.errors}
        for name, text in texts.items():
            if name == row[0] and not text and any(texts.values()):
                self.add_error(name, _("Fill in the name, or clear the value."))
            try:
                check_profile(fields=[ProfileField(text, "")])
            except Invalid as error:
                self.add_error(name, error.fields["fields"])
