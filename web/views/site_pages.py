"""The pages that the administrator writes: rules, privacy and contact."""

from django.http import HttpResponse

from accounts import operations as accounts
from common.text import plain_pages
from web.pages import page, render_page
from web.visitors import Request


@page
def site_page(request: Request, kind: str) -> HttpResponse:
    site = accounts.get_site()
    # During an upgrade, an older version of the accounts service sends only the text.
    html = site.get("pages_html", {}).get(kind) or plain_pages.render(site["pages"].get(kind, ""))
    return render_page(request, "site_page.html", name=kind, html=html)
