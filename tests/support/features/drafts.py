"""Drafts and scheduled tweets for tests."""

from datetime import timedelta
from typing import Any

from django.utils import timezone
from rest_framework.test import APIClient

from common.times import format_time
from tweets.models import Draft, Tweet

DRAFTS = "/users/me/drafts"
SCHEDULED = "/users/me/scheduled"

Post = str | dict[str, Any]


def body_of(*posts: Post, **fields: Any) -> dict[str, Any]:
    return {
        "parts": [{"content": post} if isinstance(post, str) else post for post in posts],
        **fields,
    }


def later(**delta: float) -> str:
    return format_time(timezone.now() + timedelta(**delta))


def save(client: APIClient, *posts: Post, **fields: Any) -> dict[str, Any]:
    response = client.post(
        SCHEDULED if "scheduled_at" in fields else DRAFTS, body_of(*posts, **fields)
    )
    assert response.status_code == 200, response.content
    draft: dict[str, Any] = response.json()["draft"]
    return draft


def schedule(client: APIClient, *posts: Post, **fields: Any) -> dict[str, Any]:
    return save(client, *posts, **{"scheduled_at": later(hours=1)} | fields)


def make_due(draft_id: str | None = None) -> None:
    """Makes this scheduled draft due, or all scheduled drafts by default."""
    now = timezone.now()
    drafts = Draft.objects.filter(id=draft_id) if draft_id else Draft.objects.all()
    drafts.exclude(scheduled_at=None).update(scheduled_at=now, due_at=now)


def posted() -> list[str]:
    return list(Tweet.objects.order_by("id").values_list("content", flat=True))


def refer_to(tweet: Tweet, row: str, client: APIClient) -> Any:
    """Replies to or quotes the tweet, by the route in the given row of the visibility table."""
    path, _, field = row.removeprefix("POST ").partition(": ")
    body = body_of("hi", {"content": "hi", "quote_of": str(tweet.id)})
    if field == "a thread's parent":
        body = body_of("hi", reply_to=str(tweet.id))
    if "<draft_id>" in path:
        saved = client.post(DRAFTS, body).json().get("draft", {"id": "1"})
        return client.post(path.replace("<draft_id>", saved["id"]))
    return client.post(path, body | {"scheduled_at": later(days=1)} if path == SCHEDULED else body)
