"""Lets a program post the forms of a running site, which refuses a form without its version."""

import re
from collections.abc import Generator

import httpx

_VERSION_HEADER = "X-Page-Version"
_VERSION_PATTERN = re.compile(rf'"{_VERSION_HEADER}": "(\w+)"')


def read_version_header(html: str) -> dict[str, str]:
    """Returns the header that this page's scripts send. It is empty if the page has no version."""
    match = _VERSION_PATTERN.search(html)
    return {_VERSION_HEADER: match[1]} if match else {}


class FromPage(httpx.Auth):
    """Loads a page before each POST, and sends its version. Pass it to httpx as `auth`."""

    requires_response_body = True

    def auth_flow(self, request: httpx.Request) -> Generator[httpx.Request, httpx.Response]:
        if request.method == "POST":
            page = yield httpx.Request(
                "GET",
                request.url.join("/login"),
                headers={"Host": request.headers["Host"]},
                extensions=request.extensions,
            )
            request.headers.update(read_version_header(page.text))
        yield request
