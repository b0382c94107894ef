"""The page of the link that an administrator mails to somebody who has left or is suspended."""

from functools import partial
from typing import cast

from django.http import HttpResponse
from django.shortcuts import redirect

from archives import operations as archives
from common.errors import Invalid, Malformed
from web.pages.decorators import page
from web.pages.rendering import render_page
from web.visitors import Request


@page
def export(request: Request) -> HttpResponse:
    """Starts the export only on a POST, because mail scanners open links."""
    link = request.GET.get("link", "")
    render = partial(render_page, request, "mailed_export.html")
    if not link:
        return render(is_refused=True)
    try:
        if request.method == "POST":
            archives.start_mailed_export(link)
            return redirect(request.get_full_path())
        if "download" in request.GET:
            return cast(HttpResponse, archives.send_mailed_export(request, link))
        return render(job=archives.find_mailed_export(link)["job"])
    except Invalid, Malformed:
        return render(status=422, is_refused=True)
