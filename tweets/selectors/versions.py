"""The versions of a tweet."""

from dataclasses import dataclass
from datetime import datetime

from common.http.pagination import Page, cut
from common.ids import MAX_ID
from grpc_services.clients.tweets import Entities, Tweet
from tweets.entities import entities_of, load_mentions
from tweets.models import TweetVersion


@dataclass(frozen=True, slots=True, kw_only=True)
class Version:
    content: str
    content_warning: str
    sensitive: bool
    language: str
    entities: Entities
    poll_options: tuple[str, ...]
    written_at: datetime


def list_versions(tweet: Tweet, *, cursor: int | None, limit: int) -> Page[Version]:
    """Newest first. The first one is the tweet as it is now."""
    current = Version(
        content=tweet.content,
        content_warning=tweet.content_warning,
        sensitive=tweet.sensitive,
        language=tweet.language,
        entities=tweet.entities,
        poll_options=tweet.poll.options if tweet.poll else (),
        written_at=tweet.edited_at or tweet.created_at,
    )
    rows = TweetVersion.objects.filter(tweet_id=tweet.id, id__lt=cursor or MAX_ID).order_by("-id")
    found = [] if cursor else [(MAX_ID, current)]
    found += [(row.id, _version(row)) for row in rows[: limit + 1]]
    page = cut(found[: limit + 1], limit, key=lambda pair: pair[0])
    return Page([version for _, version in page.items], page.next)


def _version(row: TweetVersion) -> Version:
    return Version(
        content=row.content,
        content_warning=row.content_warning,
        sensitive=row.sensitive,
        language=row.language,
        entities=entities_of(row.content, load_mentions(row.mentions)),
        poll_options=tuple(row.poll_options.splitlines()),
        written_at=row.written_at,
    )
