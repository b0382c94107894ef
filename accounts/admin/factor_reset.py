"""The page on which an administrator removes the second factors of a member who has lost them."""

from typing import Any

from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, gettext_noop

from accounts import permissions, selectors, services
from accounts.admin.member_tasks import MemberTask, ReasonForm
from common.errors import Conflict


class ResetFactors(MemberTask):
    name = "reset_factors"
    label = gettext_lazy("Remove the second factors")
    form_class = ReasonForm

    def check(self) -> None:
        permissions.reset_factors.check(
            by_superuser=self.actor.is_superuser, is_own_account=self.member == self.actor
        )
        if not selectors.has_factor(self.member):
            raise Conflict(_("this account has no second factor"))

    def perform(self, values: dict[str, Any]) -> HttpResponse:
        services.reset_factors(user_id=self.member.id, maker=self.actor.username)
        self.log(gettext_noop("Removed the second factors"), values["reason"])
        message = _("@%(name)s now has no second factor, and is logged out.") % {
            "name": self.member
        }
        return self.finish(message)
