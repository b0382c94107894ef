"""Admin pages for account applications, invitations and refused e-mail domains."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from functools import partial
from typing import TYPE_CHECKING, Any, cast

from django import forms
from django.conf import settings
from django.contrib import admin, messages
from django.db.models import DateTimeField, Exists, Model, OuterRef, QuerySet
from django.http import HttpRequest, HttpResponse
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import (
    gettext_lazy,
    gettext_noop,
    ngettext,
    ngettext_lazy,
    pgettext,
    pgettext_lazy,
)

from accounts import permissions, services
from accounts.admin.adding import AddOnceAdmin
from accounts.models import Application, Invitation, MemberGroup, RefusedDomain, User
from accounts.selectors.groups import select_managed
from accounts.selectors.invitations import is_open, is_unauthorized
from accounts.selectors.waiting import APPROVE_PERMISSION
from common.admin import DateTimePickerField, LargeTableAdmin
from common.email_domains import to_ascii_domain
from common.errors import ServiceError

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise


# Translators: The number counts applications.
_APPROVED = ngettext_lazy("%(num)s approved", "%(num)s approved", "num")
# Translators: The number counts applications.
_REFUSED = ngettext_lazy("%(num)s refused", "%(num)s refused", "num")


@admin.register(Application)
class ApplicationAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["application"]
    list_display = fields = readonly_fields = ("username", "email", "reason", "created_at")
    list_display_links = None
    actions = ("approve", "refuse", "discard")

    def get_list_display(self, request: HttpRequest) -> tuple[str, ...]:
        return (*self.fields, "verified_by_provider") if settings.OIDC_ISSUER else self.fields

    @admin.display(description=gettext_lazy("Address verified by the provider"), boolean=True)
    def verified_by_provider(self, application: Application) -> bool:
        return application.is_email_verified

    def has_change_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        """Allows the list's actions, but not the change form.

        Saving the form could recreate an application that has been decided in the meantime.
        """
        return obj is None and super().has_change_permission(request)

    @admin.action(
        description=gettext_lazy("Approve the selected applications"), permissions=["change"]
    )
    def approve(self, request: HttpRequest, queryset: QuerySet[Application]) -> None:
        self._decide(request, queryset, services.approve_application, _APPROVED)

    @admin.action(
        description=gettext_lazy("Refuse the selected applications"), permissions=["change"]
    )
    def refuse(self, request: HttpRequest, queryset: QuerySet[Application]) -> None:
        self._decide(request, queryset, services.refuse_application, _REFUSED)

    @admin.action(
        description=gettext_lazy("Refuse as spam, without a mail"), permissions=["change"]
    )
    def discard(self, request: HttpRequest, queryset: QuerySet[Application]) -> None:
        refuse = partial(services.refuse_application, with_mail=False)
        self._decide(request, queryset, refuse, _REFUSED)

    def _decide(
        self,
        request: HttpRequest,
        queryset: QuerySet[Application],
        decide: Callable[[Application], User | None],
        outcome: StrOrPromise,
    ) -> None:
        count = 0
        for application in queryset:
            try:
                user = decide(application)
            except ServiceError as error:
                self.message_user(request, f"{application}: {error.message}", messages.ERROR)
                continue
            count += 1
            if user:
                self.log_addition(request, user, gettext_noop("Approved the application."))
            else:
                self.log_deletions(request, [application])
        self.message_user(request, outcome % {"num": count})


class AdmissionAdmin(LargeTableAdmin):
    """The base of admin pages that are open to staff who may approve applications.

    It reuses that permission, so existing groups do not need a new one.
    """

    def has_view_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return self._is_allowed(request, "view")

    def has_add_permission(self, request: HttpRequest) -> bool:
        return self._is_allowed(request, "add")

    def has_delete_permission(self, request: HttpRequest, obj: Model | None = None) -> bool:
        return self._is_allowed(request, "delete")

    def _is_allowed(self, request: HttpRequest, action: str) -> bool:
        return action in self.staff_may and request.user.has_perm(APPROVE_PERMISSION)


def warn_of_withdrawn_invitations(request: HttpRequest, count: int) -> None:
    if count:
        text = ngettext(
            "%(num)s open invitation was withdrawn, because its maker may no longer invite. People "
            "who have not joined yet need a new link.",
            "%(num)s open invitations were withdrawn, because their makers may no longer invite. "
            "People who have not joined yet need a new link.",
            count,
        )
        messages.warning(request, text % {"num": count})


@contextmanager
def announcing_withdrawals(request: HttpRequest, members: QuerySet[User]) -> Iterator[None]:
    """Says how many open invitations that had admitted these members the block has withdrawn."""
    admitting = Invitation.objects.filter(is_open(), id__in=members.values("invitation_id"))
    ids = list(admitting.values_list("id", flat=True))
    yield
    if count := len(ids) - Invitation.objects.filter(id__in=ids).count():
        text = ngettext(
            "%(num)s open invitation was withdrawn, because it would let them join again. People "
            "who have not joined yet need a new link.",
            "%(num)s open invitations were withdrawn, because they would let them join again. "
            "People who have not joined yet need a new link.",
            count,
        )
        messages.warning(request, text % {"num": count})


class FutureTimeField(DateTimePickerField):
    def validate(self, value: datetime | None) -> None:
        super().validate(value)
        now = timezone.localtime()
        if value and value <= now:
            raise forms.ValidationError(
                _("Choose a time in the future. It is now %(time)s.") % {"time": f"{now:%H:%M %Z}"}
            )


@admin.register(Invitation)
class InvitationAdmin(AddOnceAdmin, AdmissionAdmin):
    staff_may = permissions.STAFF_MAY["invitation"]
    list_display = ("link", "note", "num_uses", "max_uses", "expires_at", "created_by")
    list_display_links = None
    fields = ("note", "max_uses", "expires_at")
    formfield_overrides = {  # noqa: RUF012 Django declares it as an instance variable
        DateTimeField: {"form_class": FutureTimeField}
    }

    class Media:
        js = ("accounts/copy_button.js",)

    def get_queryset(self, request: HttpRequest) -> QuerySet[Invitation]:
        invitations: QuerySet[Invitation] = super().get_queryset(request)
        # Another moderator could enter a closed group with the link and a second account.
        named_groups = Invitation.groups.through.objects.filter(invitation_id=OuterRef("id"))
        of_others = named_groups.exclude(invitation__created_by=str(request.user))
        return invitations.prefetch_related("groups").annotate(
            is_unauthorized=is_unauthorized(), is_withheld=Exists(of_others)
        )

    def get_list_display(self, request: HttpRequest) -> Any:
        columns = self.list_display
        return (*columns, "group_names") if MemberGroup.objects.exists() else columns

    @admin.display(description=gettext_lazy("Groups"))
    def group_names(self, invitation: Invitation) -> str:
        return ", ".join(sorted(group.name for group in invitation.groups.all()))

    def get_fields(self, request: HttpRequest, obj: Invitation | None = None) -> Any:
        manages_groups = select_managed(cast(User, request.user)).exists()
        return (*self.fields, "groups") if obj is None and manages_groups else self.fields

    def formfield_for_manytomany(self, db_field: Any, request: HttpRequest, **kwargs: Any) -> Any:
        groups = select_managed(cast(User, request.user))
        return db_field.formfield(queryset=groups, widget=forms.CheckboxSelectMultiple)

    @admin.display(description=pgettext_lazy("noun", "Link"))
    def link(self, invitation: Invitation) -> str:
        if getattr(invitation, "is_unauthorized", False):
            return _("(its maker may no longer invite)")
        if invitation.num_uses >= invitation.max_uses:
            return pgettext("invitation", "(used up)")
        if invitation.expires_at <= timezone.now():
            return pgettext("invitation", "(expired)")
        if getattr(invitation, "is_withheld", False):
            return _("(it is for groups, so only its maker sees the link)")
        return format_html(
            '<span class="invitation">{}/signup?invitation={}</span> {}',
            settings.SITE_URL,
            invitation.code,
            render_to_string("admin/accounts/copy_button.html"),
        )

    def save_model(self, request: HttpRequest, obj: Invitation, form: Any, change: bool) -> None:
        obj.created_by = str(request.user)
        super().save_model(request, obj, form, change)

    def response_add(
        self, request: HttpRequest, obj: Invitation, post_url_continue: str | None = None
    ) -> HttpResponse:
        self.message_user(request, format_html(_("Send this link: {link}"), link=self.link(obj)))
        return super().response_add(request, obj, post_url_continue)


class DomainField(forms.CharField):
    """Accepts a domain, or extracts it from a pasted e-mail address."""

    def to_python(self, value: Any) -> str:
        domain = (super().to_python(value) or "").rpartition("@")[2]
        return to_ascii_domain(domain.strip(".")).lower()


@admin.register(RefusedDomain)
class RefusedDomainAdmin(AdmissionAdmin):
    staff_may = permissions.STAFF_MAY["refuseddomain"]
    list_display_links = None

    def formfield_for_dbfield(self, db_field: Any, request: HttpRequest, **kwargs: Any) -> Any:
        return super().formfield_for_dbfield(db_field, request, form_class=DomainField, **kwargs)
