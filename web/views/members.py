"""The list of a members-only site's members."""

from django.http import HttpResponse
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.http.pagination import MAX_LIMIT
from web.pages.decorators import signed_in
from web.pages.rendering import render_list
from web.visitors import Request


@signed_in
def members(request: Request) -> HttpResponse:
    listing = accounts.list_directory_by_name(cursor=request.GET.get("cursor"), limit=MAX_LIMIT)
    return render_list(
        request,
        "people.html",
        "people_part.html",
        cursor=listing["next"],
        users=listing["users"],
        title=_("Members"),
        empty_text=_("Nobody here wants to be listed."),
        back="/home",
        kind="members",
    )
