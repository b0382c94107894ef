"""The pages that the administrator writes: rules, privacy and contact."""

from itertools import groupby

from django.http import HttpResponse

from accounts import operations as accounts
from web.pages import page, render_page
from web.visitors import Request

_KIND_BY_PREFIX = {"# ": "heading", "- ": "list", "": "gap"}


@page
def site_page(request: Request, kind: str) -> HttpResponse:
    text = accounts.get_site()["pages"].get(kind, "")
    return render_page(request, "site_page.html", name=kind, blocks=_split_blocks(text))


def _split_blocks(text: str) -> list[tuple[str, list[str]]]:
    """Groups consecutive lines of the same kind, and removes their prefixes."""
    runs = groupby(
        map(str.strip, text.splitlines()), lambda line: _KIND_BY_PREFIX.get(line[:2], "text")
    )
    return [
        (kind, [line if kind == "text" else line[2:] for line in lines])
        for kind, lines in runs
        if kind != "gap"
    ]
