"""Registers users with unique names over HTTP, and sends requests as those users."""

import secrets
from dataclasses import dataclass
from typing import Any

import httpx

from tests.support.factories import PostFactory, RegistrationFactory


@dataclass(frozen=True)
class Member:
    """A registered user. `headers` authenticate its requests."""

    id: str
    username: str
    token: str

    @property
    def headers(self) -> dict[str, str]:
        return {"Authorization": f"Bearer {self.token}"}


async def register(client: httpx.AsyncClient, **fields: str) -> Member:
    response = expect(200, await client.post("/users/register", json=RegistrationFactory(**fields)))
    return Member(response["user"]["id"], response["user"]["username"], response["token"])


async def post_tweet(
    client: httpx.AsyncClient, author: Member, content: str = ""
) -> dict[str, Any]:
    body = PostFactory(content=content) if content else PostFactory()
    response = await client.post("/tweet", json=body, headers=author.headers)
    tweet: dict[str, Any] = expect(200, response)["tweet"]
    return tweet


async def follow(client: httpx.AsyncClient, follower: Member, following: Member) -> None:
    body = {"following_id": following.id}
    expect(200, await client.post("/follow", json=body, headers=follower.headers))


async def search(client: httpx.AsyncClient, reader: Member, words: str) -> list[dict[str, Any]]:
    response = await client.get("/search", params={"q": words}, headers=reader.headers)
    results: list[dict[str, Any]] = expect(200, response)["results"]
    return results


def expect(status: int, response: httpx.Response) -> Any:
    """Returns the response's JSON. Fails with the whole response if its status differs."""
    assert response.status_code == status, (
        f"{response.request.method} {response.url}: {response.text}"
    )
    return response.json() if response.content else None


def unique_word() -> str:
    """Returns a word that no other test's tweets contain."""
    return f"w{secrets.token_hex(6)}"
