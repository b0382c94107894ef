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

from grpc_services.clients import media, tweets
from grpc_services.clients.calls import MAX_IDS
from grpc_services.rpcs import rpc

# `animated` is an animation beside other images, which no tweet may have.
Outcome = Literal["stored", "failed", "banned", "animated"]
_FOCUS = re.compile(r"#focus=(-?[01]\.\d\d),(-?[01]\.\d\d)$")


class WantedImage(NamedTuple):
    key: int  # identifies this request for the file
    url: str
    may_be_animated: bool  # or a video, because it is the only file that the post shows

    @property
    def focus(self) -> tuple[float, float]:
        """The focal point that `with_focus` has written into the URL, or else the centre."""
        match = _FOCUS.search(self.url)
        return (float(match[1]), float(match[2])) if match else (0.0, 0.0)


class UploadResult(NamedTuple):
    state: Literal[Outcome, "unknown", "processing", "busy"]
    media_id: int = 0


def with_focus(url: str, x: float, y: float) -> str:
    """Writes an image's focal point into its URL's fragment, which no request sends.

    Stored posts and waiting activities have the focal point in this form.
    """
    return f"{url}#focus={x:.2f},{y:.2f}"


@rpc(tweets.SERVICE, idempotent=True)
def list_wanted(tweet_id: int) -> list[WantedImage]:
    """Returns the images of the post that federation should fetch."""


@rpc(media.SERVICE, idempotent=True, extra_seconds=media.REMOTE_DECODING_SECONDS)
def upload(wanted_image: WantedImage, image: bytes = b"", *, user_id: int) -> UploadResult:
    """Uploads the image. Without one, it returns the result of an earlier call, or `unknown`."""


@rpc(tweets.SERVICE, idempotent=True)
def attach(wanted_image: WantedImage, result: UploadResult, *, tweet_id: int) -> None:
    """Records the outcome of an upload in the post. Ignores a local tweet."""


def evict(user_ids: Collection[int]) -> None:
    """Turns the images in these remote people's posts into links."""
    while evict_some(user_ids):
        pass


@rpc(media.SERVICE, idempotent=True, batch=MAX_IDS)
def evict_some(user_ids: Collection[int]) -> list[int]:
    """Does one step of `evict`. Returns the evicted uploads, which are none at the end."""


@rpc(media.SERVICE, idempotent=True, batch=MAX_IDS)
def find_banned(media_ids: Collection[int]) -> set[int]:
    """Returns the uploads whose files moderators have banned."""
