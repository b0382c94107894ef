"""Admin pages for users and follows.

Changes that publish events go through `services`.
Staff can suspend accounts but cannot delete them: see `manage.py delete_account`.
"""

import re
from collections.abc import Callable, Sequence
from typing import Any

from django.conf import settings
from django.contrib import admin, messages
from django.core.exceptions import ValidationError
from django.db.models import Model, Q, QuerySet
from django.forms import ModelForm, ModelMultipleChoiceField
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect

from accounts import permissions, selectors, services
from accounts.admin.admission import warn_of_withdrawn_invitations
from accounts.admin.email_correction import correct_email
from accounts.admin.factor_reset import reset_factors
from accounts.admin.user_form import CUSTOM_FIELD_ROWS, PROFILE_FIELDS, UserForm
from accounts.models import Follow, FormerUsername, Invitation, User, UserQuerySet
from accounts.profiles import load_fields
from accounts.selectors.invitations import is_open
from accounts.services import renaming
from common.admin import LargeTableAdmin, format_admin_time
from common.errors import ServiceError
from common.ids import parse_id_unless_username

_IDENTITY_FIELDS = ("id", "name", "email", "email_state", "two_factor")
_ACTIVITY_FIELDS = (
    *("posts", "followers", "following"),
    *("joined", "invitation", "suspended_at", "last_login"),
)
# The fields that control access to the admin and permissions in it.
_FLAGS = ("is_staff", "is_superuser")
_PRIVILEGES = (*_FLAGS, "groups")
_GROUP_ID_PATTERN = re.compile(r"[0-9]{1,9}")  # the column has 32 bits


class StateFilter(admin.SimpleListFilter):
    title = "state"
    parameter_name = "state"

    def lookups(
        self, request: HttpRequest, model_admin: "admin.ModelAdmin[User]"
    ) -> Sequence[tuple[str, str]]:
        return [("suspended", "suspended"), ("staff", "staff")]

    def queryset(self, request: HttpRequest, queryset: QuerySet[User]) -> QuerySet[User]:
        if self.value() == "suspended":
            return queryset.filter(suspended_at__isnull=False)
        if self.value() == "staff":
            return queryset.filter(is_staff=True)
        return queryset


class GroupsField(ModelMultipleChoiceField):  # type: ignore[type-arg]
    """Refuses ids that do not fit the database column, instead of failing on them."""

    def to_python(self, value: Any) -> Any:
        for pk in value or ():
            if not _GROUP_ID_PATTERN.fullmatch(str(pk)):
                message = self.error_messages["invalid_pk_value"]
                raise ValidationError(message, code="invalid_pk_value", params={"pk": pk})
        return super().to_python(value)

    def clean(self, value: Any) -> Any:
        self.to_python(value)
        return super().clean(value)


@admin.register(User)
class UserAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["user"]
    form = UserForm
    list_display = (
        *("name", "display_name", "email_address", "state"),
        *("posts", "followers", "joined", "invitation"),
    )
    list_filter = (StateFilter,)
    search_fields = ("username",)
    search_help_text = (
        "an id, an e-mail address, or the start of a username, first name or last name"
    )
    actions = ("suspend", "restore", "trust_email", correct_email, reset_factors)
    fields = (
        *_IDENTITY_FIELDS,
        *("new_username", "former_names", "revoke_former_names"),
        *PROFILE_FIELDS,
        *CUSTOM_FIELD_ROWS,
        *_ACTIVITY_FIELDS,
        *_PRIVILEGES,
    )
    readonly_fields = (*_IDENTITY_FIELDS, "former_names", *_ACTIVITY_FIELDS)

    @admin.display(description="username")
    def name(self, user: User) -> str:
        return user.public_name

    @admin.display(description="e-mail address")
    def email_address(self, user: User) -> str:
        return "" if user.is_remote else user.email

    @admin.display
    def state(self, user: User) -> str:
        states = {
            "suspended": not user.is_active,
            "hidden": user.limited,
            "staff": user.has_privileges,
            "unconfirmed": not user.has_trusted_email and not user.is_remote,
            "on another server": user.is_remote,
        }
        return ", ".join(label for label, applies in states.items() if applies)

    @admin.display
    def posts(self, user: User) -> int:
        return user.num_tweets

    @admin.display
    def followers(self, user: User) -> int:
        return user.num_followers

    @admin.display
    def following(self, user: User) -> int:
        return user.num_following

    @admin.display
    def joined(self, user: User) -> str:
        return format_admin_time(user.created_at)

    @admin.display
    def custom_fields(self, user: User) -> str:
        return "\n".join(f"{name}: {value}" for name, value in load_fields(user.fields))

    @admin.display
    def former_names(self, user: User) -> str:
        rows = FormerUsername.objects.filter(user_id=user.id)
        return ", ".join(row.username + (" (revoked)" if row.is_revoked else "") for row in rows)

    def get_fields(self, request: HttpRequest, obj: User | None = None) -> Any:
        """Lists the page's fields. A read-only page shows the custom profile fields as text.

        Django would display their form inputs as empty on such a page.
        """
        if self.has_change_permission(request, obj):
            return self.fields
        return (
            *(("id", "name", "url") if obj and obj.is_remote else _IDENTITY_FIELDS),
            *PROFILE_FIELDS,
            "custom_fields",
            "former_names",
            *_ACTIVITY_FIELDS,
            *_PRIVILEGES,
        )

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[User], search_term: str
    ) -> tuple[QuerySet[User], bool]:
        assert isinstance(queryset, UserQuerySet)
        term = search_term.strip()
        id = parse_id_unless_username(term)
        if id:
            return queryset.filter(id=id), False
        if "@" in term[1:]:
            remote_people = queryset.with_handles([term.removeprefix("@")])
            is_remote = settings.FEDERATES and remote_people.exists()
            return remote_people if is_remote else queryset.with_email(term), False
        if not term:
            return queryset, False
        name = term.removeprefix("@")
        users = queryset.with_username_prefix(name)
        if not term.startswith("@"):
            users |= queryset.with_display_name_prefix(term) | queryset.with_words(term)
        for former in FormerUsername.objects.filter(hash=FormerUsername.of(name).hash):
            users |= queryset.filter(id=former.user_id or 0)
        return users, False

    def formfield_for_manytomany(self, db_field: Any, request: HttpRequest, **kwargs: Any) -> Any:
        return super().formfield_for_manytomany(db_field, request, form_class=GroupsField, **kwargs)

    def get_readonly_fields(self, request: HttpRequest, obj: User | None = None) -> tuple[str, ...]:
        if permissions.grant_privileges.allows(by_superuser=_is_superuser(request)):
            return self.readonly_fields
        return (*self.readonly_fields, *_PRIVILEGES)

    def has_change_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        if not super().has_change_permission(request, obj):
            return False
        if isinstance(obj, User) and obj.is_remote:  # their own server decides on the profile
            return False
        target_is_staff = isinstance(obj, User) and obj.has_privileges
        return permissions.manage.allows(
            by_superuser=_is_superuser(request), target_is_staff=target_is_staff
        )

    def has_reset_factors_permission(self, request: HttpRequest) -> bool:
        return permissions.reset_factors.allows(
            by_superuser=_is_superuser(request), is_own_account=False
        )

    def has_correct_email_permission(self, request: HttpRequest) -> bool:
        return permissions.correct_email.allows(
            by_superuser=_is_superuser(request), is_unconfirmed=True
        )

    def save_model(
        self, request: HttpRequest, obj: User, form: "ModelForm[User]", change: bool
    ) -> None:
        """Writes the changed fields only: the row may change while the form is open."""
        assert isinstance(form, UserForm)
        services.update_profile(user_id=obj.id, by_staff=True, **form.collect_profile_changes())
        if form.cleaned_data["revoke_former_names"]:
            renaming.revoke_former_names(user_id=obj.id, moderator=str(request.user))
        if username := form.cleaned_data["new_username"]:
            try:
                renaming.rename_by_staff(
                    user_id=obj.id, username=username, moderator=str(request.user)
                )
            except ServiceError as error:  # somebody took the name just now
                self.message_user(request, error.message, messages.ERROR)
        flags = [name for name in _FLAGS if name in form.changed_data]
        if flags:
            obj.save(update_fields=flags)

    def save_related(
        self, request: HttpRequest, form: "ModelForm[User]", formsets: Any, change: bool
    ) -> None:
        if "groups" in form.changed_data:
            self._save_groups(request, form)
        if any(name in form.changed_data for name in _PRIVILEGES):
            warn_of_withdrawn_invitations(request, services.withdraw_unauthorized_invitations())

    def response_change(self, request: HttpRequest, obj: User) -> HttpResponse:
        """Leaves the admin after a superuser steps down, because its pages may now refuse them."""
        if obj.id == request.user.pk and not obj.is_administrator:
            self.message_user(request, "You no longer administer this site.")
            return HttpResponseRedirect("/settings")
        return super().response_change(request, obj)

    def _save_groups(self, request: HttpRequest, form: "ModelForm[User]") -> None:
        """Adds and removes the changed groups only: others may change while the form is open."""
        bound_field, groups = form["groups"], form.instance.groups
        selected_ids = {str(group.pk) for group in form.cleaned_data["groups"]}
        if bound_field.field.show_hidden_initial:
            initial_ids = set(request.POST.getlist(bound_field.html_initial_name))
        else:
            initial_ids = {str(group.pk) for group in form.initial["groups"]}
        groups.add(*map(int, selected_ids - initial_ids))
        groups.remove(
            *(group for group in groups.all() if str(group.pk) in initial_ids - selected_ids)
        )

    @admin.action(description="Suspend the selected users", permissions=["change"])
    def suspend(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        usernames = list(queryset.values_list("username", flat=True))
        invitations = Invitation.objects.filter(is_open(), created_by__in=usernames)
        num_before = invitations.count()
        self._apply_to_users(request, queryset, services.suspend, "suspended")
        warn_of_withdrawn_invitations(request, num_before - invitations.count())

    @admin.action(description="Restore the selected users", permissions=["change"])
    def restore(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        self._apply_to_users(request, queryset, services.restore, "restored")

    @admin.action(description="Trust the e-mail address for a new password", permissions=["change"])
    def trust_email(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        def trust(*, user_id: int, by_superuser: bool, moderator: str) -> None:
            services.trust_email(user_id=user_id, by_superuser=by_superuser)
            self.log_change(request, User(id=user_id), "Trusted the e-mail address.")

        self._apply_to_users(
            request, queryset.filter(handle=None), trust, "can now ask for a new password"
        )

    def _apply_to_users(
        self,
        request: HttpRequest,
        queryset: QuerySet[User],
        action: Callable[..., Any],
        outcome: str,
    ) -> None:
        count = 0
        for user in queryset.only("username", "handle"):
            try:
                action(
                    user_id=user.id,
                    by_superuser=_is_superuser(request),
                    moderator=str(request.user),
                )
            except ServiceError as error:
                self.message_user(request, f"{user.public_name}: {error.message}", messages.ERROR)
            else:
                count += 1
        self.message_user(request, f"{count} {outcome}")


def _is_superuser(request: HttpRequest) -> bool:
    return getattr(request.user, "is_superuser", False)


@admin.register(Follow)
class FollowAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["follow"]
    actions = None
    list_display = ("follower", "following", "created_at")
    list_select_related = ("follower", "following")
    search_fields = ("follower",)
    search_help_text = "the id or the username of the follower or the followed user"

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[Follow], search_term: str
    ) -> tuple[QuerySet[Follow], bool]:
        term = search_term.strip()
        if not term:
            return queryset, False
        user_id = parse_id_unless_username(term)
        if user_id is None:
            user_id = next((user.id for user in selectors.get_accounts_named([term])), None)
        return queryset.filter(Q(follower_id=user_id) | Q(following_id=user_id)), False
