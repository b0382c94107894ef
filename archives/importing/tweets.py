"""Imports tweets."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial
from typing import Any, NamedTuple

from django.utils.translation import gettext_noop

from archives import audience, permissions
from archives.importing import attachments
from archives.importing.outcomes import Outcome
from archives.reading.records import MISSING_MEDIA_MESSAGE, Tweet
from common.errors import TooMany
from common.text.storable import storable
from grpc_services.attributes import attributes_of
from grpc_services.clients import imports
from grpc_services.clients.accounts import User
from grpc_services.clients.imports import (
    MAX_CONTENT_LENGTH,
    ImportedTweet,
    ImportResult,
    KnownTweet,
)
from grpc_services.domain.constants import VISIBILITIES

_DELETED_MESSAGE = gettext_noop(
    "you deleted this tweet after the export; to restore it, choose that and import again"
)
_UNCHANGED_MESSAGE = gettext_noop(
    "this tweet is here already without its pictures, and stays as it is"
)
_WIDER_VISIBILITY_MESSAGE = gettext_noop(
    "this tweet is here already, for more readers than this import allows, so nothing is added; "
    "delete it if they should not see it"
)
_MEDIA_REMOVED_MESSAGE = gettext_noop(
    "no picture is added to this tweet, because moderators have removed some of yours"
)
_UNQUOTED_MESSAGE = gettext_noop("the quoted tweet is not among yours, so it becomes a link")
_LOCKED_MESSAGE = gettext_noop(
    "your account is now locked, so that only people whom you approve can read this and your "
    "other tweets for followers"
)
_VIDEO_POLL_SECONDS = 3  # while a video is being encoded


class _Media(NamedTuple):
    groups: Sequence[Sequence[int]] = ()  # upload ids for the tweet, then for each continuation
    losses: Sequence[str] = ()  # a reason for each attachment that is left out
    is_ready: bool = True


class _PlannedTweet(NamedTuple):
    tweet: Tweet
    is_new: bool
    losses: Sequence[str]  # a reason for each part of the tweet that is left out


@dataclass(slots=True)
class _Plan:
    tweets: list[_PlannedTweet] = field(default_factory=list)
    posts: list[ImportedTweet] = field(default_factory=list)  # the tweets with their continuations
    needs_lock: Tweet | None = None  # the first new tweet that an open account would expose
    is_ready: bool = True  # false while a video is being encoded


def apply(
    tweets: Sequence[Tweet],
    user: User,
    visibility: str | None,
    outcome: Outcome,
    *,
    skips_deleted: bool,
) -> None:
    plan = _make_plan(tweets, user, visibility, outcome, skips_deleted=skips_deleted)
    if not plan.is_ready:
        raise TooMany("a video is being processed", retry_after=_VIDEO_POLL_SECONDS)
    if plan.needs_lock and not user.locked:
        permissions.import_for_followers.check(lock_refusal=imports.lock_account(user_id=user.id))
        outcome.report(plan.needs_lock, _LOCKED_MESSAGE)
    _report(plan, imports.add_tweets(plan.posts, user_id=user.id), outcome)


def _make_plan(
    tweets: Sequence[Tweet],
    user: User,
    visibility: str | None,
    outcome: Outcome,
    *,
    skips_deleted: bool,
) -> _Plan:
    """Decides what to send, and uploads its media. Skipped tweets go straight into `outcome`."""
    keys = {key for tweet in tweets for key in (tweet.key, tweet.alias) if key}
    keys.update(key for tweet in tweets for key in attachments.list_continuation_keys(tweet))
    earlier_imports = imports.find_known(keys, user_id=user.id)
    were_any_removed = cache(partial(attachments.were_any_removed, user.id))
    plan = _Plan()
    for tweet in tweets:
        existing = earlier_imports.tweets.get(tweet.key)
        to_repair = existing if existing and existing.is_repairable else None
        is_new = earlier_imports.keys.isdisjoint({tweet.key, tweet.alias})
        post = _as_post(
            tweet,
            audience.choose_visibility(
                tweet.visibility, visibility, tweet.source, is_locked=user.locked
            ),
        )
        widest = audience.choose_visibility(
            tweet.visibility, visibility, tweet.source, is_locked=False
        )
        if is_new and skips_deleted and tweet.author_id == user.id:
            outcome.report(tweet, _DELETED_MESSAGE)
        elif to_repair and _is_wider(to_repair.visibility, widest):
            outcome.add(tweet, None)
            outcome.report(tweet, _WIDER_VISIBILITY_MESSAGE)
        elif is_new or to_repair:
            if to_repair:  # new continuations must not be more visible than the existing tweet
                post = replace(post, visibility=to_repair.visibility)
            elif audience.needs_lock(
                post.visibility, tweet.source, was_local_only=tweet.is_local_only
            ):
                plan.needs_lock = plan.needs_lock or tweet
            group_size = attachments.find_group_size(tweet, earlier_imports)
            media = _import_media(tweet, user.id, to_repair, were_any_removed, group_size)
            plan.is_ready &= media.is_ready
            plan.posts += _split_into_thread(_with_links(post, tweet, media), media.groups)
            losses = [*tweet.losses, *media.losses, *attachments.list_truncations(tweet)]
            plan.tweets.append(_PlannedTweet(tweet, is_new, losses))
        else:
            # The tweet was imported before. It is sent anyway, because the response says whether
            # the user has deleted it since.
            plan.posts.append(replace(post, content=post.content[:MAX_CONTENT_LENGTH]))
            lacks_media = tweet.attachments and existing and not existing.media_ids
            losses = [_UNCHANGED_MESSAGE] if lacks_media else []
            plan.tweets.append(_PlannedTweet(tweet, is_new, losses))
    return plan


def _report(plan: _Plan, response: ImportResult, outcome: Outcome) -> None:
    reply_refusals = {
        key.partition("+")[0]: reason for key, reason in response.refusals.items() if "+" in key
    }
    for tweet, is_new, losses in plan.tweets:
        outcome.add(tweet, response.refusals.get(tweet.key))
        causes = list(losses)
        if is_new and tweet.key in reply_refusals:
            causes.append(f"its continuation is left out: {reply_refusals[tweet.key]}")
        had_link = tweet.quote_url and tweet.quote_url in tweet.text
        if tweet.key in response.unquoted and not had_link:
            causes.append(
                _UNQUOTED_MESSAGE
                if tweet.quote_url
                else gettext_noop("the quoted tweet is left out")
            )
        for cause in causes:
            outcome.report(tweet, cause)


def _import_media(
    tweet: Tweet,
    user_id: int,
    existing: KnownTweet | None,
    were_any_removed: Callable[[], bool],
    group_size: int,
) -> _Media:
    """Uploads the tweet's media. `existing` is the tweet as an earlier import left it."""
    present_ids = existing.media_ids if existing else ()
    if existing and tweet.attachments:
        is_complete = len(present_ids) >= len(tweet.attachments)
        if is_complete and not any(
            attachment.is_gif or any(attachment.focus) for attachment in tweet.attachments
        ):
            return _Media([present_ids])
        if were_any_removed():
            return _Media(losses=[] if is_complete else [_MEDIA_REMOVED_MESSAGE])
    uploads, losses = attachments.upload_all(tweet, user_id)
    groups = attachments.group(uploads, present_ids, group_size)
    return _Media(groups, losses, all(upload.is_ready for upload in uploads))


def _as_post(tweet: Tweet, visibility: str) -> ImportedTweet:
    return ImportedTweet(
        key=tweet.key,
        alias=tweet.alias,
        created_at=tweet.created_at,
        content=storable(tweet.text).strip(),
        visibility=visibility,
        parent_key=tweet.parent_key,
        parent_url=tweet.parent_url and storable(tweet.parent_url)[:MAX_CONTENT_LENGTH],
        parent_name=storable(tweet.parent_name)[:MAX_CONTENT_LENGTH],
        quote_key=tweet.quote_key,
        quote_url=storable(tweet.quote_url)[:MAX_CONTENT_LENGTH],
        pin_number=tweet.pin_number,
        reply_policy=tweet.reply_policy,
        quote_policy=tweet.quote_policy,
        **_storable_attributes(tweet),
    )


def _with_links(post: ImportedTweet, tweet: Tweet, media: _Media) -> ImportedTweet:
    """Appends links to the quoted tweet and, if an attachment is lost, to the original."""
    is_lost = MISSING_MEDIA_MESSAGE in tweet.losses or set(media.losses) - {_MEDIA_REMOVED_MESSAGE}
    links = [storable(tweet.url)[:MAX_CONTENT_LENGTH] if is_lost else "", post.quote_url]
    content = " ".join([post.content, *(link for link in links if link not in post.content)])
    return replace(post, content=content.strip())


def _storable_attributes(tweet: Tweet) -> dict[str, Any]:
    return {
        name: storable(value) if isinstance(value, str) else value
        for name, value in attributes_of(tweet).items()
    }


def _is_wider(visibility: str, other: str) -> bool:
    return VISIBILITIES.index(visibility) < VISIBILITIES.index(other)


def _split_into_thread(
    tweet: ImportedTweet, groups: Sequence[Sequence[int]]
) -> Iterator[ImportedTweet]:
    """Yields the tweet, and replies for any text and media that do not fit into it."""
    post, rest, number = (
        replace(tweet, media_ids=tuple(groups[0]) if groups else ()),
        tweet.content,
        1,
    )
    while len(rest) > MAX_CONTENT_LENGTH:
        space = max(
            rest.rfind(separator, MAX_CONTENT_LENGTH // 2, MAX_CONTENT_LENGTH)
            for separator in " \n"
        )
        end = space if space > 0 else MAX_CONTENT_LENGTH
        yield replace(post, content=rest[:end].rstrip())
        rest, number = rest[end:].lstrip(), number + 1
        post = _reply_to(post, f"{tweet.key}+{number}")
    yield replace(post, content=rest)
    for number, ids in enumerate(groups[1:], 2):
        post = replace(
            _reply_to(post, attachments.continuation_key(tweet.key, number)), media_ids=tuple(ids)
        )
        yield post


def _reply_to(post: ImportedTweet, key: str) -> ImportedTweet:
    return ImportedTweet(
        key=key,
        created_at=post.created_at,
        content="",
        visibility=post.visibility,
        parent_key=post.key,
        quote_policy=post.quote_policy,
        **attributes_of(post),
    )
