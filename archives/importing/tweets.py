"""Imports tweets."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from archives.importing.outcomes import Outcome
from archives.importing.pictures import upload_all
from archives.reading.records import Tweet
from common.errors import TooMany
from common.text.storable import storable
from grpc_services.attributes import attributes_of
from grpc_services.clients import imports
from grpc_services.clients.accounts import User
from grpc_services.clients.imports import MAX_CONTENT, ImportedTweet
from grpc_services.clients.tweets import FOLLOWERS, MENTIONED, PUBLIC
from grpc_services.words import WIDEST_FIRST

_TOO_LATE = "this tweet was imported before without its pictures, and they can't be added"
_VIDEO_SECONDS = 3  # between two looks at a video that is being encoded


def apply(tweets: Sequence[Tweet], user: User, visibility: str | None, outcome: Outcome) -> None:
    unusual = [
        one.key for one in tweets if one.pictures or one.losses or len(one.text) > MAX_CONTENT
    ]
    known, without_pictures = imports.find_known(unusual, user_id=user.id)
    parts: list[ImportedTweet] = []
    losses: dict[str, list[str]] = {}
    is_ready = True
    for tweet in tweets:
        uploads: list[imports.Upload] = []
        if tweet.key not in known:
            uploads, causes = upload_all(tweet, user.id)
            losses[tweet.key] = [*tweet.losses, *causes]
        elif tweet.pictures and tweet.key in without_pictures:
            losses[tweet.key] = [_TOO_LATE]
        is_ready &= all(upload.is_ready for upload in uploads)
        whole = ImportedTweet(
            key=tweet.key,
            created_at=tweet.created_at,
            content=storable(tweet.text).strip(),
            visibility=_narrowest(tweet.visibility, visibility, user),
            parent_key=tweet.parent_key,
            quote_key=tweet.quote_key,
            media_ids=[upload.id for upload in uploads],
            **_storable_attributes(tweet),
        )
        parts += [whole] if tweet.key in known else _split(whole)
    if not is_ready:
        raise TooMany("a video is being processed", retry_after=_VIDEO_SECONDS)

    answers = imports.add_tweets(parts, user_id=user.id)
    for tweet in tweets:
        outcome.add(tweet, answers.refusals.get(tweet.key))
        for cause in losses.get(tweet.key, ()):
            outcome.report(tweet, cause)
        if tweet.key in answers.unquoted:
            outcome.report(tweet, "the quoted tweet is left out: it is not among yours")


def _storable_attributes(tweet: Tweet) -> dict[str, Any]:
    return {
        name: storable(value) if isinstance(value, str) else value
        for name, value in attributes_of(tweet).items()
    }


def _narrowest(archived: str | None, chosen: str | None, user: User) -> str:
    """Without a choice, a locked account's tweets are for its followers, as its new ones are."""
    chosen = chosen or (PUBLIC if archived and not user.locked else FOLLOWERS)
    both = [one if one in WIDEST_FIRST else MENTIONED for one in (archived or chosen, chosen)]
    return max(both, key=WIDEST_FIRST.index)


def _split(tweet: ImportedTweet) -> Iterator[ImportedTweet]:
    """A text that is longer than any tweet can be goes on in replies."""
    part, rest, number = tweet, tweet.content, 1
    while len(rest) > MAX_CONTENT:
        space = max(rest.rfind(one, MAX_CONTENT // 2, MAX_CONTENT) for one in " \n")
        end = space if space > 0 else MAX_CONTENT
        yield replace(part, content=rest[:end].rstrip())
        rest, number = rest[end:].lstrip(), number + 1
        key = f"{tweet.key}+{number}"
        part = replace(part, key=key, parent_key=part.key, quote_key="", media_ids=())
    yield replace(part, content=rest)
