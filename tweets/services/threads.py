"""Writes all posts of a thread in one transaction. Each post replies to the previous post."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from typing import NamedTuple, cast

from django.db import IntegrityError
from django.utils.translation import gettext as _

from common.database.transactions import atomic, violates_constraint, with_new_id
from common.errors import Forbidden, Invalid, NotFound
from common.fediverse.handles import find_mentioned_names
from common.http.throttling import count_items
from common.ids import new_id, require_id
from grpc_services.clients.tweets import MENTIONED, PUBLIC, Visibility
from grpc_services.clients.tweets import Tweet as TweetRecord
from grpc_services.domain.constants import EVERYONE
from hydration.read import load_people
from hydration.shapes import Json
from hydration.visibility import People
from tweets import selectors
from tweets.models import Tweet
from tweets.rules import addressing
from tweets.rules.policies import misplaced_reply_policy
from tweets.services.chats import file_in_chats
from tweets.services.idempotency import RecordIds, create_once
from tweets.services.posting import MEDIA_CONSTRAINTS, upload_in_use_error, write_tweet
from tweets.services.unsaved import Options, build_unsaved_tweet, fill_dependent_fields, with_id
from tweets.text.length import check_content, check_thread_length


class ThreadAudience(NamedTuple):
    """The values that decide who can read the thread."""

    reply_to: int | None = None
    visibility: str = ""  # empty for the default
    widest: Visibility = PUBLIC  # narrows the default
    recipient_ids: Sequence[int] = ()
    group_id: int | None = None


def post_thread(
    *,
    user_id: int,
    parts: Sequence[Json],
    reply_to: int | None = None,
    visibility: str = "",
    recipient_ids: Sequence[int] = (),
    group_id: int | None = None,
    idempotency_key: str | None = None,
) -> list[int]:
    """Posts a thread and returns its ids. Each item of `parts` is a validated `PartBody`."""

    def create(record: RecordIds) -> list[int]:
        audience = ThreadAudience(reply_to, visibility, PUBLIC, recipient_ids, group_id)
        unsaved_tweets = prepare(user_id, parts, audience)
        check_post_rate(user_id, parts)
        with atomic("tweets"):
            ids = write(unsaved_tweets)
            record(ids)
        return ids

    request: list[object] = ["thread", parts, reply_to, visibility, *recipient_ids]
    if group_id:
        request.append({"group_id": group_id})
    return create_once(create, user_id=user_id, key=idempotency_key, request=request)


def check_post_rate(user_id: int, posts: Sequence[Json]) -> None:
    """Counts each post against the rate limit for tweets."""
    count_items("tweet", str(user_id), len(posts), field="parts")


def prepare(
    user_id: int, posts: Sequence[Json], audience: ThreadAudience, author: People | None = None
) -> list[TweetRecord]:
    """Validates the posts and builds unsaved tweets, so that `write` does not need any RPCs."""
    if recipient_ids := audience.recipient_ids:
        addressing.check_recipient_list(
            recipient_ids, author_id=user_id, visibility=audience.visibility
        )
    if audience.reply_to is not None:
        try:
            selectors.get_visible_tweet(audience.reply_to, viewer_id=user_id)
        except NotFound:
            raise _unavailable("reply_to", _("the tweet to answer is unavailable")) from None
    author = author or load_people([user_id], viewer_id=user_id)
    unsaved_tweets: list[TweetRecord] = []
    for index, post in enumerate(posts):
        with errors_of_post(index):
            if index and post.get("reply_policy"):
                raise misplaced_reply_policy()
            tweet = _prepare_post(user_id, post, audience, author)
            if tweet.visibility == MENTIONED and not recipient_ids:
                tweet = _with_recipients(tweet, previous=unsaved_tweets[-1] if index else None)
        unsaved_tweets.append(tweet)
        visibility = "" if tweet.group_id else tweet.visibility
        audience = audience._replace(reply_to=None, visibility=visibility, group_id=tweet.group_id)
    if recipient_ids:
        addressing.check_addressed(unsaved_tweets[0], recipient_ids)
    else:
        check_thread_length(tweet.content for tweet in unsaved_tweets)
    return unsaved_tweets


def write(unsaved_tweets: Sequence[TweetRecord], *, is_scheduled: bool = False) -> list[int]:
    """Writes the result of `prepare` in the caller's transaction. Returns the ids."""
    if referenced_ids := {
        id for tweet in unsaved_tweets for id in (tweet.parent_id, tweet.quote_of) if id
    }:
        Tweet.objects.lock(referenced_ids)  # in one call, because a fixed order avoids deadlocks
    saved_tweets: list[TweetRecord] = []
    for index, tweet in enumerate(unsaved_tweets):
        with errors_of_post(index):
            saved_tweets.append(
                _write_post(_as_reply_to(saved_tweets[-1], tweet) if saved_tweets else tweet)
            )
    if saved_tweets[0].addressed_ids is None:
        inheriting_ids = [tweet.id for tweet in saved_tweets if tweet.addressed_ids]
        Tweet.objects.filter(id__in=inheriting_ids).update(inherits_recipients=True)
    file_in_chats([tweet.id for tweet in saved_tweets if tweet.chat_id], is_scheduled=is_scheduled)
    return [tweet.id for tweet in saved_tweets]


@contextmanager
def errors_of_post(index: int) -> Iterator[None]:
    """Prefixes the field names of errors raised in this block, as in `parts[1].content`."""
    try:
        yield
    except NotFound as error:
        raise _unavailable(
            f"parts[{index}]", _("the tweet that it refers to is unavailable")
        ) from error
    except (Invalid, Forbidden) as error:
        if not error.fields:
            raise error.of_field(f"parts[{index}]", error.message) from error
        name, problems = next(iter(error.fields.items()))
        raise error.of_field(f"parts[{index}].{name}", problems[0]) from error


def _unavailable(field: str, problem: str) -> NotFound:
    # Translators: The value is the API's name of a field.
    message = _("there is no such tweet for %(field)s") % {"field": field}
    return NotFound(message, fields={field: [problem]})


def _prepare_post(
    user_id: int, post: Json, audience: ThreadAudience, author: People | None
) -> TweetRecord:
    may_be_empty = bool(post.get("media_ids") or post.get("quote_of"))
    is_addressed = bool(audience.recipient_ids)
    content = check_content(post["content"], may_be_empty=may_be_empty, is_addressed=is_addressed)
    options = _options_of(post, audience)
    tweet = build_unsaved_tweet(user_id, content, audience.reply_to, options)
    return fill_dependent_fields(tweet, options, author, widest=audience.widest)


def _with_recipients(message: TweetRecord, *, previous: TweetRecord | None) -> TweetRecord:
    """Gives a direct message without any `@` word the recipients of the previous post."""
    if (
        previous
        and previous.recipient_ids
        and not find_mentioned_names(message.content, with_attached=True)
    ):
        message = replace(message, addressed_ids=previous.recipient_ids)
        addressing.check_documents(message)
    else:
        addressing.check_mentioned(message)
    return message


def _options_of(post: Json, audience: ThreadAudience) -> Options:
    options = {name: value for name, value in post.items() if name not in ("content", "key")}
    options["visibility"] = audience.visibility or None
    options["recipient_ids"] = audience.recipient_ids
    options["group_id"] = audience.group_id
    options["media_ids"] = list(map(int, post.get("media_ids", ())))
    if "quote_of" in post:
        options["quote_of"] = require_id(post["quote_of"], "tweet")
    return cast(Options, options)


def _as_reply_to(parent: TweetRecord, tweet: TweetRecord) -> TweetRecord:
    root_id = parent.root_id or parent.id
    return replace(
        tweet,
        parent_id=parent.id,
        parent_user_id=parent.user_id,
        root_id=root_id,
        reply_policy=EVERYONE,
    )


def _write_post(tweet: TweetRecord) -> TweetRecord:
    def attempt(id: int) -> TweetRecord:
        after = tweet.parent_id or 0  # the parent's id may come from a clock that is ahead
        return write_tweet(with_id(tweet, id if id > after else new_id(after=after)))

    try:
        return with_new_id(attempt, model=Tweet)
    except IntegrityError as error:
        if violates_constraint(error, *MEDIA_CONSTRAINTS):
            raise upload_in_use_error() from error
        raise
