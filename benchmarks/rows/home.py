import json
import re
from functools import partial
from typing import cast

from django.http import HttpResponse
from django.test import RequestFactory

from accounts import members_only_mark
from accounts.models import User
from benchmarks.datasets import token
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import Response, bearer, expect_bodies, request
from benchmarks.rows.feed import PAGE_SIZE, READER_COUNT
from benchmarks.samples import CheckFailed, Measure, Sample
from benchmarks.server_pids import POSTGRES, REDIS
from benchmarks.testbed import Testbed
from common.languages import ENGLISH
from common.live import presence
from operations.responses import SessionResponse
from web.visitors import sign_in


def prepare(testbed: Testbed) -> Comparison:
    readers = testbed.social_graph.readers(READER_COUNT)
    testbed.defer(testbed.social_graph.make_replies())
    base_url, process = testbed.web({"SITE_LANGUAGES": ENGLISH}, threads=4)
    path = f"/feed?view=conversations&limit={PAGE_SIZE}"
    feed_requests = [request("GET", path, headers=bearer(token(user))) for user in readers]
    page_requests = [
        request("GET", "/home", headers={"Cookie": cookies_of(user)}) for user in readers
    ]
    connection = testbed.connect(base_url)
    bodies = [connection.fetch(feed).body for feed in feed_requests]
    ids_by_reader = [
        [tweet["id"].encode() for tweet in json.loads(body)["tweets"]] for body in bodies
    ]
    if max(map(len, ids_by_reader)) <= PAGE_SIZE:
        raise CheckFailed("no reader has a full page with a reply")
    for page, ids in zip(page_requests, ids_by_reader, strict=True):
        # The site's newest tweets follow a short feed.
        feed_html = connection.fetch(page).body.partition(b'<section id="others"')[0]
        if re.findall(rb'data-id="(\d+)"', feed_html) != ids:
            raise CheckFailed("a home page differs from its feed")
    first_markers = [b'data-id="%b"' % ids[0] for ids in ids_by_reader]

    def check(index: int, response: Response) -> None:
        if response.status != 200 or first_markers[index] not in response.body:
            raise CheckFailed(f"unexpected page with status {response.status}")

    measure = partial(testbed.time_requests, connection)
    return Comparison(
        ours=lambda: measure(page_requests, check),
        baseline=lambda: measure(feed_requests, expect_bodies(bodies)),
        pid=process.pid,
    )


def prepare_conversations(testbed: Testbed) -> Comparison:
    readers = [bearer(token(user)) for user in testbed.social_graph.readers(READER_COUNT)]
    testbed.defer(testbed.social_graph.make_replies())
    base_url, process = testbed.web(threads=4)
    connection = testbed.connect(base_url)

    def timed(path: str) -> Measure:
        feed_requests = [request("GET", path, headers=headers) for headers in readers]
        check = expect_bodies([connection.fetch(feed).body for feed in feed_requests])
        return partial(testbed.time_requests, connection, feed_requests, check)

    return Comparison(
        ours=timed(f"/feed?view=conversations&limit={PAGE_SIZE}"),
        baseline=timed(f"/feed?limit={PAGE_SIZE}"),
        pid=process.pid,
    )


def prepare_everybody(testbed: Testbed) -> Comparison:
    readers = testbed.social_graph.readers(READER_COUNT)
    testbed.defer(testbed.social_graph.make_replies())
    testbed.defer(members_only_mark.clear)
    base_url, process = testbed.web({"MEMBERS_ONLY": "on"}, threads=4)
    connection = testbed.connect(base_url)

    def request_tab(tab: str, user: User) -> bytes:
        return request("GET", f"/home?tab={tab}", headers={"Cookie": cookies_of(user)})

    def is_full(page: bytes) -> bool:
        return connection.fetch(page).body.count(b'data-id="') >= PAGE_SIZE

    # Everybody is full for all readers, so a short feed would be a baseline of less work.
    full_readers = [user for user in readers if is_full(request_tab("following", user))]
    if not full_readers:
        raise CheckFailed("no reader has a full page")

    def timed(tab: str) -> Measure:
        pages = [request_tab(tab, user) for user in full_readers]

        def measure() -> Sample:
            watch = testbed.start_stopwatch(POSTGRES, REDIS)
            if not all(map(is_full, pages)):
                raise CheckFailed(f"the tab {tab} has no full page")
            return watch.stop_for_cpu(len(pages))

        if f'data-tab="{tab}"'.encode() not in connection.fetch(pages[0]).body:
            raise CheckFailed(f"Home does not show the tab {tab}")
        return measure

    return Comparison(ours=timed("everybody"), baseline=timed("following"), pid=process.pid)


def cookies_of(user: User) -> str:
    """Returns the cookies of a browser that comes from another page with live updates."""
    response = HttpResponse()
    session = {"token": token(user), "refresh": "unused", "user": {"locked": False}}
    sign_in(RequestFactory().get("/"), response, cast(SessionResponse, session))
    position = presence.expect(user.id)
    secret, limits = (response.cookies[name].value for name in ("session", "limits"))
    return f"session={secret}; limits={limits}; chats={user.id}.0; live={user.id}.0.{position}"


ROWS = [
    Row(
        name="home",
        quantity="home page in a browser, signed in, p50",
        baseline="the same tweets as JSON, from the same process",
        unit="ms",
        criterion=Criterion.MAX_RATIO,
        gate=3.0,
        goal=2.0,
        prepare=prepare,
        rounds=15,
    ),
    Row(
        name="everybody",
        quantity="CPU of Home's tab Everybody, on a members-only site",
        baseline="the tab Following",
        unit="ms",
        criterion=Criterion.MAX_RATIO,
        goal=1.2,
        prepare=prepare_everybody,
        rounds=15,
    ),
    Row(
        name="conversations",
        quantity="feed as conversations, p50",
        baseline="the plain feed, from the same process",
        unit="ms",
        criterion=Criterion.MAX_RATIO,
        goal=2.0,
        prepare=prepare_conversations,
        rounds=15,
    ),
]
