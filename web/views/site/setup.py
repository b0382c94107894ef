"""The checklist on a superuser's Home, while the site is new."""

from typing import NamedTuple

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import Forbidden, Unavailable
from web.pages.decorators import signed_in
from web.visitors import SETUP_COOKIE, Request


class Step(NamedTuple):
    label: str
    url: str
    is_done: bool


class Checklist(NamedTuple):
    steps: list[Step]  # empty once the checklist has ended
    sends_email: bool = False
    has_late_mails: bool = False


def find_checklist(request: Request) -> Checklist | None:
    """Returns None during an outage, and without a call if the visitor lacks the cookie."""
    if request.COOKIES.get(SETUP_COOKIE) != str(request.viewer_id):
        return None
    try:
        setup = accounts.get_setup()
    except Forbidden:  # the visitor has lost the role
        return Checklist([])
    except Unavailable:
        return None
    steps = _list_steps(setup["steps"]) if setup["steps"] else []
    return Checklist(steps, setup["sends_email"], setup.get("has_late_mails", False))


@signed_in
def dismiss(request: Request) -> HttpResponse:
    accounts.dismiss_setup()
    return redirect("/home")


def _list_steps(is_done: dict[str, bool]) -> list[Step]:
    def page_url(name: str) -> str:
        if is_done[name]:
            return reverse("admin:accounts_sitepage_changelist")
        return reverse("admin:accounts_sitepage_add", query={"name": name})

    links = {
        "profile": (
            _("Choose a name and a logo"),
            reverse("admin:accounts_siteprofile_changelist"),
        ),
        "rules": (_("Write the rules"), page_url("rules")),
        "contact": (_("Say how to contact you"), page_url("contact")),
        "tweet": (_("Write a first post"), "/compose"),
        "invitation": (_("Invite somebody"), reverse("admin:accounts_invitation_add")),
        "digest": (_("Turn on the weekly digest"), reverse("admin:accounts_digest_changelist")),
    }
    return [Step(*links[name], is_done[name]) for name in links if name in is_done]
