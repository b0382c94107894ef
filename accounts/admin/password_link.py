"""The page on which an administrator makes a link for a member who has lost the password."""

from typing import Any

from django import forms
from django.conf import settings
from django.http import HttpResponse
from django.utils.translation import gettext_lazy, gettext_noop

from accounts.admin.member_tasks import MemberTask, ReasonForm
from accounts.services.auth.password_links import (
    check_link_allowed,
    describe_link_state,
    find_repeated_link,
    make_password_link,
)


class LinkForm(ReasonForm):
    is_stolen = forms.BooleanField(
        label=gettext_lazy("Somebody else knows the password"),
        required=False,
        help_text=gettext_lazy(
            "The old password stops working at once, and no other link is mailed while yours is "
            "open. If the thief has changed the e-mail address or added a second factor, undo that "
            "next."
        ),
    )


class MakePasswordLink(MemberTask):
    name = "password_link"
    label = gettext_lazy("Make a password link")
    form_class = LinkForm

    def check(self) -> None:
        check_link_allowed(self.member, maker=self.actor)

    def render(self, **context: Any) -> HttpResponse:
        return super().render(state=describe_link_state(self.member), **context)

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        """Shows the link in this response only, so that no cookie or table holds it."""
        state = self.request.POST.get("state", describe_link_state(self.member))
        token = find_repeated_link(user_id=self.member.id, maker=self.actor, seen_state=state)
        if token is None:
            token = make_password_link(
                user_id=self.member.id, maker=self.actor, is_stolen=values["is_stolen"]
            )
            self.log(gettext_noop("Made a password link"), values["reason"])
        url = self.request.build_absolute_uri(f"{settings.SITE_URL}/forgot?link={token}")
        return self.render(link=url)
