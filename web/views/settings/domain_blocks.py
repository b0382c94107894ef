"""The visitor's own blocks of other servers."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import no_such
from common.fediverse.domains import list_blockable_domains
from web.forms.unsent import form_page, submitted_or_saved_form
from web.pages.decorators import signed_in
from web.pages.submitting import handle_form
from web.visitors import Request

_PATH = "/settings/servers"
_PAGE_SIZE = 100


@form_page
def overview(request: Request) -> HttpResponse:
    """Lists the blocks below a form for another."""
    domain = submitted_or_saved_form(request).get("domain", "")

    def save() -> HttpResponse:
        _change(request, domain)
        return redirect(_PATH)

    listing = accounts.list_domain_blocks(cursor=request.GET.get("cursor"), limit=_PAGE_SIZE)
    context = {"domain": domain, "domains": listing["domains"], "cursor": listing["next"]}
    return handle_form(request, "settings_servers.html", save, back="/settings/privacy", **context)


@signed_in
def of_person(request: Request, user_id: int) -> HttpResponse:
    """Asks whether to block a person's server, or offers to remove the blocks that cover it."""
    user = accounts.get_user(str(user_id))["user"]
    if "@" not in user["username"]:
        raise no_such("server")
    profile_url = f"/@{user['username']}"

    def save() -> HttpResponse:
        _change(request, request.POST.get("domain", ""))
        return redirect(profile_url)

    return handle_form(
        request,
        "block_server.html",
        save,
        back=profile_url,
        domain=list_blockable_domains(user["username"])[0],
        domains=accounts.list_domain_blocks(user_id=user["id"])["domains"],
    )


def _change(request: Request, domain: str) -> None:
    if "unblock" in request.POST:
        domain = accounts.unblock_domain(request.POST["unblock"])["domain"]
        messages.success(request, _("You unblocked %(domain)s.") % {"domain": domain})
    else:
        domain = accounts.block_domain(domain)["domain"]
        messages.success(request, _("You blocked %(domain)s.") % {"domain": domain})
