"""Reads and writes polls, which are `Question` objects, and their votes."""

from datetime import UTC, datetime

from django.utils import timezone

from common.text.invisible import is_invisible
from common.times import format_time
from federation.errors import Dropped
from federation.protocol import texts, uris
from federation.protocol.properties import (
    get_flag,
    get_object,
    get_prose,
    get_text,
    get_type,
    get_uri,
    list_objects,
)
from grpc_services.clients import polls
from grpc_services.clients.polls import MAX_REMOTE_OPTION_LENGTH, Poll
from grpc_services.domain.constants import MAX_POLL_OPTIONS, MIN_POLL_OPTIONS
from hydration.shapes import Json

_MAX_COUNT = 10**9
_YEARS = range(2000, 3000)  # of a poll's end


def read_poll(document: Json) -> str:
    """Returns the poll as `polls.dump` writes it, or "" if the post has none that fits here."""
    if not get_type(document, ["Question"]):
        return ""
    single_options = list_objects(document, "oneOf")
    options = single_options or list_objects(document, "anyOf")
    names = tuple(get_prose(option, "name") for option in options)
    labels = tuple(texts.as_line(name, MAX_REMOTE_OPTION_LENGTH) for name in names)
    # Some servers write the planned end into `closed`, and others only `true`.
    now, closed_at = timezone.now(), _read_time(document, "closed")
    expires_at = closed_at or _read_time(document, "endTime")
    if get_flag(document, "closed"):
        closed_at = expires_at = min(expires_at or now, now)
    elif not (document.get("closed") or document.get("endTime")):
        expires_at = polls.NO_END
    if (
        expires_at is None
        or not MIN_POLL_OPTIONS <= len(set(labels)) == len(labels) <= MAX_POLL_OPTIONS
        or max(map(len, names)) > MAX_REMOTE_OPTION_LENGTH
        or any(not label or is_invisible(label) for label in labels)
    ):
        return ""
    votes = tuple(_read_count(get_object(option, "replies"), "totalItems") for option in options)
    poll = Poll(
        options=labels,
        exact_names=() if names == labels else names,
        votes=votes,
        num_voters=max(_read_count(document, "votersCount") or sum(votes), *votes),
        multiple=not single_options,
        expires_at=expires_at,
        ended=closed_at is not None and closed_at <= now,
    )
    return polls.dump(poll)


def _read_count(document: Json, name: str) -> int:
    count = document.get(name)
    return count if type(count) is int and 0 <= count <= _MAX_COUNT else 0


def _read_time(document: Json, name: str) -> datetime | None:
    try:
        moment = datetime.fromisoformat(get_text(document, name))
    except ValueError:
        return None
    if moment.year not in _YEARS:
        return None
    return moment.astimezone(UTC) if moment.tzinfo else moment.replace(tzinfo=UTC)


def is_vote(document: Json) -> bool:
    """Goes by the form alone, so that a vote in an unknown poll does not pass for a reply."""
    return bool(
        get_type(document, ["Note"])
        and get_text(document, "name")
        and list_objects(document, "inReplyTo")
        and texts.is_blank(get_prose(document, "content"))
        and not list_objects(document, "attachment")
    )


def read_ballot(create: Json) -> tuple[int, list[str]]:
    """Returns the local tweet and the chosen names of a `Create` with one or several votes."""
    actor_uri, votes = get_uri(create, "actor"), list_objects(create, "object")
    hosts = {uris.host_of(get_text(vote, "id") or actor_uri) for vote in votes}
    author_uris = {get_uri(vote, "attributedTo") for vote in votes}
    if author_uris != {actor_uri} or hosts != {uris.host_of(actor_uri)}:
        raise Dropped("wrong_origin")
    tweet_id, *other_ids = {uris.find_tweet_id(get_uri(vote, "inReplyTo")) for vote in votes}
    if other_ids or len(votes) > MAX_POLL_OPTIONS or not all(map(is_vote, votes)):
        raise Dropped("invalid_vote")
    if not tweet_id:
        raise Dropped("unknown_object")
    names = [get_text(vote, "name") for vote in votes]
    if any(len(name) > MAX_REMOTE_OPTION_LENGTH or "\0" in name for name in names):
        raise Dropped("invalid_vote")
    return tweet_id, names


def serialize_question(poll: Poll) -> Json:
    """Returns the properties that turn a `Note` into a `Question`."""
    # Hidden totals are 0, because Misskey refuses an option without a number.
    is_hidden = poll.hide_totals and not poll.ended
    options = [
        {
            "type": "Note",
            "name": name,
            "replies": {"type": "Collection", "totalItems": 0 if is_hidden else count},
        }
        for name, count in zip(poll.options, poll.votes, strict=True)
    ]
    end = format_time(poll.expires_at)
    return {
        "type": "Question",
        "anyOf" if poll.multiple else "oneOf": options,
        "endTime": end,
        "votersCount": poll.num_voters,
        **({"closed": end} if poll.ended else {}),
    }


def serialize_vote(uri: str, *, voter_uri: str, author_uri: str, poll_uri: str, name: str) -> Json:
    vote = {"id": uri, "type": "Note", "attributedTo": voter_uri, "to": [author_uri]}
    create = {"id": f"{uri}/activity", "type": "Create", "actor": voter_uri, "to": [author_uri]}
    return create | {"object": vote | {"name": name, "inReplyTo": poll_uri}}
