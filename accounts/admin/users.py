"""Admin pages for users.

Changes that publish events go through `services`.
Django's own deletion is off: see `accounts.admin.former_members`.
"""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any

from django.conf import settings
from django.contrib import admin, messages
from django.db.models import Model, QuerySet
from django.forms import ModelForm
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import URLPattern, path, reverse
from django.utils.formats import date_format
from django.utils.timezone import localtime
from django.utils.translation import gettext as _
from django.utils.translation import (
    gettext_lazy,
    gettext_noop,
    ngettext_lazy,
    pgettext,
    pgettext_lazy,
)

from accounts import permissions, services
from accounts.admin.admission import announcing_withdrawals, warn_of_withdrawn_invitations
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
from accounts.models import FormerUsername, Invitation, User, UserQuerySet
from accounts.profiles import load_fields
from accounts.selectors.former_emails import select_former_emails
from accounts.selectors.invitations import is_open
from accounts.selectors.roles import ADMINISTRATOR, MEMBER, MODERATOR, format_role, with_roles
from accounts.services import renaming, roles
from common.admin import LargeTableAdmin, format_admin_time
from common.email_domains import with_ascii_domain
from common.errors import ServiceError
from common.ids import parse_id_unless_username
from grpc_services.domain.constants import PROFILE_TEXTS

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise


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
    *("joined", "admitted_by", "suspended_at"),
)
# Translators: The number counts members.
_SUSPENDED = ngettext_lazy("%(num)s suspended", "%(num)s suspended", "num")
# Translators: The number counts members.
_RESTORED = ngettext_lazy("%(num)s restored", "%(num)s restored", "num")
# Translators: The number counts members.
_TRUSTED = ngettext_lazy(
    "%(num)s can now ask for a new password", "%(num)s can now ask for a new password", "num"
)
_ROLE_CHANGES = {
    # Translators: The history puts this into Django's sentence "Changed {fields}."
    MEMBER: gettext_noop("the role to Member"),
    # Translators: The history puts this into Django's sentence "Changed {fields}."
    MODERATOR: gettext_noop("the role to Moderator"),
    # Translators: The history puts this into Django's sentence "Changed {fields}."
    ADMINISTRATOR: gettext_noop("the role to Administrator"),
}


@admin.register(User)
class UserAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["user"]
    form = UserForm
    list_display = (
        *("shown_name", "name", "email_address"),
        *("role", "state", "last_seen", "admitted_by"),
    )
    list_filter = (RoleFilter, StateFilter)
    show_facets = admin.ShowFacets.NEVER
    search_fields = ("username",)
    search_help_text = gettext_lazy(
        "An id, an e-mail address, or the start of a username or of a word in a display name"
    )
    actions = ("suspend", "restore", mark_selected_as_left, "trust_email")
    readonly_fields = (*_SUMMARY_FIELDS, "former_names", *_DETAIL_FIELDS)

    @admin.display(description=gettext_lazy("Name"))
    def shown_name(self, user: User) -> str:
        return user.name_for_display

    @admin.display(description=gettext_lazy("Role"))
    def role(self, user: Any) -> str:
        return "" if user.is_remote else format_role(user.role)

    @admin.display(description=gettext_lazy("Two-step log-in"))
    def two_step_login(self, user: User) -> str:
        if user.two_factor:
            return pgettext("two-step log-in", "on")
        return pgettext("two-step log-in", "off")

    @admin.display(description=gettext_lazy("Last seen"))
    def last_seen(self, user: User) -> str:
        day_format = pgettext("date format", "j M Y")
        return date_format(localtime(user.last_login), day_format) if user.last_login else "-"

    @admin.display(description=gettext_lazy("Username"))
    def name(self, user: User) -> str:
        return user.public_name

    @admin.display(description=gettext_lazy("E-mail address"))
    def email_address(self, user: User) -> str:
        return "" if user.is_remote else user.email

    @admin.display(description=gettext_lazy("Former e-mail addresses"))
    def former_addresses(self, user: User) -> str:
        rows = select_former_emails().filter(user_id=user.id)
        line = _("%(email)s, until %(time)s")
        lines = [
            line % {"email": row.email, "time": format_admin_time(row.replaced_at)} for row in rows
        ]
        return "\n".join(lines) or "-"

    @admin.display(description=gettext_lazy("State"))
    def state(self, user: User) -> str:
        # Nobody can confirm an address on a site without mail.
        is_unconfirmed = texts.can_send() and not (user.has_trusted_email or user.is_remote)
        states = {
            pgettext("account", "suspended"): not user.is_active,
            pgettext("account", "has left"): user.has_left,
            pgettext("account", "hidden"): user.limited,
            pgettext("account", "unconfirmed"): is_unconfirmed,
            _("on another server"): user.is_remote,
        }
        labels = [label for label, applies in states.items() if applies]
        return ", ".join(labels) or pgettext("account", "active")

    @admin.display(description=gettext_lazy("Posts"))
    def posts(self, user: User) -> int:
        return user.num_tweets

    @admin.display(description=gettext_lazy("Followers"))
    def followers(self, user: User) -> int:
        return user.num_followers

    @admin.display(description=pgettext_lazy("number of followed accounts", "Following"))
    def following(self, user: User) -> int:
        return user.num_following

    @admin.display(description=pgettext_lazy("date", "Joined"))
    def joined(self, user: User) -> str:
        return format_admin_time(user.created_at)

    @admin.display(description=gettext_lazy("Invitation"))
    def admitted_by(self, user: User) -> str:
        if user.invitation_id:
            return str(Invitation(id=user.invitation_id, note=user.invitation))
        return user.invitation or "-"

    @admin.display(description=gettext_lazy("Custom fields"))
    def custom_fields(self, user: User) -> str:
        return "\n".join(f"{name}: {value}" for name, value in load_fields(user.fields))

    @admin.display(description=gettext_lazy("Former names"))
    def former_names(self, user: User) -> str:
        rows = FormerUsername.objects.filter(user_id=user.id)
        revoked = _("%(name)s (revoked)")
        return ", ".join(
            revoked % {"name": row.username} if row.is_revoked else row.username for row in rows
        )

    def get_queryset(self, request: HttpRequest) -> QuerySet[User]:
        return with_roles(super().get_queryset(request))

    def get_action_choices(
        self,
        request: HttpRequest,
        default_choices: Any = None,
        action_location: admin.ActionLocation = admin.ActionLocation.CHANGE_LIST,
    ) -> Any:
        """Warns in the name of the action, because it has no form."""
        choices = super().get_action_choices(request, default_choices, action_location)
        if settings.FEDERATION == "off":
            return choices
        warning = _("Suspend the selected members (remote people lose their follows)")
        return [(name, warning if name == "suspend" else label) for name, label in choices]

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
        return super().changelist_view(request, {"title": _("Members")})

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
            (_("Profile and username"), {"fields": profile, "classes": ["collapse"]}),
            (_("Details"), {"fields": details, "classes": ["collapse"]}),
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
        self, request: HttpRequest, obj: User, form: ModelForm[User], change: bool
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
            change = _ROLE_CHANGES.get(role) or f"the role to {format_role(role)}"
            labels[labels.index("Role")] = change
        return entries

    def response_change(self, request: HttpRequest, obj: User) -> HttpResponse:
        """Leaves the admin after an administrator steps down, because it may now refuse them."""
        if obj.id == request.user.pk and not User.objects.get(id=obj.id).is_administrator:
            self.message_user(request, _("You no longer administer this site."))
            return HttpResponseRedirect("/moderate?stepped_down")
        return super().response_change(request, obj)

    @admin.action(description=gettext_lazy("Suspend the selected members"), permissions=["change"])
    def suspend(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        usernames = list(queryset.values_list("username", flat=True))
        invitations = Invitation.objects.filter(is_open(), created_by__in=usernames)
        num_before = invitations.count()
        entry = gettext_noop("Suspended the account.")
        with announcing_withdrawals(request, queryset):
            self._apply_to_users(request, queryset, services.suspend, _SUSPENDED, entry)
        warn_of_withdrawn_invitations(request, num_before - invitations.count())

    @admin.action(description=gettext_lazy("Restore the selected members"), permissions=["change"])
    def restore(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        entry = gettext_noop("Restored the account.")
        self._apply_to_users(request, queryset, services.restore, _RESTORED, entry)

    @admin.action(
        description=gettext_lazy("Trust the e-mail address for a new password"),
        permissions=["change"],
    )
    def trust_email(self, request: HttpRequest, queryset: QuerySet[User]) -> None:
        def trust(*, user_id: int, by_superuser: bool, moderator: str) -> bool:
            services.trust_email(user_id=user_id, by_superuser=by_superuser, maker=moderator)
            return True

        entry = gettext_noop("Trusted the e-mail address.")
        self._apply_to_users(request, queryset.filter(handle=None), trust, _TRUSTED, entry)

    def _apply_to_users(
        self,
        request: HttpRequest,
        queryset: QuerySet[User],
        action: Callable[..., bool],
        outcome: StrOrPromise,
        entry: str,
    ) -> None:
        """Writes `entry` into the history of each user for whom `action` reports a change."""
        count = 0
        for user in queryset.only("username", "handle"):
            try:
                has_changed = action(
                    user_id=user.id,
                    by_superuser=_is_superuser(request),
                    moderator=str(request.user),
                )
            except ServiceError as error:
                self.message_user(request, f"{user.public_name}: {error.message}", messages.ERROR)
            else:
                count += 1
                if has_changed:
                    self.log_change(request, user, entry)
        self.message_user(request, outcome % {"num": count})


def _is_superuser(request: HttpRequest) -> bool:
    return getattr(request.user, "is_superuser", False)
