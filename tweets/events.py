"""Builds the events of new tweets and reposts.

Posting, the demo data and `manage.py audit --repair` call these functions, so an event that is
published again equals the first one.
"""

from collections.abc import Iterable
from datetime import datetime
from typing import Protocol

from common.ids import created_at
from grpc_services.clients import media, polls
from grpc_services.clients.media import Attachment
from grpc_services.clients.polls import Poll
from grpc_services.clients.tweets import MENTIONED, Mention
from grpc_services.domain import link_previews
from grpc_services.domain.other_texts import list_other_texts
from grpc_services.domain.tweet_parts import list_parts
from messaging.events import TweetCreated, TweetReposted
from tweets.text.entities import has_link


class TweetData(Protocol):
    """A row of `tweets.models.Tweet`, or a tweet that is about to become one."""

    @property
    def id(self) -> int: ...
    @property
    def user_id(self) -> int: ...
    @property
    def content(self) -> str: ...
    @property
    def parent_id(self) -> int | None: ...
    @property
    def created_at(self) -> datetime: ...
    @property
    def parent_user_id(self) -> int | None: ...
    @property
    def quote_of(self) -> int | None: ...
    @property
    def quote_user_id(self) -> int | None: ...
    @property
    def visibility(self) -> str: ...
    @property
    def group_id(self) -> int | None: ...
    @property
    def language(self) -> str: ...
    @property
    def content_warning(self) -> str: ...
    @property
    def sensitive(self) -> bool: ...
    @property
    def media(self) -> str | tuple[Attachment, ...]: ...
    @property
    def poll(self) -> str | Poll | None: ...
    @property
    def link_preview(self) -> str | link_previews.LinkPreview | None: ...
    @property
    def addressed_ids(self) -> tuple[int, ...] | None: ...
    @property
    def url(self) -> str: ...
    @property
    def parent_url(self) -> str | None: ...


def tweet_created(tweet: TweetData, mentions: Iterable[Mention]) -> TweetCreated:
    """Builds the event from a tweet dataclass or a database row.

    In a row, the media, the poll and the link preview are JSON strings.
    """
    attachments = media.load(tweet.media) if isinstance(tweet.media, str) else tweet.media
    return TweetCreated(
        id=tweet.id,
        user_id=tweet.user_id,
        content=tweet.content,
        parent_id=tweet.parent_id,
        created_at=created_at(tweet.id) if tweet.url else tweet.created_at,
        parent_user_id=tweet.parent_user_id,
        quote_of=tweet.quote_of,
        quote_user_id=tweet.quote_user_id,
        visibility=tweet.visibility,
        mentioned_ids=tweet.addressed_ids
        or tuple(sorted({mention.user_id for mention in mentions})),
        language=tweet.language,
        has=list_parts(
            has_link=has_link(tweet.content), media=attachments, has_poll=bool(tweet.poll)
        ),
        is_sensitive=tweet.sensitive or bool(tweet.content_warning),
        other_texts=_other_texts(tweet, attachments) if tweet.visibility != MENTIONED else (),
        is_remote=bool(tweet.url),
        has_missing_parent=tweet.parent_url is not None,
        group_id=tweet.group_id,
    )


def _other_texts(tweet: TweetData, attachments: Iterable[Attachment]) -> tuple[str, ...]:
    poll = polls.load(tweet.poll) if isinstance(tweet.poll, str) else tweet.poll
    stored = tweet.link_preview
    preview = link_previews.load(stored) if isinstance(stored, str) else stored
    return list_other_texts(tweet.content_warning, attachments, poll, preview)


def tweet_reposted(*, id: int, user_id: int, tweet_id: int, author_id: int) -> TweetReposted:
    return TweetReposted(
        id=id, tweet_id=tweet_id, user_id=user_id, author_id=author_id, at=created_at(id)
    )
