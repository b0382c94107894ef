"""The pages on which an administrator unlinks a member's single sign-on, or links it."""

from typing import Any

from django import forms
from django.conf import settings
from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, gettext_noop, pgettext_lazy

from accounts.admin.member_tasks import MemberTask, ReasonForm
from accounts.models import Identity
from accounts.oidc.id_tokens import MAX_SUBJECT_LENGTH, is_subject
from accounts.services.auth import identity_help
from common.errors import ServiceError


class SubjectForm(ReasonForm):
    subject = forms.CharField(
        label=pgettext_lazy("a person's id at the provider", "Subject"),
        max_length=MAX_SUBJECT_LENGTH,
    )
    field_order = ("subject", "reason")

    def clean_subject(self) -> str:
        subject: str = self.cleaned_data["subject"]
        if not is_subject(subject):
            raise forms.ValidationError(_("This subject has characters that are not allowed."))
        return subject


class UnlinkIdentity(MemberTask):
    name = "unlink_sso"
    label = gettext_lazy("Unlink single sign-on")
    form_class = ReasonForm

    def check(self) -> None:
        identity_help.check_unlinkable(self.member, maker=self.actor)

    def is_offered(self) -> bool:
        return _is_possible(self)

    def render(self, **context: Any) -> HttpResponse:
        return super().render(
            identity=Identity.objects.filter(user_id=self.member.id).first(),
            has_passwords=settings.PASSWORD_LOGIN or self.member.is_superuser,
            **context,
        )

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        identity_help.unlink_by_staff(user_id=self.member.id, maker=self.actor)
        self.log(gettext_noop("Unlinked single sign-on"), values["reason"])
        return self.finish(_("@%(name)s is unlinked, and logged out.") % {"name": self.member})


class LinkIdentity(MemberTask):
    name = "link_sso"
    label = gettext_lazy("Link single sign-on")
    form_class = SubjectForm

    def check(self) -> None:
        identity_help.check_linkable(self.member, maker=self.actor)

    def is_offered(self) -> bool:
        return _is_possible(self)

    def render(self, **context: Any) -> HttpResponse:
        return super().render(provider=settings.OIDC_NAME, **context)

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        identity_help.link_by_staff(
            user_id=self.member.id, subject=values["subject"], maker=self.actor
        )
        self.log(gettext_noop("Linked single sign-on"), values["reason"])
        return self.finish(
            _("@%(name)s now logs in with %(provider)s.")
            % {"name": self.member, "provider": settings.OIDC_NAME}
        )


def _is_possible(task: MemberTask) -> bool:
    """Hides the button after any refusal, because most sites have no single sign-on."""
    try:
        task.check()
    except ServiceError:
        return False
    return True
