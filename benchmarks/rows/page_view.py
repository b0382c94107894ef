"""The CPU time for all requests that a browser makes for a repeat visit to the home page.

These requests are the page and a ticket for live updates, as tests/browser/test_live.py verifies.
The row also reports the WebSocket that follows, and the sidebar, which a browser reuses for two
minutes. One process serves all of them, as on a site with one server.
"""

import json
from collections.abc import Callable, Sequence

import httpx
from websockets.sync.client import connect
from websockets.typing import Subprotocol

from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import expect_ok, request
from benchmarks.rows.feed import READER_COUNT
from benchmarks.rows.home import cookies_of
from benchmarks.samples import Sample
from benchmarks.server_pids import POSTGRES, REDIS
from benchmarks.testbed import Testbed
from deploy.local.pages import read_version_header


def prepare(testbed: Testbed) -> Comparison:
    cookies = [cookies_of(user) for user in testbed.social_graph.readers(READER_COUNT)]
    testbed.defer(testbed.social_graph.make_replies())
    base_url, process = testbed.web({"RABBITMQ_URL": ""}, threads=4)
    connection = testbed.connect(base_url)

    version_header = read_version_header(httpx.get(f"{base_url}/login", trust_env=False).text)

    def load(path: str, cookie: str) -> None:
        expect_ok(0, connection.fetch(request("GET", path, headers={"Cookie": cookie})))

    def get_ticket(cookie: str) -> str:
        headers = {"Cookie": cookie, "HX-Request": "true", "Content-Length": "0"} | version_header
        return str(connection.fetch_json(request("POST", "/ticket", headers=headers))["ticket"])

    def view(cookie: str) -> None:
        load("/home", cookie)
        get_ticket(cookie)

    def describe() -> str:
        tickets = [get_ticket(cookie) for cookie in cookies]
        socket = _measure(testbed, lambda ticket: _listen(base_url, ticket), tickets)
        sidebars = [
            _measure(testbed, lambda cookie: load("/sidebar", cookie), cookies) for _ in range(2)
        ]
        return f"the WebSocket adds {socket.figure:.1f} ms, a sidebar {sidebars[-1].figure:.1f} ms"

    return Comparison(
        ours=lambda: _measure(testbed, view, cookies),
        baseline=lambda: _measure(testbed, lambda cookie: load("/home", cookie), cookies),
        pid=process.pid,
        describe=describe,
    )


def _listen(base_url: str, ticket: str) -> None:
    protocols = [Subprotocol("live"), Subprotocol(f"ticket.{ticket}")]
    url = f"ws{base_url.removeprefix('http')}/live"
    with connect(url, subprotocols=protocols, proxy=None) as socket:
        socket.send(json.dumps({"unsubscribe": ["home"], "subscribe": ["home"]}))
        socket.recv(timeout=10)


def _measure(testbed: Testbed, work: Callable[[str], None], cookies: Sequence[str]) -> Sample:
    watch = testbed.start_stopwatch(POSTGRES, REDIS)
    for cookie in cookies:
        work(cookie)
    return watch.stop_for_cpu(len(cookies))


ROW = Row(
    name="page_view",
    quantity="CPU of all requests for a later view of the home page",
    baseline="the page's own request",
    unit="ms",
    criterion=Criterion.MAX_RATIO,
    gate=1.6,
    goal=1.2,
    prepare=prepare,
    rounds=9,
)
