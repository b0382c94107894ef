"""The texts and the media that tweets had before their edits."""

from collections.abc import Collection
from dataclasses import dataclass

from grpc_services.clients import tweets
from grpc_services.rpcs import rpc

_TWEETS_PER_CALL = 10  # each has up to 20 versions, of up to 85 kB with their alt texts
_MAX_CONDITIONS = 200  # each tweet may add one to the query, and SQLite limits their number


@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierVersion:
    number: int  # 1 is the oldest version that the viewer may read
    content: str
    content_warning: str
    poll_options: tuple[str, ...]
    descriptions: tuple[str, ...] = ()  # the alt texts of its media


@rpc(tweets.SERVICE, idempotent=True, batch=_TWEETS_PER_CALL)
def get_earlier_versions(
    tweet_ids: Collection[int], *, viewer_id: int | None
) -> dict[int, list[EarlierVersion]]:
    """Returns each tweet's first and last ten versions that the viewer may read, newest first.

    Without a viewer, all versions are considered.
    """


@rpc(tweets.SERVICE, idempotent=True, batch=_MAX_CONDITIONS)
def get_earlier_media(tweet_ids: Collection[int], *, viewer_id: int | None) -> dict[int, int]:
    """Maps the uploads of the earlier versions that the viewer may read to their tweets.

    Without a viewer, all versions are considered. The tweets may still show some of the uploads.
    """
