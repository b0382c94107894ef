"""Mastodon's streams, over a WebSocket and as server-sent events."""

import json
from collections.abc import Iterator
from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone

from accounts import services
from accounts.models import User
from common.ids import first_id_at
from feed.announcing import announce
from feed.storage.writes import Delivery
from mastodon_api.entities.notifications import Notification
from mastodon_api.entities.statuses import Conversation, Status
from messaging.worker import workers
from tests.support.deliveries import handle, pending
from tests.support.features.live import Connection, LiveProcess, live_process
from tests.support.visitors.third_party import AppClient, app_of, check_numbers, find_problem
from tests.unit.mastodon_api.conftest import upload

ENTITIES = {
    "update": Status,
    "status.update": Status,
    "notification": Notification,
    "conversation": Conversation,
}


@pytest.fixture
def process(transactional_db: None) -> Iterator[LiveProcess]:
    with live_process() as process:
        yield process


def deliver_all() -> None:
    while messages := pending(*workers().values()):
        handle([(worker, [delivery]) for worker, delivery in messages])


def connect(process: LiveProcess, kind: str, url: str, **headers: str) -> Connection:
    path, _, query = url.partition("?")
    headers |= {"host": "localhost", "origin": "https://app.example"}
    scope = {
        "type": kind,
        "http_version": "1.1",
        "scheme": "ws" if kind == "websocket" else "http",
        "path": f"/api/v1/streaming{path}",
        "query_string": query.encode(),
        "headers": [
            (name.replace("_", "-").encode(), value.encode()) for name, value in headers.items()
        ],
        "client": ("127.0.0.1", 1),
        "server": ("127.0.0.1", 2),
        **({"method": "GET"} if kind == "http" else {}),
    }
    connection = Connection(process, scope)
    connection.send_to_app({"type": "websocket.connect"})
    return connection


class Socket:
    def __init__(self, process: LiveProcess, app: AppClient) -> None:
        self.connection = connect(
            process, "websocket", f"?access_token={app.token}", upgrade="websocket"
        )
        assert self.connection.receive()["type"] == "websocket.accept"

    def say(self, **command: Any) -> None:
        self.connection.send_to_app({"type": "websocket.receive", "text": json.dumps(command)})

    def subscribe(self, stream: str, type: str = "subscribe", **command: Any) -> Socket:
        """Nothing confirms a command. The error for a second one shows that it was handled."""
        self.say(type=type, stream=stream, **command)
        self.say(type="subscribe", stream="nonsense")
        assert self.read() == {"error": "Unknown stream type", "status": 400}
        return self

    def read(self) -> dict[str, Any]:
        return json.loads(self.connection.receive()["text"])

    def next(self) -> tuple[list[str], str, Any]:
        frame = self.read()
        if frame["event"] == "delete":
            return frame["stream"], "delete", frame["payload"]
        payload = json.loads(frame["payload"])
        assert find_problem(payload, ENTITIES[frame["event"]], "payload") is None
        return frame["stream"], frame["event"], check_numbers(payload)

    def next_text(self) -> str:
        return self.next()[2]["content"]


def post(app: AppClient, text: str, **params: Any) -> str:
    id = app.post("statuses", status=text, **params)["id"]
    deliver_all()
    return id


def follow(app: AppClient, user: User) -> None:
    app.post(f"accounts/{user.id}/follow")
    deliver_all()


@pytest.mark.core
def test_the_user_stream_has_a_status_from_its_post_to_its_deletion(
    process: LiveProcess, alice: User, alices: AppClient, bobs: AppClient
) -> None:
    follow(bobs, alice)
    socket = Socket(process, bobs).subscribe("user")

    id = post(alices, "Hello")
    stream, event, status = socket.next()
    assert (stream, event, status["id"], status["favourited"]) == (["user"], "update", id, False)
    alices.put(f"statuses/{id}", status="Hello again")
    deliver_all()
    assert socket.next()[1] == "status.update"
    alices.delete(f"statuses/{id}")
    deliver_all()
    assert socket.next() == (["user"], "delete", id)


@pytest.mark.parametrize("quotes", [False, True])
def test_a_message_of_a_stranger_is_a_notification_and_a_conversation(
    process: LiveProcess, alices: AppClient, bobs: AppClient, quotes: bool
) -> None:
    quoted = post(bobs, "Tea?") if quotes else None
    direct, told = (
        Socket(process, bobs).subscribe(name) for name in ("direct", "user:notification")
    )

    id = post(alices, "@bob psst", visibility="direct", quoted_status_id=quoted)

    notification = told.next()[2]
    assert (notification["type"], notification["status"]["id"]) == ("mention", id)
    assert notification["id"] == bobs.get("notifications")[0]["id"]
    chat = direct.next()[2]
    assert (chat["id"], chat["unread"]) == (bobs.get("conversations")[0]["id"], True)
    assert ([account["acct"] for account in chat["accounts"]], chat["last_status"]["id"]) == (
        ["alice"],
        id,
    )


def test_each_stream_gets_its_own_frame_until_it_is_left(
    process: LiveProcess, alices: AppClient, bobs: AppClient
) -> None:
    socket = Socket(process, bobs).subscribe("hashtag", tag="SNOW").subscribe("public:media")

    post(alices, "#snow", media_ids=[upload(alices)["id"]])
    assert [socket.next()[0], socket.next()[0]] == [["hashtag", "SNOW"], ["public:media"]]
    socket.subscribe("hashtag", "unsubscribe", tag="SNOW")
    post(alices, "#snow without a picture")
    post(alices, "last", media_ids=[upload(alices)["id"]])

    assert socket.next_text() == "<p>last</p>"


def test_a_list_shows_only_what_its_owner_may_see(
    process: LiveProcess,
    alice: User,
    bob: User,
    alices: AppClient,
    bobs: AppClient,
    carols: AppClient,
) -> None:
    id = services.create_list(user_id=bob.id, name="Near").id
    services.add_member(user_id=bob.id, list_id=id, target_id=alice.id)
    socket, others = Socket(process, bobs).subscribe("list", list=id), Socket(process, carols)

    others.say(type="subscribe", stream="list", list=id)
    post(carols, "no member")
    post(alices, "for followers", visibility="private")
    post(alices, "@bob a message", visibility="direct")
    post(alices, "unlisted", visibility="unlisted")

    assert (socket.next_text(), others.read()["status"]) == ("<p>unlisted</p>", 404)


def test_an_exclusive_lists_member_is_streamed_to_the_list_alone(
    process: LiveProcess, alice: User, bob: User, alices: AppClient, bobs: AppClient
) -> None:
    bobs.post(f"accounts/{alice.id}/follow")
    id = services.create_list(user_id=bob.id, name="Near", exclusive=True).id
    services.add_member(user_id=bob.id, list_id=id, target_id=alice.id)
    deliver_all()
    bobs.get("timelines/home")
    home = Socket(process, bobs).subscribe("user")
    near = Socket(process, bobs).subscribe("list", list=id)

    post(alices, "by alice")
    post(bobs, "by bob")

    assert (home.next_text(), near.next_text()) == ("<p>by bob</p>", "<p>by alice</p>")


def test_a_muted_word_comes_with_its_filter(
    process: LiveProcess, alices: AppClient, bobs: AppClient
) -> None:
    bobs.post("filters", phrase="final", context=["public"])
    deliver_all()
    socket = Socket(process, bobs).subscribe("public")

    post(alices, "The final")

    assert socket.next()[2]["filtered"][0]["filter"]["title"] == "final"


@pytest.mark.core
def test_a_stream_needs_its_scope(process: LiveProcess, bob: User, alices: AppClient) -> None:
    app = app_of(bob, "read:statuses write")
    socket = Socket(process, app).subscribe("user")

    socket.say(type="subscribe", stream="user:notification")
    assert socket.read()["status"] == 403
    follow(alices, bob)
    post(app, "after the notification")

    assert socket.next()[1] == "update"


def test_the_token_may_be_the_subprotocol_and_its_revocation_closes(
    process: LiveProcess, bobs: AppClient
) -> None:
    connection = connect(
        process, "websocket", "?stream=user", upgrade="websocket", sec_websocket_protocol=bobs.token
    )
    assert connection.receive()["subprotocol"] == bobs.token

    bobs.post("/oauth/revoke", token=bobs.token)

    assert connection.receive()["code"] == 4401


def test_only_a_users_token_connects(process: LiveProcess) -> None:
    for query in ("", f"access_token={'x' * 43}", f"access_token={app_of(None).token}"):
        assert (
            connect(process, "websocket", f"?{query}", upgrade="websocket").receive()["status"]
            == 401
        )


@pytest.mark.parametrize("path", ["/api/v1/streaming", "/api/v1/streaming/public/local"])
def test_a_server_without_live_updates_names_the_path_but_not_the_query(
    path: str, alices: AppClient
) -> None:
    response = alices.ask("GET", path, stream="user", access_token=alices.token, note="<b>")

    assert response.status_code == 503
    assert response.json() == {
        "error": f"this server has no live updates: send {path} to run_live_server"
    }


def test_server_sent_events_name_the_stream_in_the_path(
    process: LiveProcess, alices: AppClient, bobs: AppClient
) -> None:
    connection = connect(process, "http", "/public/local", authorization=f"Bearer {bobs.token}")
    assert (b"access-control-allow-origin", b"*") in [
        (name.lower(), value) for name, value in connection.receive()["headers"]
    ]
    assert connection.receive()["body"] == b":\n"

    id = post(alices, "Hello\nworld")

    event, data, *_ = connection.receive()["body"].decode().split("\n")
    assert (event, json.loads(data.removeprefix("data: "))["id"]) == ("event: update", id)


# The app that changes something, its request, and the parameters.
CHANGES = {
    "follow": ("bobs", "accounts/{carol}/follow", {}),
    "unfollow": ("bobs", "accounts/{alice}/unfollow", {}),
    "hashtag": ("bobs", "tags/snow/follow", {}),
    "mute": ("bobs", "accounts/{carol}/mute", {}),
    "unmute": ("bobs", "accounts/{carol}/unmute", {}),
    "filter": ("bobs", "filters", {"phrase": "final", "context": ["home"]}),
    "blocked": ("carols", "accounts/{bob}/block", {}),
    "unblocked": ("carols", "accounts/{bob}/unblock", {}),
}


def test_a_stream_stays_open_while_the_timeline_changes(
    process: LiveProcess, alice: User, bob: User, carol: User, bobs: AppClient, carols: AppClient
) -> None:
    apps = {"bobs": bobs, "carols": carols}
    follow(bobs, alice)
    socket = Socket(process, bobs).subscribe("user")

    for change, (app, path, params) in CHANGES.items():
        apps[app].post(path.format(alice=alice.id, bob=bob.id, carol=carol.id), **params)
        deliver_all()
        post(bobs, change)
        assert socket.next_text() == f"<p>{change}</p>"


def test_a_follow_and_a_filter_count_on_the_open_stream(
    process: LiveProcess, alice: User, alices: AppClient, bobs: AppClient
) -> None:
    socket = Socket(process, bobs).subscribe("user")

    follow(bobs, alice)
    post(alices, "The first round")
    assert socket.next_text() == "<p>The first round</p>"
    bobs.post("filters", phrase="final", context=["home"], irreversible=True)
    post(alices, "The final")
    post(alices, "The party")

    assert socket.next_text() == "<p>The party</p>"


@pytest.mark.parametrize("change", ["bob blocks", "alice blocks", "bob mutes"])
def test_nothing_of_a_hidden_user_reaches_an_open_stream(
    change: str, process: LiveProcess, alice: User, bob: User, alices: AppClient, bobs: AppClient
) -> None:
    """Alice's first tweet waits for the workers while the change is made."""
    follow(bobs, alice)
    list_id = services.create_list(user_id=bob.id, name="Near").id
    services.add_member(user_id=bob.id, list_id=list_id, target_id=alice.id)
    socket = Socket(process, bobs).subscribe("user").subscribe("public")
    socket.subscribe("hashtag", tag="snow").subscribe("list", list=list_id).subscribe("direct")
    app, path = {
        "bob blocks": (bobs, f"accounts/{alice.id}/block"),
        "alice blocks": (alices, f"accounts/{bob.id}/block"),
        "bob mutes": (bobs, f"accounts/{alice.id}/mute"),
    }[change]

    alices.post("statuses", status="@bob #snow, before")
    app.post(path)
    post(alices, "@bob #snow, after")
    post(alices, "@bob for followers", visibility="private")
    post(bobs, "last", visibility="unlisted")

    assert socket.next_text() == "<p>last</p>"


def test_lost_events_close_a_stream(process: LiveProcess, bob: User, bobs: AppClient) -> None:
    socket = Socket(process, bobs).subscribe("user")
    an_hour_ago = first_id_at(timezone.now() - timedelta(hours=1))

    announce([Delivery(author_id=bob.id, entry_ids=[an_hour_ago], user_ids=[bob.id])])

    assert socket.connection.receive()["code"] == 1012


def test_a_quoted_status_has_the_marks_of_each_reader(
    process: LiveProcess, alices: AppClient, bobs: AppClient, carols: AppClient
) -> None:
    id = post(alices, "Snow")
    bobs.post(f"statuses/{id}/favourite")
    sockets = [Socket(process, app).subscribe("public") for app in (bobs, carols)]

    post(alices, "Look", quoted_status_id=id)

    quoted = [socket.next()[2]["quote"]["quoted_status"] for socket in sockets]
    assert [status["favourited"] for status in quoted] == [True, False]


def test_the_public_stream_has_a_whole_thread_but_no_other_reply(
    process: LiveProcess, alices: AppClient, bobs: AppClient
) -> None:
    first = post(alices, "First")
    socket = Socket(process, bobs).subscribe("public")

    post(bobs, "Reply", in_reply_to_id=first)
    second = post(alices, "Second", in_reply_to_id=first)
    assert socket.next_text() == "<p>Second</p>"
    alices.delete(f"statuses/{second}")
    deliver_all()

    assert socket.next() == (["public"], "delete", second)


def test_the_user_stream_leaves_out_a_boost_that_repeats_a_recent_entry(
    process: LiveProcess, carol: User, alices: AppClient, bobs: AppClient, carols: AppClient
) -> None:
    follow(bobs, carol)
    bobs.get("timelines/home")  # builds the timeline
    strangers_id = post(alices, "by a stranger")
    socket = Socket(process, bobs).subscribe("user")
    followed_id = post(carols, "by a friend")

    for app, id in ((carols, followed_id), (carols, strangers_id), (bobs, strangers_id)):
        app.post(f"statuses/{id}/reblog")
        deliver_all()
    post(carols, "the end")

    statuses = [socket.next()[2] for _ in range(3)]
    assert [(status["reblog"] or status)["content"] for status in statuses] == [
        "<p>by a friend</p>",
        "<p>by a stranger</p>",
        "<p>the end</p>",
    ]


def test_a_streamed_quote_links_to_the_quoted_status(
    process: LiveProcess, alices: AppClient, bobs: AppClient
) -> None:
    quoted_id = post(alices, "Snow")
    socket = Socket(process, alices).subscribe("user:notification")

    post(bobs, "look", quoted_status_id=quoted_id)

    assert socket.next()[2]["status"]["content"].startswith('<p class="quote-inline">RE: <a ')
