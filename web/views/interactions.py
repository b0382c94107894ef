"""The page to which the follow and reply buttons of other servers send our members."""

from urllib.parse import urlencode

from django.http import HttpResponse
from django.shortcuts import redirect

from web.pages.decorators import signed_in
from web.visitors import Request


@signed_in
def authorize(request: Request) -> HttpResponse:
    """Only searches, because any site can link here."""
    query = request.GET.get("uri", "").removeprefix("acct:")
    return redirect(f"/explore?{urlencode({'q': query})}")
