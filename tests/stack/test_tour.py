"""The features that span services, each by the API and on its pages, over the network."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, closing
from dataclasses import dataclass
from io import BytesIO
from typing import Any
from zipfile import ZipFile

import httpx
import psycopg2
import pytest

from deploy.local.pages import FromPage
from deploy.stack.environment import database_url
from deploy.stack.topology import name_databases
from tests.stack.conftest import NAME, Stack
from tests.support.conditions import eventually
from tests.support.factories import PASSWORD
from tests.support.features.drafts import DRAFTS, SCHEDULED, body_of, later
from tests.support.features.mailbox import link_in
from tests.support.features.people import expect, register, unique_word
from tests.support.samples.archives import x_file, x_tweet
from tests.support.visitors.admin_session import case_path, fill_decision, sign_in_moderator

pytestmark = [pytest.mark.e2e, pytest.mark.slow, pytest.mark.every_topology]


@dataclass(frozen=True)
class Visitor:
    """A user with a token for the API and a cookie for the pages."""

    id: str
    name: str
    api: httpx.AsyncClient
    browser: httpx.AsyncClient

    async def post(self, path: str, status: int = 200, **body: Any) -> Any:
        return expect(status, await self.api.post(path, json=body))

    async def tweet(self, content: str, **fields: Any) -> str:
        return str((await self.post("/tweet", content=content, **fields))["tweet"]["id"])

    async def get(self, path: str, until: Callable[[Any], object] = bool) -> Any:
        async def ask() -> Any:
            answer = expect(200, await self.api.get(path))
            return until(answer) and answer

        return await eventually(ask)

    async def read(self, path: str) -> str:
        page = await self.browser.get(path)
        assert page.status_code == 200, f"{path}: {page.text}"
        return page.text

    async def submit(self, path: str, form: dict[str, str], **request: Any) -> None:
        answer = await self.browser.post(path, data=form, **request)
        assert answer.status_code == 302, f"{path}: {answer.text}"


@asynccontextmanager
async def visiting(stack: Stack) -> AsyncIterator[Visitor]:
    name = unique_word()
    async with (
        httpx.AsyncClient(base_url=stack.address, timeout=30) as api,
        httpx.AsyncClient(base_url=stack.address, timeout=30, auth=FromPage()) as browser,
    ):
        member = await register(api, username=name, email=f"{name}@example.com")
        api.headers.update(member.headers)
        visitor = Visitor(member.id, name, api, browser)
        await visitor.submit("/login", {"email": f"{name}@example.com", "password": PASSWORD})
        yield visitor


async def test_each_feature_works_by_the_api_and_on_its_pages(stack: Stack) -> None:
    """Side by side, because most of them wait for the clock, the relay or a worker."""
    async with visiting(stack) as alice, visiting(stack) as bob:
        async with asyncio.TaskGroup() as group:
            for use in (vote, write_later, mute_in_a_list, send_a_message, move_data):
                group.create_task(use(alice, bob))
            group.create_task(moderate(stack, alice, bob))
        await meet_in_a_group(stack, alice, bob)
        await confirm_email(stack, alice)


async def vote(alice: Visitor, bob: Visitor) -> None:
    poll = {"options": ["Skis", "Sledge"]}
    id = await alice.tweet("How do we get there?", poll=poll)
    await bob.submit(f"/t/{id}/vote", {f"choice_{id}": "1"})
    await bob.post(f"/tweet/{id}/vote", 409, choices=[0])
    shorter = {"content": "How do we get there?", "poll": poll | {"expires_in": 1}}
    expect(200, await alice.api.patch(f"/tweet/{id}", json=shorter))

    await bob.get(
        "/users/me/notifications",
        until=lambda page: any(one["kind"] == "poll" for one in page["notifications"]),
    )
    query = f"?q=from:{alice.name}+has:poll"
    [found] = (await bob.get(f"/search{query}", until=lambda page: page["results"]))["results"]
    assert [option["num_votes"] for option in found["poll"]["options"]] == [0, 1]
    assert "Sledge" in await bob.read(f"/explore{query}")


async def write_later(alice: Visitor, bob: Visitor) -> None:
    scheduled = await alice.post(SCHEDULED, **body_of("At noon.", scheduled_at=later(hours=1)))
    assert "At noon." in await alice.read("/drafts/scheduled")
    sooner = {"scheduled_at": later(seconds=3)}
    expect(200, await alice.api.patch(f"{DRAFTS}/{scheduled['draft']['id']}", json=sooner))

    draft = (await alice.post(DRAFTS, **body_of(f"Not yet, @{bob.name}.")))["draft"]
    assert "Not yet" in await alice.read("/drafts")
    await alice.submit(f"/drafts/{draft['id']}/publish", {})
    first, second = (await alice.post("/threads", **body_of("Snow.", "Then ice.")))["tweets"]
    assert second["parent_id"] == first["id"]

    await alice.get(SCHEDULED, until=lambda page: not page["scheduled"])
    profile = await bob.read(f"/@{alice.name}")
    assert "At noon." in profile
    assert "Not yet" in profile


async def mute_in_a_list(alice: Visitor, bob: Visitor) -> None:
    kept, muted = await alice.tweet("A heron."), await alice.tweet("A spoiler.")
    id = (await bob.post("/users/me/lists", name="Birders"))["list"]["id"]
    await bob.post(f"/lists/{id}/members/{alice.name}")
    await bob.post("/users/me/filters", phrase="spoiler", action="hide")

    shown = {tweet["id"] for tweet in (await bob.get(f"/lists/{id}/feed"))["tweets"]}
    assert shown & {kept, muted} == {kept}
    assert "Birders" in await bob.read("/lists")
    assert "A heron." in await bob.read(f"/l/{id}")
    assert "spoiler" in await bob.read("/settings/filters")


async def send_a_message(alice: Visitor, bob: Visitor) -> None:
    await alice.tweet("Between us.", recipient_ids=[bob.id])

    page = await bob.get("/users/me/conversations", until=lambda page: page["conversations"])
    [chat] = page["conversations"]
    assert chat["unread"]
    for path in ("/messages", f"/messages/{chat['id']}"):
        assert "Between us." in await bob.read(path)


async def move_data(alice: Visitor, bob: Visitor) -> None:
    """Alice uses the API, and bob the pages."""

    def are_done(page: Any) -> bool:
        return {job["state"] for job in page["jobs"]} == {"done"}

    tweets = {"file": ("tweets.js", x_file(x_tweet(1, "From long ago.")).encode())}
    follows = {"file": ("following_accounts.csv", alice.name.encode())}
    public = {"visibility": "public"}
    expect(202, await alice.api.post("/users/me/import", data=public, files=tweets))
    await bob.submit("/settings/data/import", {}, files=follows)
    for one in (alice, bob):
        await one.get("/users/me/jobs", until=are_done)

    await alice.post("/users/me/export", 202, password=PASSWORD)
    await bob.submit("/settings/data", {"password": PASSWORD})
    for one in (alice, bob):
        await one.get("/users/me/jobs", until=are_done)

    assert "/settings/data/export" in await bob.read("/settings/data")
    hers = ZipFile(BytesIO((await alice.api.get("/users/me/export")).content))
    his = ZipFile(BytesIO((await bob.browser.get("/settings/data/export")).content))
    assert b"From long ago." in hers.read("tweets.jsonl")
    assert alice.name.encode() in his.read("following_accounts.csv")


async def moderate(stack: Stack, alice: Visitor, bob: Visitor) -> None:
    id = await bob.tweet("Cheap watches.")
    await alice.post("/reports", user_id=bob.id, reason="spam", tweet_ids=[id])
    await alice.submit(f"/@{bob.name}/report", {"reason": "abuse", "text": "All day long."})

    accounts = database_url(name_databases(stack.topology, NAME)["accounts"])
    with closing(psycopg2.connect(accounts)) as connection:
        connection.autocommit = True
        staff = await asyncio.to_thread(
            sign_in_moderator, stack.address, connection.cursor().execute
        )
    async with httpx.AsyncClient(base_url=stack.address, headers=staff, timeout=30) as admin:
        case = await admin.get(case_path(bob.id))
        assert "All day long." in case.text
        form = fill_decision(case, "remove", tweets=id, explanation="No advertising.")
        expect(302, await admin.post(case_path(bob.id), data=form))

    expect(404, await alice.api.get(f"/tweet/{id}"))
    [action] = (await bob.get("/users/me/moderation"))["actions"]
    await bob.post(f"/users/me/moderation/{action['id']}/answer", text="It was a joke.")
    assert "No advertising." in await bob.read("/settings/moderation")


async def meet_in_a_group(stack: Stack, alice: Visitor, bob: Visitor) -> None:
    accounts = database_url(name_databases(stack.topology, NAME)["accounts"])
    appoint = "UPDATE accounts_user SET is_staff = %(on)s, is_superuser = %(on)s WHERE id = %(id)s"
    with closing(psycopg2.connect(accounts)) as connection:
        connection.autocommit = True
        connection.cursor().execute(appoint, {"on": True, "id": alice.id})
        group = (await alice.post("/users/me/groups", name=unique_word()))["group"]
        connection.cursor().execute(appoint, {"on": False, "id": alice.id})
    path, word = f"/groups/{group['id']}", unique_word()
    await alice.post(f"{path}/members", usernames=[bob.name])
    id = await alice.tweet(word, group_id=group["id"])
    await alice.post(f"{path}/pins/{id}")

    for route in ("/feed", f"/search?q={word}", "/users/me/notifications", f"{path}/feed"):
        await bob.get(route, until=lambda page: id in str(page))
    assert word in await bob.read(f"/g/{group['slug']}")
    assert group["name"] in await bob.read("/home")
    expect(204, await alice.api.delete(f"{path}/members/{bob.name}"))
    expect(404, await bob.api.get(f"/tweet/{id}"))
    expect(403, await bob.api.get(f"{path}/feed"))


async def confirm_email(stack: Stack, alice: Visitor) -> None:
    async def find_mail() -> str:
        return stack.mails.get(f"{alice.name}@example.com", "")

    await alice.submit("/settings/email/confirm", {"link": link_in(await eventually(find_mail))})

    assert (await alice.get("/users/me/email"))["email_state"] == "confirmed"
    assert f"{alice.name}@example.com" in await alice.read("/settings/email")
