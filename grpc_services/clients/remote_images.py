"""The idempotent calls by which the images of a remote post replace their links.

1. The tweets service stores the post with links, and publishes `tweet.images_requested`.
2. Federation calls `list_wanted`. It fetches each file, and calls `upload` and `attach`.
3. The tweets service publishes `tweet.images_changed`. The media service then copies the alt
   texts from the post, and removes the uploads that the post has dropped.
4. If the media service removes such an upload, the post shows the link again, unless `find_banned`
   returns the upload.
"""

import re
from collections.abc import Collection
from typing import Literal, NamedTuple

from common.limits import media as media_limits
from grpc_services.clients import media, tweets
from grpc_services.clients.calls import call, call_batches
from grpc_services.generated import media_service_pb2, tweet_service_pb2
from grpc_services.mapping import Mapper

# `animated` is an animation beside other images, which no tweet may have.
Outcome = Literal["stored", "failed", "banned", "animated"]
_FOCUS = re.compile(r"#focus=(-?[01]\.\d\d),(-?[01]\.\d\d)$")


class WantedImage(NamedTuple):
    key: int  # identifies this request for the file
    url: str
    may_be_animated: bool  # or a video, because it is the only file that the post shows


class UploadResult(NamedTuple):
    state: Literal[Outcome, "unknown", "processing", "busy"]
    media_id: int = 0


WANTED = Mapper(WantedImage, tweet_service_pb2.WantedImageStruct)
RESULT = Mapper(UploadResult, media_service_pb2.UploadRemoteImageRes)


def with_focus(url: str, x: float, y: float) -> str:
    """Writes an image's focal point into its URL's fragment, which no request sends.

    Stored posts and waiting activities have the focal point in this form.
    """
    return f"{url}#focus={x:.2f},{y:.2f}"


def list_wanted(tweet_id: int) -> list[WantedImage]:
    request = tweet_service_pb2.ListWantedImagesReq(tweet_id=str(tweet_id))
    response = call(tweets.stub().ListWantedImages, request, tweets.SERVICE)
    return list(map(WANTED.from_proto, response.images))


def upload(wanted_image: WantedImage, image: bytes = b"", *, user_id: int) -> UploadResult:
    """Uploads the image. Without one, it returns the result of an earlier call, or `unknown`."""
    focus = _FOCUS.search(wanted_image.url)
    request = media_service_pb2.UploadRemoteImageReq(
        owner_id=str(user_id),
        key=wanted_image.key,
        image=image,
        may_be_animated=wanted_image.may_be_animated,
        focus_x=float(focus[1]) if focus else 0,
        focus_y=float(focus[2]) if focus else 0,
    )
    seconds = 2 * media_limits.DECODER_WAIT_SECONDS + media_limits.DECODER_IMAGE_SECONDS
    return RESULT.from_proto(
        call(media.stub().UploadRemoteImage, request, media.SERVICE, extra_seconds=seconds)
    )


def attach(wanted_image: WantedImage, result: UploadResult, *, tweet_id: int) -> None:
    request = tweet_service_pb2.AttachRemoteImageReq(
        tweet_id=str(tweet_id),
        key=wanted_image.key,
        outcome=result.state,
        media_id=str(result.media_id),
    )
    call(tweets.stub().AttachRemoteImage, request, tweets.SERVICE)


def evict(user_ids: Collection[int]) -> None:
    """Turns the images in these remote people's posts into links."""
    request = media_service_pb2.EvictRemoteImagesReq(user_ids=map(str, user_ids))
    while user_ids and call(media.stub().EvictRemoteImages, request, media.SERVICE).ids:
        pass


def find_banned(media_ids: Collection[int]) -> set[int]:
    responses = call_batches(
        media.stub().FindBannedMedia,
        lambda ids: media_service_pb2.GetAttachmentsReq(ids=map(str, ids)),
        media_ids,
        media.SERVICE,
    )
    return {int(id) for response in responses for id in response.ids}
