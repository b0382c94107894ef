"""The user, tweet, feed, search and picture flows and the README's session, over the network."""

import asyncio
import json
from functools import partial
from typing import Any

import httpx
import pytest
import redis

from common.http.revocation import KEY
from deploy.local.conditions import wait_until
from deploy.local.pages import FromPage
from deploy.stack import lifecycle
from deploy.stack.environment import redis_url
from deploy.stack.topology import choose_ports, list_programs
from tests.stack.conftest import NAME, PORTS, REDIS_DB, Stack, read_feed
from tests.support.commands import run
from tests.support.conditions import eventually
from tests.support.factories import PASSWORD, RegistrationFactory
from tests.support.features.people import (
    Member,
    expect,
    follow,
    post_tweet,
    register,
    search,
    unique_word,
)
from tests.support.visitors.app_session import run_app_session
from tests.support.visitors.readme_session import run_session
from tests.support.visitors.uploading import noise

pytestmark = [pytest.mark.e2e, pytest.mark.slow, pytest.mark.every_topology]

RUNNING = lifecycle.Stack(NAME, REDIS_DB)


async def test_the_user_flow(http: httpx.AsyncClient) -> None:
    identity = RegistrationFactory()
    await register(http, **identity)
    expect(409, await http.post("/users/register", json=identity))
    body = {"email": identity["email"], "password": identity["password"]}
    session = expect(200, await http.post("/users/login", json=body))
    alice = Member(session["user"]["id"], identity["username"], session["token"])
    bob = await register(http)
    hello = expect(200, await http.get("/hello", headers=alice.headers))
    assert hello == {"message": f"Hello, {identity['username']}"}

    await follow(http, bob, alice)
    assert await follow_counts(http, alice) == (1, 0)
    assert await follow_counts(http, bob) == (0, 1)

    expect(204, await http.delete(f"/follow/{alice.id}", headers=bob.headers))
    assert await follow_counts(http, alice) == (0, 0)
    assert await follow_counts(http, bob) == (0, 0)


async def test_an_ended_session_stays_ended_though_redis_loses_it(http: httpx.AsyncClient) -> None:
    alice = await register(http)
    change = {"password": PASSWORD, "new_password": "pass1234"}
    expect(204, await http.post("/users/me/password", json=change, headers=alice.headers))

    with redis.Redis.from_url(redis_url(REDIS_DB)) as client:
        client.delete(KEY)
        wait_until(lambda: client.zcard(KEY))

    async def is_refused() -> bool:
        return (await http.get("/hello", headers=alice.headers)).status_code == 401

    await eventually(is_refused)


async def test_the_tweet_flow(http: httpx.AsyncClient) -> None:
    alice, bob = await register(http), await register(http)
    tweet = await post_tweet(http, alice, "The first snow.")
    path = f"/tweet/{tweet['id']}"

    for action, counter in (("like", "num_likes"), ("repost", "num_reposts")):
        answer = await http.post(f"{path}/{action}", headers=bob.headers)
        assert expect(200, answer)["tweet"][counter] == 1
        answer = await http.delete(f"{path}/{action}", headers=bob.headers)
        assert expect(200, answer)["tweet"][counter] == 0
    body = {"content": "And ice."}
    reply = expect(200, await http.post(f"{path}/reply", json=body, headers=bob.headers))["tweet"]
    assert reply["parent_id"] == tweet["id"]

    shown = expect(200, await http.get(path))
    assert shown["tweet"]["author"]["username"] == alice.username
    assert [reply["id"] for reply in shown["replies"]] == [reply["id"]]
    listed = expect(200, await http.get(f"/users/{alice.username}/tweets"))["tweets"]
    assert [tweet["id"] for tweet in listed] == [tweet["id"]]

    async def is_counted() -> bool:
        user = expect(200, await http.get(f"/users/{alice.username}"))["user"]
        return bool(user["num_tweets"] == 1)

    await eventually(is_counted)  # after the relay, the worker and a gRPC call
    expect(403, await http.delete(path, headers=bob.headers))
    expect(200, await http.delete(path, headers=alice.headers))
    expect(404, await http.get(path))


# A process that serves nothing itself.
_GATEWAY = """
import sys

import django

django.setup()
from accounts import operations as accounts
from feed import operations as feed
from grpc_services.people import acting
from search import operations as search
from tweets import operations as tweets

email, username, password = sys.argv[1:]
with acting(token=None, address="192.0.2.7"):
    session = accounts.register(email=email, username=username, password=password)
with acting(token=session["token"], address="192.0.2.7"):
    tweet = tweets.post("The first snow.")["tweet"]
    assert [one["id"] for one in feed.read_feed()["tweets"]] == [tweet["id"]]
    assert search.search(tweet["id"])["results"] == []
"""


def test_a_gateway_acts_for_people(stack: Stack) -> None:
    """Over the network, except for feed and search where web processes serve them."""
    web = "web_1" if stack.topology == "one" else "web_pages_1"
    programs = list_programs(stack.topology, choose_ports(*PORTS), "")
    [environment] = [program.environment for program in programs if program.name == web]
    identity = RegistrationFactory()
    person = (identity["email"], identity["username"], identity["password"])

    answer = run("-c", _GATEWAY, *person, environment=RUNNING.read_environment() | environment)

    assert answer.returncode == 0, answer.stderr


async def test_the_feed_flow(http: httpx.AsyncClient) -> None:
    alice, bob, carol = [await register(http) for _ in range(3)]
    assert await read_feed(http, bob) == []
    await follow(http, bob, alice)
    ids = [(await post_tweet(http, alice, f"Day {day}."))["id"] for day in range(3)]
    newest_first = ids[::-1]

    async def has_all() -> bool:
        return await read_feed(http, bob) == newest_first

    await eventually(has_all)
    assert await read_feed(http, bob, limit=2) == newest_first[:2]
    assert await read_feed(http, bob, limit=2, offset=2) == newest_first[2:]
    assert await read_feed(http, carol) == []


async def test_the_search_flow(http: httpx.AsyncClient) -> None:
    alice, word = await register(http), unique_word()
    tweet = await post_tweet(http, alice, f"The first snow #{word}")
    [found] = await eventually(lambda: search(http, alice, word))
    assert found["id"] == tweet["id"]
    assert found["author"]["username"] == alice.username
    expect(200, await http.delete(f"/tweet/{tweet['id']}", headers=alice.headers))
    assert await search(http, alice, word) == []


async def test_the_picture_flow(http: httpx.AsyncClient) -> None:
    alice = await register(http)
    uploaded = await http.post("/media", files={"file": noise()}, headers=alice.headers)
    body = {"content": "The first snow.", "media_ids": [expect(200, uploaded)["media"]["id"]]}
    tweet = expect(200, await http.post("/tweet", json=body, headers=alice.headers))["tweet"]
    [picture] = tweet["media"]
    assert (await http.get(picture["url"])).headers["Content-Type"].startswith("image/")

    expect(200, await http.delete(f"/tweet/{tweet['id']}", headers=alice.headers))

    async def is_gone() -> bool:
        return (await http.get(picture["url"])).status_code == 404

    await eventually(is_gone)


@pytest.mark.parametrize("side", [32, 512], ids=["by the pages and gRPC", "by a media server"])
async def test_a_form_posts_a_picture(http: httpx.AsyncClient, side: int) -> None:
    identity = RegistrationFactory()
    alice = await register(http, **identity)
    http.auth = FromPage()
    await http.post("/login", data={"email": identity["email"], "password": identity["password"]})

    sent = await http.post("/compose", data={"content": "Snow."}, files={"file_1": noise(side)})

    assert sent.status_code == 302, sent.text
    [tweet] = expect(200, await http.get("/tweet", headers=alice.headers))["tweets"]
    assert [picture["width"] for picture in tweet["media"]] == [side]


def test_the_readmes_session(stack: Stack) -> None:
    run_session(stack.address)


def test_a_phone_app_logs_in_posts_and_streams(stack: Stack) -> None:
    run_app_session(stack.address)


async def follow_counts(http: httpx.AsyncClient, member: Member) -> tuple[int, int]:
    """The numbers of followers and of followed accounts."""
    user = expect(200, await http.get(f"/users/{member.id}"))["user"]
    return user["num_followers"], user["num_following"]


async def test_a_live_update_survives_a_restarted_process(http: httpx.AsyncClient) -> None:
    alice, bob = await register(http), await register(http)
    await follow(http, bob, alice)
    await eventually(partial(has_followed, http, bob, alice))
    first = await read_until(http, bob, "subscribed")

    for program in ("live_1", "live_2"):
        await asyncio.to_thread(RUNNING.restart, [program])
    missed = await post_tweet(http, alice, "The first snow.")
    event = await read_until(http, bob, "tweet", resume=first["id"])

    assert event["data"]["id"] == missed["id"]


async def has_followed(http: httpx.AsyncClient, follower: Member, author: Member) -> bool:
    """Whether the follow has reached the timeline: its events come first."""
    tweet = await post_tweet(http, author, "hello")
    return tweet["id"] in await read_feed(http, follower)


async def read_until(
    http: httpx.AsyncClient, reader: Member, name: str, *, resume: str = ""
) -> Any:
    """The next event of this name, but for the tweets of `has_followed`.

    A tweet is announced after it is in the timeline, so those may arrive at any time.
    """
    headers = {**reader.headers, **({"Last-Event-ID": resume} if resume else {})}
    async with http.stream("GET", "/live/events?subscribe=home", headers=headers) as stream:
        assert stream.status_code == 200
        async for line in stream.aiter_lines():
            if line.startswith("data: "):
                event = json.loads(line.removeprefix("data: "))
                if event["event"] == name and event["data"].get("content") != "hello":
                    return event
    raise AssertionError("the stream ended")
