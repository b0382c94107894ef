"""A loopback server that simulates the push services and the linked sites."""

import httpx

from deploy.local.pages import FromPage
from tests.chaos.load import Ledger
from tests.chaos.site import Site
from tests.support.features.push import Device
from tests.support.servers import loopback_sites
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Exchange, respond
from upkeep.seeding.rows import PASSWORD

_SLOW_SECONDS = 0.3  # so that a killed worker often has requests in progress
_TITLE = "A page outside"


class Outside(loopback_sites.Site):
    def __init__(self, authority: Authority) -> None:
        super().__init__(authority)
        self.authority = authority
        self.otherwise = _respond_slowly
        self.environment = {
            "LINK_PREVIEWS": "on",
            "OUTGOING_ALLOW": "127.0.0.1/32",
            "SSL_CERT_FILE": authority.file,
        }
        self._devices: dict[str, Device] = {}

    def subscribe(self, web: str, name: str) -> None:
        """Subscribes the user's browser to mentions and replies."""
        device = self._devices[name] = Device(f"{self.url}/push/{name}")
        form = {"endpoint": device.endpoint, "choice": "mentions", **device.keys}
        with httpx.Client(base_url=web, timeout=25, auth=FromPage()) as browser:
            browser.post("/login", data={"email": f"{name}@example.com", "password": PASSWORD})
            assert browser.post("/settings/notifications/renew", data=form).status_code == 204

    def compare_pushes(self, ledgers: list[Ledger]) -> tuple[list[str], int]:
        """Returns the mentions that did not get exactly one push, and the number checked."""
        tags: dict[tuple[str, str], set[str]] = {}  # a device merges pushes with the same tag
        for request in self.received:
            if device := self._devices.get(name := request.path.removeprefix("/push/")):
                push = device.decrypt(request)
                tags.setdefault((name, push["url"]), set()).add(push["id"])
        expected = [
            (name, f"/t/{id}")
            for ledger in ledgers
            for id, name in ledger.mentioned.items()
            if name in self._devices and id not in ledger.deletions_tried
        ]
        problems = [f"{key}: {tags.get(key)}" for key in expected if len(tags.get(key, ())) != 1]
        return problems, len(expected)

    def compare_previews(self, site: Site) -> tuple[list[str], int]:
        """Returns tweets without their preview, and the number of tweets checked.

        Failed fetches are ignored. A fetch may fail if its worker is paused beyond the deadline, or
        is killed again and again.
        """
        failed = {
            url for (url,) in site.query("SELECT url FROM media_linkpreview WHERE title = ''")
        }
        rows = site.query(
            f"SELECT content, link_preview FROM tweets_tweet WHERE content LIKE '% {self.url}/%'"
        )
        checked = [(text, copy) for text, copy in rows if text.split()[-1] not in failed]
        return [text for text, copy in checked if _TITLE not in (copy or "")], len(checked)


def _respond_slowly(exchange: Exchange) -> None:
    exchange.server.closing.wait(_SLOW_SECONDS)
    respond(200, f"<title>{_TITLE}</title>".encode(), {"Content-Type": "text/html"})(exchange)
