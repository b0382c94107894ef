"""The measured calls. Each returns one member's request and the expected response content."""

import json
import re
import time
from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple

from benchmarks.everyday.community import HASHTAG, Community, Member, PostedTweet, make_tweet_text
from benchmarks.http_load import Connection, request
from benchmarks.samples import CheckFailed
from common.ids import STATUS_ID_OFFSET

PAGE_SIZE = 20
# This pause is longer than the time for which events are gathered into a batch, so the events of
# each write are handled separately.
WRITE_PAUSE_SECONDS = 0.12


class Exchange(NamedTuple):
    request: bytes
    read: Callable[[bytes], object]  # extracts the content that is checked
    expected: object

    @property
    def is_write(self) -> bool:
        return self.request.startswith(b"POST")


Call = Callable[[Community, Member], Exchange]


def send(connection: Connection, exchanges: Sequence[Exchange]) -> None:
    """Sends one request at a time. Afterwards, it raises `CheckFailed` for a wrong response."""
    responses = []
    for exchange in exchanges:
        responses.append(connection.fetch(exchange.request))
        if exchange.is_write:
            time.sleep(WRITE_PAUSE_SECONDS)
    for exchange, response in zip(exchanges, responses, strict=True):
        if response.status != 200 or exchange.read(response.body) != exchange.expected:
            line = exchange.request.partition(b" HTTP/")[0].decode()
            raise CheckFailed(f"{line}: wrong content, with status {response.status}")


# Mastodon's API


def home(site: Community, member: Member) -> Exchange:
    return _list_statuses("timelines/home", member, _home_ids(site, member))


def public(site: Community, member: Member) -> Exchange:
    return _list_statuses("timelines/public", member, _newest(site.tweets))


def hashtag(site: Community, member: Member) -> Exchange:
    return _list_statuses(f"timelines/tag/{HASHTAG}", member, _hashtag_ids(site))


def profile(site: Community, member: Member) -> Exchange:
    author = _choose_author(site, member)
    return _list_statuses(f"accounts/{author.id}/statuses", member, _profile_ids(site, author))


def thread(site: Community, member: Member) -> Exchange:
    author = _choose_author(site, member)
    return Exchange(
        _get(f"/api/v1/statuses/{author.thread_id}/context", member.app),
        lambda body: _read_ids(json.loads(body)["descendants"]),
        _reply_ids(site, author),
    )


def notifications(site: Community, member: Member) -> Exchange:
    return Exchange(
        _get(f"/api/v1/notifications?limit={PAGE_SIZE}", member.app),
        lambda body: sorted(_read_ids(item["status"] for item in json.loads(body))),
        member.notified_tweet_ids,
    )


def account(site: Community, member: Member) -> Exchange:
    raw_request = _get("/api/v1/accounts/verify_credentials", member.app)
    return Exchange(raw_request, lambda body: json.loads(body)["username"], member.name)


def like(site: Community, member: Member) -> Exchange:
    id, follower = _choose_tweet_to_like(site)
    raw_request = request(
        "POST", f"/api/v1/statuses/{id}/favourite", headers=follower.app, body=b"{}"
    )
    return Exchange(raw_request, lambda body: json.loads(body)["favourites_count"], 1)


def post(site: Community, member: Member) -> Exchange:
    text = make_tweet_text(member.number)
    body = json.dumps({"status": text}).encode()
    raw_request = request("POST", "/api/v1/statuses", headers=member.app, body=body)
    return Exchange(
        raw_request, lambda body: re.sub("<.*?>", "", json.loads(body)["content"]), text
    )


WRITES = (like, post)


# The pages


def page_profile(site: Community, member: Member) -> Exchange:
    author = _choose_author(site, member)
    return _open_page(f"/@{author.name}", member, _profile_ids(site, author))


def page_thread(site: Community, member: Member) -> Exchange:
    author = _choose_author(site, member)
    return _open_page(f"/@{author.name}/{author.thread_id}", member, _reply_ids(site, author))


def page_notifications(site: Community, member: Member) -> Exchange:
    return _open_page("/notifications", member, member.notified_tweet_ids)


def _get(path: str, headers: dict[str, str]) -> bytes:
    return request("GET", path, headers=headers)


def _list_statuses(path: str, member: Member, ids: list[int]) -> Exchange:
    raw_request = _get(f"/api/v1/{path}?limit={PAGE_SIZE}", member.app)
    return Exchange(raw_request, lambda body: _read_ids(json.loads(body)), ids)


def _open_page(path: str, member: Member, ids: list[int]) -> Exchange:
    """Returns a request for an HTML page, which must link to each of the tweets."""
    raw_request = _get(path, member.browser)
    return Exchange(raw_request, lambda body: [id for id in ids if b'/%d"' % id in body], ids)


def _read_ids(tweets: Iterable[Any]) -> list[int]:
    return [int(tweet["id"]) % STATUS_ID_OFFSET for tweet in tweets]


def _choose_author(site: Community, reader: Member) -> Member:
    """Chooses an author whom the reader follows in half of the cases."""
    return site.member_after(reader, 2 if reader.number % 2 else -2)


def _choose_tweet_to_like(site: Community) -> tuple[int, Member]:
    """Returns a tweet without likes, and a follower of its author."""
    tweet = site.tweets_without_likes.pop()
    return tweet.id, site.member_after(site.members[tweet.author], -1)


def _newest(tweets: Sequence[PostedTweet]) -> list[int]:
    return [tweet.id for tweet in reversed(tweets[-PAGE_SIZE:])]


def _home_ids(site: Community, reader: Member) -> list[int]:
    authors = {reader.number, *filter(reader.follows, range(len(site.members)))}
    return _newest([tweet for tweet in site.tweets if tweet.author in authors])


def _hashtag_ids(site: Community) -> list[int]:
    return _newest([tweet for tweet in site.tweets if tweet.text.endswith(HASHTAG)])


def _profile_ids(site: Community, author: Member) -> list[int]:
    return _newest([tweet for tweet in site.tweets if tweet.author == author.number])


def _reply_ids(site: Community, author: Member) -> list[int]:
    return [tweet.id for tweet in site.tweets if tweet.parent_id == author.thread_id]
