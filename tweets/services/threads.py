"""Posts the parts of a thread in one transaction. Each part answers the one before it."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import NamedTuple, cast

from django.db import IntegrityError

from common.db import atomic, violated, with_new_id
from common.errors import Forbidden, Invalid, NotFound
from common.handles import find_whole_names
from common.http.throttling import count_several
from common.ids import new_id, require_id
from grpc_services.clients.tweets import MENTIONED, PUBLIC, Visibility
from grpc_services.clients.tweets import Tweet as TweetRecord
from hydration.shapes import Json
from hydration.visibility import People
from tweets import addressing, selectors
from tweets.length import check_content
from tweets.models import Tweet
from tweets.services.chats import file_in_chats
from tweets.services.posting import ONE_USE, used_upload, write_tweet
from tweets.services.repeats import Record, create_once
from tweets.services.unsaved import Options, complete, unsaved_of, with_id


class Address(NamedTuple):
    """The values that decide who reads all parts."""

    reply_to: int | None = None
    visibility: str = ""  # empty is the usual one
    widest: Visibility = PUBLIC  # narrows the usual one
    recipient_ids: Sequence[int] = ()


def post_thread(
    *,
    user_id: int,
    parts: Sequence[Json],
    reply_to: int | None = None,
    visibility: str = "",
    recipient_ids: Sequence[int] = (),
    idempotency_key: str | None = None,
) -> list[int]:
    """Returns the ids of the tweets. Each part is a validated `PartBody`."""

    def create(record: Record) -> list[int]:
        unsaved = prepare(
            user_id, parts, Address(reply_to, visibility, recipient_ids=recipient_ids)
        )
        count_parts(user_id, parts)
        with atomic("tweets"):
            ids = write(unsaved)
            record(ids)
        return ids

    request = ["thread", parts, reply_to, visibility, *recipient_ids]
    return create_once(create, user_id=user_id, key=idempotency_key, request=request)


def count_parts(user_id: int, parts: Sequence[Json]) -> None:
    """Each part counts for the rate of tweets."""
    count_several("tweet", str(user_id), len(parts), field="parts")


def prepare(
    user_id: int, parts: Sequence[Json], address: Address, author: People | None = None
) -> list[TweetRecord]:
    """Checks the parts and asks the other services, so that `write` need not."""
    if recipient_ids := address.recipient_ids:
        addressing.check_list(recipient_ids, author_id=user_id, visibility=address.visibility)
    if address.reply_to is not None:
        try:
            selectors.get_visible_tweet(address.reply_to, viewer_id=user_id)
        except NotFound:
            raise _unavailable("reply_to", "the tweet to answer") from None
    unsaved: list[TweetRecord] = []
    for index, part in enumerate(parts):
        with naming_part(index):
            tweet = _prepare_part(user_id, part, address, author)
            if tweet.visibility == MENTIONED and not recipient_ids:
                tweet = _address_part(tweet, above=unsaved[-1] if index else None)
        unsaved.append(tweet)
        address = address._replace(reply_to=None, visibility=tweet.visibility)
    if recipient_ids:
        addressing.check_addressed(unsaved[0], recipient_ids)
    return unsaved


def write(unsaved: Sequence[TweetRecord], *, is_scheduled: bool = False) -> list[int]:
    """Writes the result of `prepare` in the caller's transaction. Returns the ids."""
    if counting := {id for one in unsaved for id in (one.parent_id, one.quote_of) if id}:
        Tweet.objects.lock(counting)  # all at once, to keep the order of locks
    written: list[TweetRecord] = []
    for index, tweet in enumerate(unsaved):
        with naming_part(index):
            written.append(_write_part(_below(written[-1], tweet) if written else tweet))
    if written[0].addressed_ids is None:
        inheriting = [tweet.id for tweet in written if tweet.addressed_ids]
        Tweet.objects.filter(id__in=inheriting).update(inherits_recipients=True)
    file_in_chats([tweet.id for tweet in written if tweet.chat_id], is_scheduled=is_scheduled)
    return [tweet.id for tweet in written]


@contextmanager
def naming_part(index: int) -> Iterator[None]:
    """Makes a refusal name the part's field, such as `parts[1].content`."""
    try:
        yield
    except NotFound as error:
        raise _unavailable(f"parts[{index}]", "the tweet that it refers to") from error
    except (Invalid, Forbidden) as error:
        if not error.fields:
            raise error.of_field(f"parts[{index}]", error.message) from error
        name, problems = next(iter(error.fields.items()))
        raise error.of_field(f"parts[{index}].{name}", problems[0]) from error


def _unavailable(field: str, subject: str) -> NotFound:
    fields = {field: [f"{subject} is unavailable"]}
    return NotFound(f"there is no such tweet for {field}", fields=fields)


def _prepare_part(user_id: int, part: Json, address: Address, author: People | None) -> TweetRecord:
    may_be_empty = bool(part.get("media_ids") or part.get("quote_of"))
    is_addressed = bool(address.recipient_ids)
    content = check_content(part["content"], may_be_empty=may_be_empty, is_addressed=is_addressed)
    options = _options_of(part, address)
    asked = unsaved_of(user_id, content, address.reply_to, options)
    return complete(asked, options, author, widest=address.widest)


def _address_part(message: TweetRecord, *, above: TweetRecord | None) -> TweetRecord:
    """A later part of a message without any `@` word gets the recipients of the part above."""
    if above and above.recipient_ids and not find_whole_names(message.content, with_attached=True):
        return replace(message, addressed_ids=above.recipient_ids)
    addressing.check_mentioned(message)
    return message


def _options_of(part: Json, address: Address) -> Options:
    options = {name: value for name, value in part.items() if name != "content"}
    options["visibility"] = address.visibility or None
    options["recipient_ids"] = address.recipient_ids
    options["media_ids"] = list(map(int, part.get("media_ids", ())))
    if "quote_of" in part:
        options["quote_of"] = require_id(part["quote_of"], "tweet")
    return cast(Options, options)


def _below(parent: TweetRecord, tweet: TweetRecord) -> TweetRecord:
    root_id = parent.root_id or parent.id
    return replace(tweet, parent_id=parent.id, parent_user_id=parent.user_id, root_id=root_id)


def _write_part(tweet: TweetRecord) -> TweetRecord:
    def attempt(id: int) -> TweetRecord:
        after = tweet.parent_id or 0  # which may come from a clock that is ahead
        return write_tweet(with_id(tweet, id if id > after else new_id(after=after)))

    try:
        return with_new_id(attempt, model=Tweet)
    except IntegrityError as error:
        if violated(error, *ONE_USE):
            raise used_upload() from error
        raise
