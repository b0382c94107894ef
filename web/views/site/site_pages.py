"""The pages that the administrator writes: rules, privacy and contact."""

from django.http import HttpResponse

from accounts import operations as accounts
from web.pages.decorators import page
from web.pages.rendering import render_page
from web.visitors import Request


@page
def site_page(request: Request, kind: str) -> HttpResponse:
    html = accounts.get_site()["pages_html"].get(kind, "")
    return render_page(request, "site_page.html", name=kind, html=html)
