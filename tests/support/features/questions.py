"""Polls and votes as other servers write them."""

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import uuid4

from tests.support.servers.peers import Person


def in_hours(hours: float) -> str:
    return (datetime.now(UTC) + timedelta(hours=hours)).isoformat()


def options_of(counts: Mapping[str, Any]) -> list[dict[str, Any]]:
    return [
        {"type": "Note", "name": name, "replies": {"type": "Collection", "totalItems": count}}
        for name, count in counts.items()
    ]


def counts_of(question: Mapping[str, Any]) -> dict[str, int]:
    options = question.get("oneOf") or question["anyOf"]
    return {option["name"]: option["replies"]["totalItems"] for option in options}


def question(author: Person, content: str = "Which?", **properties: Any) -> dict[str, Any]:
    """Returns an open poll about tea and coffee, unless the properties say otherwise."""
    options = {} if "anyOf" in properties else {"oneOf": options_of({"Tea": 0, "Coffee": 0})}
    defaults = {"type": "Question", "endTime": in_hours(1), **options}
    return author.note(content, **defaults | properties)


def vote_for(voter: Person, poll: Mapping[str, Any], name: str) -> dict[str, Any]:
    return {
        "id": f"{voter.uri}/votes/{uuid4().hex}",
        "type": "Note",
        "attributedTo": voter.uri,
        "to": poll["attributedTo"],
        "name": name,
        "inReplyTo": poll["id"],
    }
