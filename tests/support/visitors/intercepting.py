"""Intercepts the requests of a page that is already loaded."""

from collections.abc import Callable

from playwright.sync_api import Page, Route

from deploy.local.conditions import wait_until

_PROBE_PATH = "/about/offline?probe"
_FETCH_STATUS = "path => fetch(path, {cache: 'no-store'}).then(response => response.status)"


def intercept(
    page: Page, pattern: str, handler: Callable[[Route], object], *, times: int | None = None
) -> None:
    """Works like `page.route`, but waits until the route is in effect.

    On a busy machine, a request right after `page.route` can still reach the server.
    """
    page.route(pattern, handler, times=times)
    page.route(_is_probe, lambda route: route.fulfill(status=204))
    wait_until(lambda: page.evaluate(_FETCH_STATUS, _PROBE_PATH) == 204)
    # The browser releases held requests only when the page has no route left.
    page.unroute(_is_probe)


def _is_probe(url: str) -> bool:
    return url.endswith(_PROBE_PATH)
