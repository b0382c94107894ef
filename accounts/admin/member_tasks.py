"""The buttons on a member's page. Each opens a page that says what will happen, and its POST acts.

To add one, subclass `MemberTask`, and list it in `accounts.admin.users.TASKS`. Its template is
`admin/accounts/user/<name>.html`, and extends `task.html` in that folder.
"""

from abc import ABC, abstractmethod
from typing import TYPE_CHECKING, Any, ClassVar, cast

from django import forms
from django.contrib import admin
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse
from django.utils.text import capfirst
from django.utils.translation import gettext_lazy, pgettext

from accounts.models import User
from common.database.transactions import atomic
from common.errors import Forbidden, ServiceError
from common.field_errors import name_problem
from common.ids import parse_id

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise


class ReasonForm(forms.Form):
    reason = forms.CharField(
        label=gettext_lazy("Reason"),
        max_length=500,
        help_text=gettext_lazy(
            "Explain how you verified that this request came from the owner. It is logged."
        ),
        widget=forms.TextInput({"class": "vLargeTextField", "dir": "auto"}),
    )


class MemberTask(ABC):
    name: ClassVar[str]  # the end of the URL, and the name of the template
    label: ClassVar[StrOrPromise]
    form_class: ClassVar[type[forms.Form]] = forms.Form

    def __init__(
        self, model_admin: admin.ModelAdmin[User], request: HttpRequest, member: User
    ) -> None:
        self.model_admin, self.request, self.member = model_admin, request, member
        self.actor = cast(User, request.user)

    @abstractmethod
    def check(self) -> None:
        """Raises `Forbidden` to hide the button. The page shows any other `ServiceError`."""

    @abstractmethod
    def perform(self, values: dict[str, Any]) -> HttpResponse:
        """Acts on the form's values. It runs in a transaction, which an error rolls back."""

    def is_offered(self) -> bool:
        try:
            self.check()
        except ServiceError as error:
            return not isinstance(error, Forbidden)
        return True

    @classmethod
    def respond(
        cls, model_admin: admin.ModelAdmin[User], request: HttpRequest, object_id: str
    ) -> HttpResponse:
        if not model_admin.has_view_permission(request):
            raise PermissionDenied
        member = User.objects.local().filter(id=parse_id(object_id) or 0).first()
        if member is None:
            raise Http404
        task = cls(model_admin, request, member)
        form = cls.form_class(request.POST if request.method == "POST" else None)
        try:
            task.check()
            if form.is_valid():
                with atomic("accounts"):
                    return task.perform(form.cleaned_data)
        except Forbidden:
            raise PermissionDenied from None
        except ServiceError as error:
            if not (form.is_bound and error.fields and error.fields.keys() <= form.fields.keys()):
                return task.render(refusal=capfirst(error.message))
            for name, problems in error.fields.items():
                subject = pgettext("stands for: this entry", "This")
                form.add_error(name, f"{name_problem(subject, problems[0])}.")
        return task.render(form=form)

    def render(self, **context: Any) -> HttpResponse:
        context |= {"title": self.label, "subtitle": f"@{self.member}", "member": self.member}
        return TemplateResponse(
            self.request,
            f"admin/accounts/user/{self.name}.html",
            self.model_admin.admin_site.each_context(self.request) | context,
        )

    def log(self, text: str, reason: str = "") -> None:
        """Adds a line to the member's history. Mark `text` with `gettext_noop`."""
        self.model_admin.log_change(
            self.request, self.member, f"{text}: {reason}" if reason else text
        )

    def finish(self, message: str) -> HttpResponse:
        self.model_admin.message_user(self.request, message)
        return redirect("admin:accounts_user_change", self.member.id)
