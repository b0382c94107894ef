"""`make run LIVELY=1`: the demo's people keep posting, replying, liking, and welcoming newcomers.

They log in and act through the services' clients, as the website does for real users.
"""

import atexit
import logging
import random
import re
import threading
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from pathlib import Path

from django.db import close_old_connections

from accounts import demo
from accounts import operations as accounts
from accounts.auth.demo_password import PASSWORD, email_of
from accounts.models import User
from common.errors import OUTAGES, ServiceError, Unauthenticated
from grpc_services.people import acting
from operations.json_types import Tweet
from tweets import operations as tweets

TEXT_FILE = Path(__file__).with_name("lively.txt")
# Visitors sign in as these users, so the simulation never acts as them.
_VISITORS = {"alice", "bob", "carol"}
_REPLY_KEY, _WELCOME_KEY = "?", "!"
_IP_ADDRESS = "127.0.0.1"
_PAUSE_RANGE_SECONDS = (2.0, 7.0)  # between two actions
_RECENT_COUNT = 25  # tweets and newcomers that people look at
_CHOICE_PATTERN = re.compile(r"\[([^]]+)\]")

_Action = Callable[[str, random.Random], None]

log = logging.getLogger(__name__)


def start() -> None:
    stop = threading.Event()
    thread = threading.Thread(target=_run, args=(stop,), name="lively", daemon=True)
    atexit.register(stop.set)
    thread.start()


def _run(stop: threading.Event) -> None:
    rng = random.Random()  # noqa: S311 not for security
    tokens: dict[str, str] = {}
    action: _Action | None = _post  # so that a visitor soon sees that the site is lively
    while not stop.wait(rng.uniform(*_PAUSE_RANGE_SECONDS)):
        close_old_connections()
        try:
            act_once(rng, tokens, action)
            action = None
        except (ServiceError, *OUTAGES) as error:
            log.debug("an action of the live demo failed: %s", error)


def act_once(rng: random.Random, tokens: dict[str, str], action: _Action | None = None) -> None:
    """Makes a demo user do the action, or a random action. `tokens` caches access tokens by name.

    Only users who still have the demo's password are chosen, because failed log-ins would use up
    the rate limit of this machine's IP address.
    """
    names = demo.find_logins(name for name in _read_lines() if name.isalpha())
    if not names:
        return
    name = rng.choice(names)
    if name not in tokens:
        with acting(token=None, address=_IP_ADDRESS):
            session = accounts.log_in(email=email_of(name), password=PASSWORD)
        tokens[name] = session["token"]
    if action is None:
        [action] = rng.choices([*_ACTIONS], weights=[*_ACTIONS.values()])
    try:
        with acting(token=tokens[name], address=_IP_ADDRESS):
            action(name, rng)
    except Unauthenticated:
        del tokens[name]  # it has expired, so the next action logs in again


def _post(name: str, rng: random.Random) -> None:
    tweets.post(_compose(name, rng))


def _reply(name: str, rng: random.Random) -> None:
    if tweet := _find_tweet(name, rng):
        is_known = (
            tweet["author"] and tweet["author"]["username"] in _VISITORS | _read_lines().keys()
        )
        text = _compose(_REPLY_KEY if is_known else rng.choice([_REPLY_KEY, _WELCOME_KEY]), rng)
        tweets.reply(tweet["id"], text)


def _like(name: str, rng: random.Random) -> None:
    if tweet := _find_tweet(name, rng):
        tweets.like(tweet["id"])


def _repost(name: str, rng: random.Random) -> None:
    if tweet := _find_tweet(name, rng):
        tweets.repost(tweet["id"])


def _welcome(name: str, rng: random.Random) -> None:
    """Follows somebody who is new here."""
    demo_names = _VISITORS | _read_lines().keys()
    newest_names = (
        User.objects.active()
        .local()
        .order_by("-id")
        .values_list("username", flat=True)[:_RECENT_COUNT]
    )
    if newcomers := [username for username in newest_names if username not in demo_names]:
        accounts.follow_user(rng.choice(newcomers))


# The relative frequency of each action.
_ACTIONS: Mapping[_Action, int] = {
    _post: 5,
    _reply: 4,
    _like: 8,
    _repost: 1,
    _welcome: 4,
}


def _find_tweet(name: str, rng: random.Random) -> Tweet | None:
    """Picks a recent tweet by somebody else, and prefers authors outside the demo."""
    candidates = [
        tweet
        for tweet in tweets.list_public(limit=_RECENT_COUNT)["tweets"]
        if tweet["author"] and tweet["author"]["username"] != name
    ]
    authors = filter(None, (tweet["author"] for tweet in candidates))
    weights = [1 if author["username"] in _read_lines() else 6 for author in authors]
    return rng.choices(candidates, weights)[0] if candidates else None


def _compose(author: str, rng: random.Random) -> str:
    line = rng.choice(_read_lines()[author])
    return _CHOICE_PATTERN.sub(lambda match: rng.choice(match[1].split("|")), line)


@cache
def _read_lines() -> Mapping[str, Sequence[str]]:
    """Returns the lines of each author."""
    lines: dict[str, list[str]] = {}
    for line in TEXT_FILE.read_text("utf-8").splitlines():
        if line and line[0] != "#":
            author, _, text = line.partition(": ")
            lines.setdefault(author, []).append(text)
    return lines
