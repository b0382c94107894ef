"""The texts and the media that tweets had before their edits."""

from collections.abc import Collection
from dataclasses import dataclass

from grpc_services.clients import tweets
from grpc_services.clients.calls import call_batches
from grpc_services.generated import tweet_service_pb2 as pb
from grpc_services.mapping import Mapper

_TWEETS_PER_CALL = 10  # each has up to 20 versions, of up to 85 kB with their alt texts


@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierVersion:
    number: int  # 1 is the oldest version that the viewer may read
    content: str
    content_warning: str
    poll_options: tuple[str, ...]
    descriptions: tuple[str, ...] = ()  # the alt texts of its media


EARLIER_VERSION = Mapper(EarlierVersion, pb.EarlierVersionStruct)


def get_earlier_versions(
    tweet_ids: Collection[int], *, viewer_id: int | None
) -> dict[int, list[EarlierVersion]]:
    """Returns each tweet's first and last ten versions that the viewer may read, newest first.

    Without a viewer, all versions are considered.
    """
    responses = call_batches(
        tweets.stub().GetEarlierVersions,
        lambda ids: _request(ids, viewer_id),
        tweet_ids,
        tweets.SERVICE,
        size=_TWEETS_PER_CALL,
    )
    versions: dict[int, list[EarlierVersion]] = {}
    for response in responses:
        for version in response.versions:
            versions.setdefault(int(version.tweet_id), []).append(
                EARLIER_VERSION.from_proto(version)
            )
    return versions


def get_earlier_media(tweet_ids: Collection[int], *, viewer_id: int | None) -> dict[int, int]:
    """Maps the uploads of the earlier versions that the viewer may read to their tweets.

    Without a viewer, all versions are considered. The tweets may still show some of the uploads.
    """
    responses = call_batches(
        tweets.stub().GetEarlierMedia,
        lambda ids: _request(ids, viewer_id),
        tweet_ids,
        tweets.SERVICE,
    )
    return {
        int(id): int(tweet) for response in responses for id, tweet in response.tweet_ids.items()
    }


def _request(tweet_ids: Collection[int], viewer_id: int | None) -> pb.GetEarlierVersionsReq:
    return pb.GetEarlierVersionsReq(tweet_ids=map(str, tweet_ids), viewer_id=str(viewer_id or ""))
