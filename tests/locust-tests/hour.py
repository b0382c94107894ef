"""An ordinary hour of a school or a club, through the pages and the apps' API.

    RATE_LIMITS=off make run
    make load MIX=hour USERS=300 DURATION=60s

Each user acts every 20 seconds on average, at random times, so 300 users make 15 actions a second.
The request that begins an action has a name that begins with "page" or "app". The other requests
are those that a browser makes for a page. Its cache has the static files already.
"""

import html
import json
import math
import random
import re
import secrets
import time
from collections import deque
from collections.abc import Sequence
from contextlib import suppress
from itertools import cycle
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import gevent
import load_accounts
import requests
import websocket
from locust import FastHttpUser, events, task
from locust.env import Environment

ACTION_SECONDS = 20
_PICTURES_PER_PAGE = 2
# How long a browser reuses these responses.
_SIDEBAR_SECONDS = _AVATAR_SECONDS = 300
_GZIP = {"Accept-Encoding": "gzip"}
_SCRIPT_HEADERS = re.compile(r"hx-headers='([^']*)'")

members: list[dict] = []  # each has the `cookies` of a browser and the `token` of an app
search_words = list(load_accounts.WORDS)
_turns = cycle(members)


@events.init_command_line_parser.add_listener
def _add_option(parser) -> None:
    parser.add_argument("--site-file", help="the sessions that benchmarks/hour has made")


@events.init.add_listener
def _prepare(environment: Environment, **_: object) -> None:
    if path := environment.parsed_options.site_file:
        site = json.loads(Path(path).read_text())
        members[:], search_words[:] = site["members"], site["words"]
    else:
        load_accounts.register_all(environment)
        members[:] = [_log_in(environment, account) for account in load_accounts.accounts]


def _log_in(environment: Environment, account: load_accounts.Account) -> dict:
    """Logs a browser in, which then authorizes an app."""
    host, browser = environment.host, requests.Session()
    page = browser.get(f"{host}/login").text
    browser.headers.update(json.loads(_SCRIPT_HEADERS.search(page)[1]))
    browser.post(f"{host}/login", {"email": account.email, "password": load_accounts.PASSWORD})
    fields = {"client_name": "Load", "redirect_uris": "load://back", "scopes": "read write"}
    app = load_accounts.post(environment, "/api/v1/apps", fields, {})
    query = {"client_id": app["client_id"], "redirect_uri": "load://back", "scope": "read write"}
    consent = browser.post(
        f"{host}/oauth/authorize",
        {"allow": ""},
        params=query | {"response_type": "code"},
        allow_redirects=False,
    )
    [code] = parse_qs(urlsplit(consent.headers["Location"]).query)["code"]
    exchange = {"grant_type": "authorization_code", "code": code}
    exchange |= query | {"client_secret": app["client_secret"]}
    token = load_accounts.post(environment, "/oauth/token", exchange, {})["access_token"]
    return {"cookies": browser.cookies.get_dict(), "token": token}


class Member(FastHttpUser):
    abstract = True

    def on_start(self) -> None:
        self.member = next(_turns)
        self._next_at = time.monotonic()
        self.wait()

    def wait_time(self) -> float:
        """Counts from the previous action's planned start, so a slow site gets no less load."""
        self._next_at += random.expovariate(1 / ACTION_SECONDS)
        return max(self._next_at - time.monotonic(), 0)


class App(Member):
    weight = 1
    tweet_ids: deque[str] = deque(maxlen=60)  # noqa: RUF012 everybody sees the same newest posts

    def call(self, method: str, path: str, name: str):
        headers = _GZIP | {"Authorization": f"Bearer {self.member['token']}"}
        return self.client.request(method, f"/api/v1/{path}", f"app {name}", headers=headers)

    @task(55)
    def read_home(self) -> None:
        response = self.call("GET", "timelines/home", "home")
        if response.status_code == 200:
            statuses = (status["reblog"] or status for status in response.json())
            self.tweet_ids.extend(s["id"] for s in statuses if s["visibility"] == "public")

    @task(20)
    def read_notifications(self) -> None:
        self.call("GET", "notifications", "notifications")

    @task(13)
    def read_thread(self) -> None:
        if self.tweet_ids:
            self.call("GET", f"statuses/{random.choice(self.tweet_ids)}/context", "thread")

    @task(12)
    def like(self) -> None:
        if self.tweet_ids:
            self.call("POST", f"statuses/{random.choice(self.tweet_ids)}/favourite", "like")


class Browser(Member):
    """The weights are tenths of a percent: 85 % of the actions open a page."""

    weight = 4
    version = ""  # of the pages
    posts: Sequence[tuple[str, str]] = ()  # the author and id of each post on the latest Home

    def on_start(self) -> None:
        self.pictures: list[str] = []
        self.socket: websocket.WebSocket | None = None
        self.live_cookie = ""
        # The member has been here for a while, so the cached responses have all ages.
        self.fresh_until = {
            name: time.monotonic() + random.uniform(0, seconds)
            for name, seconds in [("sidebar", _SIDEBAR_SECONDS), ("avatar", _AVATAR_SECONDS)]
        }
        super().on_start()
        self.cookies = {name: (value, math.inf) for name, value in self.member["cookies"].items()}

    def on_stop(self) -> None:
        self.disconnect()

    @task(383)
    def open_home(self) -> None:
        page = self.open("/home", "home")
        # Other members open these posts, so leave out those with a narrower audience.
        cards = "".join(card for card in page.split("<article") if 'class="audience"' not in card)
        if posts := re.findall(r'class="when" href="/@([\w-]+)/(\d+)"', cards):
            Browser.posts = posts
        # As web/static/web/read_position.js does.
        newest_id = max(map(int, re.findall(r' id="t(\d+)"', page)), default=0)
        if newest_id > int(_find(r'data-read="(\d+)"', page) or newest_id):
            self.submit("/home/position", "position", {"entry_id": str(newest_id)})

    @task(212)
    def open_thread(self) -> None:
        if post := self.choose_post():
            self.open("/@{}/{}".format(*post), "thread")

    @task(110)
    def open_notifications(self) -> None:
        self.open("/notifications", "notifications")

    @task(110)
    def open_profile(self) -> None:
        if post := self.choose_post():
            self.open(f"/@{post[0]}", "profile")

    @task(35)
    def search(self) -> None:
        self.open(f"/explore?q={random.choice(search_words)}", "search")

    @task(120)
    def like(self) -> None:
        if post := self.choose_post():
            self.submit(f"/t/{post[1]}/like", "like", {})

    @task(30)
    def post(self) -> None:
        if self.choose_post():
            form = {"content": load_accounts.make_sentence(), "key": secrets.token_hex()}
            self.submit("/compose", "post", form)

    def choose_post(self) -> tuple[str, str] | None:
        """Returns a post of Home. If nobody has seen Home yet, the member opens it instead."""
        if self.posts:
            return random.choice(self.posts)
        self.open_home()
        return None

    def send(self, method: str, path: str, name: str, headers: dict[str, str], **options):
        now = time.time()
        cookies = "; ".join(
            f"{name}={value}" for name, (value, expires) in self.cookies.items() if expires > now
        )
        response = self.client.request(
            method, path, name, headers=_GZIP | headers | {"Cookie": cookies}, **options
        )
        for cookie in self.client.cookiejar:
            self.cookies[cookie.name] = (cookie.value, cookie.expires or math.inf)
        self.client.cookiejar.clear()
        return response

    def submit(self, path: str, name: str, form: dict[str, str]) -> None:
        headers = {"X-Page-Version": self.version, "HX-Request": "true"}
        self.send("POST", path, f"page {name}", headers, data=form)

    def open(self, path: str, name: str) -> str:
        """Opens a page, with the requests of its scripts and pictures. Returns its HTML."""
        self.cookies["live"] = (self.live_cookie, time.time() + 5 if self.socket else 0)
        self.disconnect()
        response = self.send("GET", path, f"page {name}", {"Accept": "text/html"})
        if response.status_code != 200:
            return ""
        page = response.content.decode()
        self.script_headers = json.loads(_SCRIPT_HEADERS.search(page)[1])
        Browser.version = self.script_headers["X-Page-Version"]
        self.connect(page)
        if 'hx-get="/sidebar"' in page and self.is_due("sidebar", _SIDEBAR_SECONDS):
            self.send("GET", "/sidebar", "sidebar", self.script_headers | {"HX-Request": "true"})
        if self.is_due("avatar", _AVATAR_SECONDS):
            self.send("GET", "/avatars/me", "own avatar", {}, allow_redirects=False)
        self.pictures = re.findall(r'src="(/media/files/[^"]+)"', page) or self.pictures
        for url in random.choices(self.pictures, k=_PICTURES_PER_PAGE) if self.pictures else ():
            self.send("GET", html.unescape(url), "picture", {})
        return page

    def is_due(self, name: str, seconds: int) -> bool:
        is_due = self.fresh_until[name] < time.monotonic()
        if is_due:
            self.fresh_until[name] = time.monotonic() + seconds
        return is_due

    def connect(self, page: str) -> None:
        """Connects to live updates, as web/static/web/live.js does."""
        ticket = _find(r'data-ticket="([^"]+)"', page)
        position = _find(r'data-position="([^"]*)"', page)
        command = {
            "unsubscribe": ["home"],
            "subscribe": re.findall(r'data-(?:also-)?live="([^"]+)"', page),
            "brief": True,
            "watch": list(dict.fromkeys(re.findall(r'data-actions="(\d+)"', page)))[-100:],
            **({"resume": position} if position else {}),
        }
        with self.environment.events.request.measure("GET", "WebSocket"):
            url, protocols = (
                f"ws{self.host.removeprefix('http')}/live",
                ["live", f"ticket.{ticket}"],
            )
            self.socket = websocket.create_connection(
                url, timeout=60, subprotocols=protocols, skip_utf8_validation=True
            )
            self.socket.send(json.dumps(command))
            unread = _find(r'data-number="(\d*)"', page)
            prefix = f"{self.script_headers['X-Visitor']}.{unread}"
            self.live_cookie = f"{prefix}.{position}"
            self.listener = gevent.spawn(self.listen, self.socket, prefix)

    def listen(self, socket: websocket.WebSocket, cookie_prefix: str) -> None:
        """Keeps the last event's id, from which the next page resumes."""
        with suppress(websocket.WebSocketException, OSError):
            while message := socket.recv():
                if position := json.loads(message).get("id"):
                    self.live_cookie = f"{cookie_prefix}.{position}"

    def disconnect(self) -> None:
        if self.socket:
            self.listener.kill()
            with suppress(websocket.WebSocketException, OSError):
                self.socket.send_close()
            self.socket.shutdown()
            self.socket = None


def _find(pattern: str, page: str) -> str:
    match = re.search(pattern, page)
    return match[1] if match else ""
