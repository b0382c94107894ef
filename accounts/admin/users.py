"""Admin pages for users and follows.

Changes that publish events go through `services`.
Django's own deletion is off: see `accounts.admin.former_members`.
"""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.conf import settings
from django.contrib import admin, messages
from django.db.models import Model, Q, QuerySet
from django.forms import ModelForm
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import URLPattern, path, reverse
from django.utils.formats import date_format
from django.utils.timezone import localtime

from accounts import permissions, selectors, services
from accounts.admin.admission import warn_of_withdrawn_invitations
from accounts.admin.email_change import ChangeEmail
from accounts.admin.factor_reset import ResetFactors
from accounts.admin.former_members import DeleteAccount, SendData
from accounts.admin.leaving import MarkAsLeft, Readmit, mark_selected_as_left
from accounts.admin.member_tasks import MemberTask
from accounts.admin.password_link import MakePasswordLink
from accounts.admin.single_sign_on import LinkIdentity, UnlinkIdentity
from accounts.admin.user_filters import RoleFilter, StateFilter
from accounts.admin.user_form import CUSTOM_FIELD_ROWS, UserForm
from accounts.mail import texts
from accounts.models import Follow, FormerUsername, Invitation, User, UserQuerySet
from accounts.profiles import load_fields
from accounts.selectors.former_emails import select_former_emails
from accounts.selectors.invitations import is_open
from accounts.selectors.roles import format_role, with_roles
from accounts.services import renaming, roles
from common.admin import LargeTableAdmin, format_admin_time
from common.email_domains import with_ascii_domain
from common.errors import ServiceError
from common.ids import parse_id_unless_username
from grpc_services.domain.constants import PROFILE_TEXTS

# The buttons on a member's page, in their order.
TASKS: tuple[type[MemberTask], ...] = (
    MakePasswordLink,
    ChangeEmail,
    ResetFactors,
    UnlinkIdentity,
    LinkIdentity,
    MarkAsLeft,
    Readmit,
    SendData,
    DeleteAccount,
)

_SUMMARY_FIELDS = (
    "name",
    "email_address",
    "former_addresses",
    "state",
    "two_step_login",
    "last_seen",
)
_DETAIL_FIELDS = (
    *("id", "email_state", "posts", "followers", "following"),
    *("joined", "invitation", "suspended_at"),
)


@admin.register(User)
class UserAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["user"]
    form = UserForm
    list_display = (
        *("shown_name", "name", "email_address"),
        *("role", "state", "last_seen", "invitation"),
    )
    list_filter = (RoleFilter, StateFilter)
    show_facets = admin.ShowFacets.NEVER
    search_fields = ("username",)
    search_help_text = (
        "an id, an e-mail address, or the start of a username or of a word in a display name"
    )
    actions = ("suspend", "restore", mark_selected_as_left, "trust_email")
    readonly_fields = (*_SUMMARY_FIELDS, "former_names", *_DETAIL_FIELDS)

    @admin.display(description="name")
    def shown_name(self, user: User) -> str:
        return user.name_for_display

    @admin.display
    def role(self, user: Any) -> str:
        return "" if user.is_remote else format_role(user.role)

    @admin.display(description="two-step log-in")
    def two_step_login(self, user: User) -> str:
        return "on" if user.two_factor else "off"

    @admin.display
    def last_seen(self, user: User) -> str:
        return date_format(localtime(user.last_login), "j M Y") if user.last_login else "-"

    @admin.display(description="username")
    def name(self, user: User) -> str:
        return user.public_name

    @admin.display(description="e-mail address")
    def email_address(self, user: User) -> str:
        return "" if user.is_remote else user.email

    @admin.display(description="former e-mail addresses")
    def former_addresses(self, user: User) -> str:
        rows = select_former_emails().filter(user_id=user.id)
        return (
            "\n".join(f"{row.email}, until {format_admin_time(row.replaced_at)}" for row in rows)
            or "-"
        )

    @admin.display
    def state(self, user: User) -> str:
        states = {
            "suspended": not user.is_active,
            "has left": user.has_left,
            "hidden": user.limited,
            # Nobody can confirm an address on a site without mail.
            "unconfirmed": texts.can_send() and not (user.has_trusted_email or user.is_remote),
            "on another server": user.is_remote,
        }
        return ", ".join(label for label, applies in states.items() if applies) or "active"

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

    def get_queryset(self, request: HttpRequest) -> QuerySet[User]:
        return with_roles(super().get_queryset(request))

    def get_action_choices(self, request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        """Warns in the name of the action, because it has no form."""
        warning = " (remote people lose their follows)" if settings.FEDERATION != "off" else ""
        choices = super().get_action_choices(request, *args, **kwargs)
        return [(name, label + warning if name == "suspend" else label) for name, label in choices]

    def get_urls(self) -> list[URLPattern]:
        routes = [
            path(
                f"<path:object_id>/{task.name}/",
                self.admin_site.admin_view(partial(task.respond, self)),
                name=f"accounts_user_{task.name}",
            )
            for task in TASKS
        ]
        return [*routes, *super().get_urls()]

    def changelist_view(
        self, request: HttpRequest, extra_context: dict[str, Any] | None = None
    ) -> HttpResponse:
        return super().changelist_view(request, {"title": "Members"})

    def render_change_form(
        self, request: HttpRequest, context: dict[str, Any], *args: Any, **kwargs: Any
    ) -> HttpResponse:
        member: User = context["original"]
        context["title"], context["subtitle"] = member.name_for_display, None
        context["tasks"] = [
            (task.label, reverse(f"admin:accounts_user_{task.name}", args=[member.id]))
            for task in TASKS
            if not member.is_remote and task(self, request, member).is_offered()
        ]
        return super().render_change_form(request, context, *args, **kwargs)

    def get_fieldsets(self, request: HttpRequest, obj: User | None = None) -> Any:
        """Lists the page's fields. A read-only page shows the custom profile fields as text.

        Django would display their form inputs as empty on such a page.
        """
        profile: tuple[Any, ...] = (*PROFILE_TEXTS, "custom_fields", "former_names")
        if self.has_change_permission(request, obj):
            names = ("new_username", "former_names", "revoke_former_names")
            profile = (*PROFILE_TEXTS, *CUSTOM_FIELD_ROWS, *names)
        is_remote = obj and obj.is_remote
        summary = ("name", "url", "state") if is_remote else ("role", *_SUMMARY_FIELDS)
        details = [name for name in _DETAIL_FIELDS if not (is_remote and name == "email_state")]
        return (
            (None, {"fields": summary}),
            ("Profile and username", {"fields": profile, "classes": ["collapse"]}),
            ("Details", {"fields": details, "classes": ["collapse"]}),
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
            if is_remote:
                return remote_people, False
            term = with_ascii_domain(term)
            former_ids = list(select_former_emails(term).values_list("user_id", flat=True))
            return queryset.with_email(term) | queryset.filter(id__in=former_ids), False
        if not term:
            return queryset, False
        name = term.removeprefix("@")
        users = queryset.with_username_prefix(name)
        if not term.startswith("@"):
            users |= queryset.with_shown_name_prefix(term) | queryset.with_words(term)
        for former in FormerUsername.objects.filter(hash=FormerUsername.of(name).hash):
            users |= queryset.filter(id=former.user_id or 0)
        return users, False

    def get_readonly_fields(self, request: HttpRequest, obj: User | None = None) -> tuple[str, ...]:
        if permissions.grant_privileges.allows(by_superuser=_is_superuser(request)):
            return self.readonly_fields
        return (*self.readonly_fields, "role")

    def has_change_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        if not super().has_change_permission(request, obj):
            return False
        if isinstance(obj, User) and obj.is_remote:  # their own server decides on the profile
            return False
        target_is_staff = isinstance(obj, User) and obj.has_privileges
        return permissions.manage.allows(
            by_superuser=_is_superuser(request), target_is_staff=target_is_staff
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
        if role := form.cleaned_data.get("role"):
            num_withdrawn = roles.set_role(user_id=obj.id, role=role, moderator=str(request.user))
            warn_of_withdrawn_invitations(request, num_withdrawn)

    def construct_change_message(
        self, request: HttpRequest, form: Any, formsets: Any, add: bool = False
    ) -> Any:
        """Names the new role in the history, where Django would name only the field."""
        entries = super().construct_change_message(request, form, formsets, add)
        if role := form.cleaned_data.get("role"):
            labels = entries[0]["changed"]["fields"]
            labels[labels.index("Role")] = f"the role to {format_role(role)}"
        return entries

    def response_change(self, request: HttpRequest, obj: User) -> HttpResponse:
        """Leaves the admin after an administrator steps down, because it may now refuse them."""
        if obj.id == request.user.pk and not User.objects.get(id=obj.id).is_administrator:
            self.message_user(request, "You no longer administer this site.")
            return HttpResponseRedirect("/moderate?stepped_down")
        return super().response_change(request, obj)

    @admin.action(description="Suspend the selected members", permissions=["change"])
    def suspend(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        usernames = list(queryset.values_list("username", flat=True))
        invitations = Invitation.objects.filter(is_open(), created_by__in=usernames)
        num_before = invitations.count()
        self._apply_to_users(request, queryset, services.suspend, "suspended")
        warn_of_withdrawn_invitations(request, num_before - invitations.count())

    @admin.action(description="Restore the selected members", permissions=["change"])
    def restore(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        self._apply_to_users(request, queryset, services.restore, "restored")

    @admin.action(description="Trust the e-mail address for a new password", permissions=["change"])
    def trust_email(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        def trust(*, user_id: int, by_superuser: bool, moderator: str) -> None:
            services.trust_email(user_id=user_id, by_superuser=by_superuser, maker=moderator)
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
