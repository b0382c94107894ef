"""Loads a page with all its static files, as a browser would."""

import re
from urllib.parse import urljoin

import httpx

_PAGE_LINK_PATTERN = re.compile(r'(?:src|href)="(/static/[^"]+)"')
_IMPORT_PATTERN = re.compile(r'"(\./[\w-]+\.js)"|@import url\("(.+?)"\)')


def load_files(client: httpx.Client, path: str) -> dict[str, httpx.Response]:
    """Returns the responses for the page's static files, including the files they import."""
    page = client.get(path, headers={"Accept": "text/html"})
    assert page.status_code == 200, page.text
    pending_urls, responses = set(_PAGE_LINK_PATTERN.findall(page.text)), {}
    while pending_urls:
        url = pending_urls.pop()
        responses[url] = client.get(url)
        if re.match(r"/static/(web|admin)\b.*\.(js|css)$", url):
            names = map("".join, _IMPORT_PATTERN.findall(responses[url].text))
            pending_urls |= {urljoin(url, name) for name in names} - set(responses)
    return responses
