"""Fills a site with members and tweets, and records them, so that benchmarks can check the
timelines and notifications.
"""

from dataclasses import dataclass, field
from itertools import product
from typing import Any, NamedTuple

import httpx

from benchmarks.http_load import bearer
from deploy.local.pages import FromPage

MEMBER_COUNT, FOLLOWS_PER_MEMBER, TWEET_COUNT, REPLIES_PER_THREAD = 24, 12, 1200, 10
HASHTAG = "harbour"
_PASSWORD = "ferry-to-the-islands"
_SCOPES = "read write push"
_TEXT = "The ferry left on time today, and the whole deck watched the lights go out along the coast"


class PostedTweet(NamedTuple):
    id: int
    author: int  # the member's number
    text: str
    parent_id: int | None


@dataclass
class Member:
    number: int
    id: str
    name: str
    refresh_token: str
    # The headers that authenticate each kind of client.
    api: dict[str, str]
    app: dict[str, str]
    browser: dict[str, str]
    thread_id: int = 0  # the member's tweet with `REPLIES_PER_THREAD` replies
    # The ids of the tweets in the member's notifications: the member's tweets that others liked,
    # and the replies to the member's thread.
    notified_tweet_ids: list[int] = field(default_factory=list)

    def follows(self, number: int) -> bool:
        return 0 < (number - self.number) % MEMBER_COUNT <= FOLLOWS_PER_MEMBER


class Community:
    """The site's members and tweets.

    Each member follows the next twelve members, has a thread with ten replies, and has received ten
    likes.
    """

    def __init__(self, client: httpx.Client) -> None:
        self._client = client
        self.tweets: list[PostedTweet] = []  # the oldest first
        app = register_app(client)
        self.members = [register(client, number, app) for number in range(MEMBER_COUNT)]
        for member, other in product(self.members, repeat=2):
            if member.follows(other.number):
                self._post(f"/api/v1/accounts/{other.id}/follow", member.app)
        for member in self.members:
            self._write_thread(member)
        while len(self.tweets) < TWEET_COUNT:
            self._write(self.members[len(self.tweets) % MEMBER_COUNT])
        for position, tweet in enumerate(self.tweets[-MEMBER_COUNT * REPLIES_PER_THREAD :]):
            author = self.members[tweet.author]
            self._post(
                f"/tweet/{tweet.id}/like",
                self.member_after(author, 1 + position // MEMBER_COUNT).api,
            )
            author.notified_tweet_ids.append(tweet.id)
        self.tweets_without_likes = [
            tweet
            for tweet in self.tweets[: -MEMBER_COUNT * REPLIES_PER_THREAD]
            if not tweet.parent_id
        ]

    def member_after(self, member: Member, steps: int = 1) -> Member:
        return self.members[(member.number + steps) % MEMBER_COUNT]

    def renew_tokens(self) -> None:
        """Refreshes the access tokens, which last for only 15 minutes."""
        for member in self.members:
            session = self._post("/users/refresh", refresh=member.refresh_token)
            member.api, member.refresh_token = bearer(session["token"]), session["refresh"]

    def _write_thread(self, author: Member) -> None:
        author.thread_id = self._write(author)
        for steps in range(1, REPLIES_PER_THREAD + 1):
            author.notified_tweet_ids.append(
                self._write(self.member_after(author, steps), author.thread_id)
            )

    def _write(self, author: Member, parent_id: int | None = None) -> int:
        text = make_tweet_text(len(self.tweets))
        path = f"/tweet/{parent_id}/reply" if parent_id else "/tweet"
        id = int(self._post(path, author.api, content=text)["tweet"]["id"])
        self.tweets.append(PostedTweet(id, author.number, text, parent_id))
        return id

    def _post(self, path: str, headers: dict[str, str] | None = None, **body: str) -> Any:
        return post_json(self._client, path, headers, **body)


def register_app(client: httpx.Client) -> Any:
    return post_json(
        client, "/api/v1/apps", client_name="Bench", redirect_uris="app://", scopes=_SCOPES
    )


def register(client: httpx.Client, number: int, app: dict[str, str]) -> Member:
    name = f"member{number:02}"
    login = {"email": f"{name}@example.com", "password": _PASSWORD}
    post_json(client, "/users/register", None, username=name, **login)
    session = post_json(client, "/users/login", None, **login)
    grant = post_json(
        client,
        "/oauth/token",
        grant_type="password",
        username=login["email"],
        password=_PASSWORD,
        client_id=app["client_id"],
        client_secret=app["client_secret"],
        scope=_SCOPES,
    )
    cookie = client.post("/login", data=login, auth=FromPage()).cookies["session"]
    client.cookies.clear()
    return Member(
        number,
        str(session["user"]["id"]),
        name,
        session["refresh"],
        api=bearer(session["token"]),
        app=bearer(grant["access_token"]),
        browser={"Cookie": f"session={cookie}"},
    )


def post_json(
    client: httpx.Client, path: str, headers: dict[str, str] | None = None, /, **body: object
) -> Any:
    return client.post(path, headers=headers, json=body or None).raise_for_status().json()


def make_tweet_text(number: int) -> str:
    """Returns the text of the nth tweet. Every fifth text has the hashtag."""
    return f"{_TEXT} (trip {number})" + (f" #{HASHTAG}" if number % 5 == 0 else "")
