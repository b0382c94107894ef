"""Uploads the attachments of an imported tweet."""

from collections.abc import Collection, Sequence

from django.core.files import File

from archives import files
from archives.reading.records import Attachment, Tweet, Unreadable
from common.errors import Conflict, Forbidden, Invalid
from common.limits import media
from common.storage import uploads
from common.text.storable import storable
from grpc_services.clients import imports, own_data
from grpc_services.domain.attachments import fit_together

_MAX_FILES = 20  # per tweet
_MAX_NAME_LENGTH = 1000  # the media service shortens it further
# Releases up to 0.5.0 put this many images into a post, and the others into replies.
_FORMER_GROUP_SIZE = 4
_TOO_MANY_MESSAGE = f"a tweet can bring {_MAX_FILES} files at most"


def upload_all(tweet: Tweet, user_id: int) -> tuple[list[imports.Upload], list[str]]:
    """Uploads the attachments. Returns the uploads, and a reason for each one that failed."""
    completed_uploads: list[imports.Upload] = []
    causes = [_TOO_MANY_MESSAGE] if len(tweet.attachments) > _MAX_FILES else []
    for number, attachment in enumerate(tweet.attachments[:_MAX_FILES]):
        key = f"{imports.UPLOAD_KEY_PREFIX}{tweet.key}:{number}"
        try:
            completed_uploads.append(_upload(attachment, user_id, key=key))
        except Unreadable as error:
            causes.append(f"the file {error.message}")
        except Conflict:
            causes.append("it differs from the file that you imported for this tweet before")
        except (Invalid, Forbidden) as error:
            causes.append(error.message.replace("file: ", "it ", 1))
    return completed_uploads, [f"an attachment is left out: {cause}" for cause in causes]


def list_truncations(tweet: Tweet) -> list[str]:
    """Returns a problem if an alt text is too long and will be truncated."""
    max_length = media.MAX_ALT_LENGTH
    is_truncated = any(
        len(storable(attachment.alt)) > max_length for attachment in tweet.attachments
    )
    return (
        [f"the description of a picture or video is cut to {max_length:,} characters"]
        if is_truncated
        else []
    )


def continuation_key(key: str, number: int) -> str:
    """Returns the key of the reply that has a tweet's group of media. The first reply has 2."""
    return f"{key}+m{number}"


def list_continuation_keys(tweet: Tweet) -> list[str]:
    """Returns the keys that `find_group_size` needs to have looked up."""
    count = min(len(tweet.attachments), _MAX_FILES)
    if count <= _FORMER_GROUP_SIZE:
        return []
    return [continuation_key(tweet.key, number) for number in range(2, count + 1)]


def find_group_size(tweet: Tweet, earlier_imports: imports.KnownTweets) -> int:
    """Returns the number of images in a post. A tweet that was split into fours stays so.

    Otherwise its groups would match none of its posts, and deleted replies' images would return.
    """
    keys = list_continuation_keys(tweet)
    posts = filter(None, map(earlier_imports.tweets.get, (tweet.key, *keys)))
    was_split = not earlier_imports.keys.isdisjoint(keys)
    if was_split and all(len(post.media_ids) <= _FORMER_GROUP_SIZE for post in posts):
        return _FORMER_GROUP_SIZE
    return media.MAX_PER_TWEET


def group(
    uploaded: Sequence[imports.Upload], present_ids: Collection[int], size: int
) -> list[list[int]]:
    """Groups the uploads' ids by post. A post has up to `size` uploads, which must fit together.

    The first group is for the tweet itself, so it has the uploads that the tweet shows already.
    """
    groups: list[dict[int, str]] = []  # the kinds by id
    for upload in uploaded:
        for kinds in groups:
            if len(kinds) < size and fit_together([*kinds.values(), upload.kind]):
                kinds[upload.id] = upload.kind
                break
        else:
            groups.append({upload.id: upload.kind})
    return sorted(map(list, groups), key=lambda ids: not any(id in present_ids for id in ids))


def were_any_removed(user_id: int) -> bool:
    """Returns whether moderators have removed any of the user's media.

    The exported action does not say which media were removed.
    """
    cursor: int | None = 0
    while cursor is not None:
        page = own_data.get_page("moderation", "moderation", user_id=user_id, after_id=cursor)
        if any(action["kind"] == "remove_media" for action in page.items):
            return True
        cursor = page.next
    return False


def _upload(attachment: Attachment, user_id: int, *, key: str) -> imports.Upload:
    if attachment.size > media.MAX_VIDEO_BYTES:
        raise Invalid("it is too large")
    alt = storable(attachment.alt)[: media.MAX_ALT_LENGTH]
    name = storable(attachment.name)[-_MAX_NAME_LENGTH:]
    with files.temporary_file() as copy:
        attachment.copy_to(copy)
        copy.seek(0)
        with uploads.stored(File(copy)) as upload_key:
            file = imports.ArchivedFile(
                upload_key, key, alt, attachment.is_gif, *attachment.focus, name=name
            )
            return imports.add_upload(file, user_id=user_id)
