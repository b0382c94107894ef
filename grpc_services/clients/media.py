"""The calls to the media service, for the holders of uploads: tweets and profiles.

A holder stores a copy of each `Attachment`, so reads never call the media service. The holder's
rows alone decide whether an upload is in use, so a crash at any step leaves nothing to repair.

1. The holder calls `claim`, outside its transaction. A claim is not exclusive and can be repeated.
2. The holder writes the copies. The tweets service also writes a row (media id, tweet id) with a
   unique media id, and deletes it with the tweet. That constraint refuses an upload that is in use.
3. The media service asks the holders whether they use the claimed uploads, and asks again after
   `tweet.deleted` and `user.updated`: `tweets.get_tweets_by_media(media_ids)` returns the tweets
   with their `Tweet.media`, and `accounts.get_users` returns `User.avatar` and `User.header`. A
   holder releases an upload by dropping its copy; there is no call for it.
4. After `media.changed` the holder calls `get_attachments`, locks its row, stores
   `refresh_copies`, and invalidates its cache.
5. The earlier versions of a tweet hold the uploads that edits have removed. They store only ids,
   which the media service reads with `versions.get_earlier_media`. The tweets service calls
   `keep_for_history` after such an edit, so that their rows are right before its event arrives.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any, Literal

import msgspec
import orjson

from common import file_urls
from common.limits import media
from grpc_services.clients.calls import MAX_IDS
from grpc_services.rpcs import rpc

SERVICE = "media"
# The extra time of a call that decodes an image. An image from another server may wait twice.
DECODING_SECONDS = media.DECODER_WAIT_SECONDS + media.DECODER_IMAGE_SECONDS
REMOTE_DECODING_SECONDS = media.DECODER_WAIT_SECONDS + DECODING_SECONDS

type Purpose = Literal["tweet", "avatar", "header"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Attachment:
    """An upload that is ready. New fields need a default: stored copies lack them."""

    id: int
    version: int = 0  # grows with each change
    kind: str  # image, gif, video, audio or file; a gif is a video without sound
    # The permanent path on this site; `serialize` gives the one for readers. A document's path is
    # no secret, because it checks the reader at each request.
    url: str
    preview_url: str  # always an image
    width: int
    height: int
    blurhash: str = ""
    alt: str = ""
    focus_x: float = 0.0  # from -1 (left) to 1 (right)
    focus_y: float = 0.0  # from -1 (bottom) to 1 (top)
    duration: float | None = None  # seconds; None for an image or a document
    name: str = ""  # only of a document or sound, with its extension
    size: int | None = None  # in bytes; only of a document

    def serialize(self, *, is_public: bool = False) -> dict[str, Any]:
        """Returns the API's JSON. Its URLs expire, unless the upload is in a post for everybody."""
        for_reader = partial(file_urls.for_reader, is_public=is_public)
        return {
            "id": str(self.id),
            "kind": self.kind,
            "url": self.url if self.kind == "file" else for_reader(self.url),
            "preview_url": file_urls.ICON_URLS.get(self.kind) or for_reader(self.preview_url),
            "width": self.width,
            "height": self.height,
            "blurhash": self.blurhash,
            "alt": self.alt,
            "focus": {"x": self.focus_x, "y": self.focus_y},
            "duration": self.duration,
            "name": self.name,
            "size": self.size,
        }


@rpc(SERVICE, idempotent=True)
def claim(ids: Sequence[int], *, owner_id: int, purpose: Purpose) -> tuple[Attachment, ...]:
    """Claims the owner's uploads, and returns them in the order of the ids.

    The claim keeps the media service from pruning them before the caller has stored its copies.

    Raises `Invalid` for the field `media_ids`, `avatar_id` or `header_id` if there are too many
    uploads, or if an upload is unknown, belongs to another user, is listed twice, is not ready or
    was made for another purpose.
    """


@rpc(SERVICE, idempotent=True)
def keep_for_history(ids: Collection[int], *, tweet_id: int, visibility: str) -> None:
    """Has the media service keep the uploads that an edit added or removed, for the history."""


@rpc(SERVICE, idempotent=True, batch=MAX_IDS)
def get_attachments(ids: Collection[int]) -> dict[int, Attachment | None]:
    """Returns the current state of each upload, or None if it is permanently gone."""


def refresh_copies(
    copies: Iterable[Attachment], current: Mapping[int, Attachment | None]
) -> tuple[Attachment, ...]:
    """Returns the copies updated from `current`, the result of `get_attachments`.

    An older version never replaces a newer one.
    """
    pairs = ((copy, current.get(copy.id, copy)) for copy in copies)
    return tuple(new if new.version >= copy.version else copy for copy, new in pairs if new)


@rpc(SERVICE, idempotent=True, extra_seconds=DECODING_SECONDS)
def render_logo(logo: bytes) -> dict[str, bytes]:
    """Returns the site's logo as a PNG of each kind. Raises `Invalid` for an unusable file."""


def dump(attachments: Sequence[Attachment]) -> str:
    """Serializes attachments for a text column or a protobuf string, which is empty for none."""
    return orjson.dumps(attachments).decode() if attachments else ""


def load(stored: str | None) -> tuple[Attachment, ...]:
    """Reads the result of `dump`."""
    return msgspec.json.decode(stored, type=tuple[Attachment, ...]) if stored else ()


def dump_one(attachment: Attachment | None) -> str:
    return dump([attachment] if attachment else [])


def load_one(stored: str) -> Attachment | None:
    return load(stored)[0] if stored else None
