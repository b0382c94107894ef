"""Uploads the pictures and videos of an imported tweet."""

from django.core.files import File

from archives import files
from archives.reading.records import Picture, Tweet, Unreadable
from common import media_limits, uploads
from common.errors import Conflict, Invalid
from common.text.storable import storable
from grpc_services.clients import imports

_TOO_MANY = f"a tweet has at most {media_limits.MAX_PER_TWEET} images or one video"


def upload_all(tweet: Tweet, user_id: int) -> tuple[list[imports.Upload], list[str]]:
    """The uploads that the tweet can show, and a cause for each other picture."""
    kept: list[imports.Upload] = []
    causes = [_TOO_MANY] if len(tweet.pictures) > media_limits.MAX_PER_TWEET else []
    for number, picture in enumerate(tweet.pictures[: media_limits.MAX_PER_TWEET]):
        try:
            upload = _upload(picture, user_id, key=f"import:{tweet.key}:{number}")
        except Unreadable as error:
            causes.append(f"the file {error.message}")
        except (Invalid, Conflict) as error:
            causes.append(error.message.replace("file: ", "it ", 1))
        else:
            if kept and not (upload.is_image and kept[0].is_image):
                causes.append(_TOO_MANY)
            else:
                kept.append(upload)
    return kept, [f"a picture is left out: {cause}" for cause in causes]


def _upload(picture: Picture, user_id: int, *, key: str) -> imports.Upload:
    if picture.size > media_limits.MAX_VIDEO_BYTES:
        raise Invalid("it is too large")
    alt = storable(picture.alt)[: media_limits.MAX_ALT_LENGTH]
    with files.temporary_file() as copy:
        picture.copy_to(copy)
        copy.seek(0)
        with uploads.stored(File(copy)) as upload_key:
            return imports.add_upload(upload_key, user_id=user_id, alt=alt, key=key)
