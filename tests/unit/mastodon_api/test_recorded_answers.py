"""Replays the calls that a real Mastodon has answered, and compares the statuses and shapes."""

import json
import queue
import re
from collections.abc import Iterator
from datetime import datetime
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart
from django.utils import timezone
from pytest_django import Settings

from deploy.local.conditions import wait_until
from media.services import encoding
from tests.support.factories import UserFactory
from tests.support.features.drafts import later
from tests.support.features.federating import Network
from tests.support.features.live import LiveProcess, live_process
from tests.support.features.push import ENDPOINT
from tests.support.samples import media
from tests.support.samples.public_data import read_public_data
from tests.support.visitors.third_party import AppClient, app_of
from tests.unit.mastodon_api.shapes import Shapes
from tests.unit.mastodon_api.test_streaming import Socket

Json = dict[str, Any]

# Links to this host count as 23 characters, which needs a public top-level domain.
HOST = "our.example.com"
FILES = {
    "<png": lambda: SimpleUploadedFile("a.png", media.encoded(media.card(), "PNG")),
    "<jpeg": lambda: SimpleUploadedFile("a.jpg", media.photo()),
    "<gif": lambda: SimpleUploadedFile("a.gif", media.animated_gif()),
    "<mp4": lambda: SimpleUploadedFile("a.mp4", media.video()),
    "<text": lambda: SimpleUploadedFile("a.txt", b"Only text"),
}
PLACEHOLDER = re.compile(r"\{(\w+)\}")
LINK = re.compile(r'<([^>]+)>; rel="(next|prev)"')


class Replay:
    """The recording's people on a new site, and the values that their calls have saved."""

    def __init__(self, names: list[str], network: Network) -> None:
        users = {name: UserFactory.create(username=name) for name in names}
        self.network = network
        self.apps: dict[str | None, AppClient] = {None: AppClient(), "bad": AppClient("x" * 43)}
        self.apps |= {name: app_of(user) for name, user in users.items()}
        self.values = {name: str(user.id) for name, user in users.items()} | {
            "host": HOST,
            "push_endpoint": ENDPOINT,
            "in_an_hour": later(hours=1),
            "in_a_day": later(days=1),
            "an_hour_ago": later(hours=-1),
        }

    def send(self, call: Json) -> tuple[int, Any]:
        """Returns the response's status, and its JSON or None."""
        method, url = self._fill(call["request"]).split(" ", 1)
        client = self.apps[call["as"]].client
        client.raise_request_exception = False  # a crash is one more difference
        headers = {"Host": HOST, **call.get("headers", {})}
        response = client.generic(method, url, *self._encode(call), secure=True, headers=headers)
        is_json = response.get("Content-Type", "").startswith("application/json")
        body = response.json() if is_json else None

        self.values |= {name: link for link, name in LINK.findall(response.get("Link", ""))}
        self.values |= {name: find_value(body, path) for name, path in call.get("save", {}).items()}
        if call.get("wait"):
            self._finish_work(body)
        return response.status_code, body

    def _encode(self, call: Json) -> tuple[str | bytes, str]:
        if "json" in call:
            return self._fill(json.dumps(call["json"])), "application/json"
        if "multipart" in call:
            fields = {
                name: FILES[value]() if value in FILES else self._fill(value)
                for name, value in call["multipart"].items()
            }
            return encode_multipart(BOUNDARY, fields), MULTIPART_CONTENT
        return self._fill(call.get("form", "")), "application/x-www-form-urlencoded"

    def _fill(self, text: str) -> str:
        return PLACEHOLDER.sub(lambda match: self.values[match[1]], text)

    def _finish_work(self, body: Any) -> None:
        """Runs the workers. If the response is a timed mute, it also waits for the mute's end."""
        while video := encoding.take_next():
            encoding.encode(video)
        self.network.run()
        if isinstance(body, dict) and (end := body.get("muting_expires_at")):
            wait_until(lambda: timezone.now() > datetime.fromisoformat(end))


def find_value(value: Any, path: str) -> str:
    try:
        for key in path.split("."):
            value = value[int(key) if isinstance(value, list) else key]
    except LookupError, TypeError:
        return "0"
    return str(value)


def find_differences(call: Json, status: int, body: Any, shapes: Shapes) -> Iterator[str]:
    if status != call["status"]:
        if status != call.get("here"):
            yield f"status {status}, not {call['status']}"
    elif "body" in call:
        route = call["request"].partition("?")[0]
        yield from dict.fromkeys(shapes.compare(body, call["body"], f"{route} "))
        # Elsewhere, the sites' own rules decide whether a list has items.
        if "case" in call and isinstance(body, list) and bool(body) != bool(call["body"]):
            yield f"{len(body)} items, not {call['body']}"


def listen(process: LiveProcess, replay: Replay) -> Socket:
    """Opens the streams whose events the recording has. Its calls write to them for fay."""
    socket = Socket(process, replay.apps["fay"])
    socket.subscribe("user").subscribe("direct").subscribe("public:local")
    return socket.subscribe("hashtag", tag="fern").subscribe("list", list=replay.values["l4"])


def compare_events(socket: Socket, events: Json, shapes: Shapes) -> Iterator[str]:
    """Reads until each recorded kind of event has arrived."""
    missing = set(events)
    while missing:
        try:
            frame = socket.read()
        except queue.Empty:
            break
        kind, payload = f"{frame['stream'][0]} {frame['event']}", frame["payload"]
        missing.discard(kind)
        if kind in events:
            body = payload if frame["event"] == "delete" else json.loads(payload)
            yield from (f"{kind}: {item}" for item in shapes.compare(body, events[kind], kind))
    yield from (f"{kind}: no such event" for kind in sorted(missing))


@pytest.fixture
def process(
    transactional_db: None, fediverse: Network, settings: Settings
) -> Iterator[LiveProcess]:
    settings.SITE_URL, settings.ALLOWED_HOSTS = f"https://{HOST}", [*settings.ALLOWED_HOSTS, HOST]
    with live_process() as process:
        yield process


@pytest.mark.long
def test_the_site_answers_as_mastodon_did(process: LiveProcess, fediverse: Network) -> None:
    recording = json.loads(read_public_data("mastodon-answers.json"))
    harmless = recording["shapes_here"]
    # A `GuestStatus` is a `Status` without the viewer's marks, and has the same differences.
    harmless += [f"Guest{item}" for item in harmless if item.startswith("Status.")]
    shapes = Shapes(recording["entities"], harmless)
    replay = Replay(recording["people"], fediverse)
    differences, socket = [], None

    for index, call in enumerate(recording["calls"]):
        case = f" (case {call['case']})" if "case" in call else ""
        differences += [
            f"call {index}{case}, {call['as']}, {call['request']}: {difference}"
            for difference in find_differences(call, *replay.send(call), shapes)
        ]
        if not socket and call["as"] == "fay" and call.get("wait"):  # her list is ready
            socket = listen(process, replay)
    assert socket
    differences += dict.fromkeys(compare_events(socket, recording["events"], shapes))

    assert not differences, "\n".join(differences)


SHAPES = Shapes(
    entities={"Tag": {"id": "digits", "at?": "time|null", "uses": ["number"], "url": "string"}},
    harmless=["Tag.url: absent"],
)
CALL = {"request": "GET /tags?limit=1", "status": 200, "here": 404, "body": ["Tag"]}


@pytest.mark.parametrize(
    ("status", "body", "expected"),
    [
        (200, [{"id": "1", "at": None, "uses": [1, 0.5], "further": True}], []),
        (404, {"error": "Not found"}, []),
        (422, {"error": "Invalid"}, ["status 422, not 200"]),
        (200, {}, ["GET /tags : object"]),
        (200, [{"id": 1, "uses": [True]}], ["Tag.id: integer", "Tag.uses[]: boolean"]),
        (200, [{"at": "2026-01-01", "uses": []}], ["Tag.id: absent", "Tag.at: date"]),
        (200, [{"id": "1", "uses": [], "url": None}], ["Tag.url: null"]),
    ],
)
def test_only_a_listed_difference_is_harmless(status: int, body: Any, expected: list[str]) -> None:
    assert list(find_differences(CALL, status, body, SHAPES)) == expected
