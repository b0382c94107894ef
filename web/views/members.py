"""The list of a members-only site's members, and its search."""

from django.http import HttpResponse
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.http.pagination import MAX_LIMIT
from web.pages.decorators import signed_in
from web.pages.rendering import render_list
from web.visitors import Request

_MAX_QUERY_LENGTH = 50


@signed_in
def members(request: Request) -> HttpResponse:
    query, cursor = request.GET.get("q", "").strip()[:_MAX_QUERY_LENGTH], request.GET.get("cursor")
    if query:
        listing = accounts.search_directory(query)
        empty_text = _("No name and no profile has all of these words.")
    else:
        listing = accounts.list_directory_by_name(cursor=cursor, limit=MAX_LIMIT)
        empty_text = _("Nobody here wants to be listed.")
    return render_list(
        request,
        "members.html",
        "people_part.html",
        cursor=listing["next"],
        users=listing["users"],
        title=_("Members"),
        empty_text=empty_text,
        words=query,
        back="/home",
        kind="members",
    )
