"""Reads uploads, and asks the tweets and accounts services which of them are in use."""

from collections.abc import Collection
from dataclasses import replace
from typing import NamedTuple

from django.db.models import QuerySet

from common import file_urls
from common.database.index_order import by_index
from common.database.queries import find_row
from common.errors import no_such
from grpc_services.clients import accounts, emojis, tweets
from grpc_services.clients.media import Attachment
from grpc_services.clients.own_data import Row, serialize_attachment
from grpc_services.clients.versions import get_earlier_media
from grpc_services.domain.audiences import UNRESTRICTED
from grpc_services.domain.link_previews import LinkPreview
from grpc_services.own_data import Source, per_row
from media import names, permissions
from media.models import NO_OWNER, LinkUse, Media, State


class Use(NamedTuple):
    """The tweet or profile that uses an upload. All fields are empty for an unused upload."""

    holder_id: int | None = None
    visibility: str = ""
    copy: Attachment | None = None
    former_holder_id: int | None = None  # only earlier versions of this tweet show it


def get_own_upload(media_id: int, *, user_id: int) -> Media:
    media = Media.objects.filter(id=media_id).first()
    if media is None:
        raise no_such("upload")
    permissions.use_upload.check(user_id=user_id, owner_id=media.user_id, state=media.state)
    return media


def get_file(name: str) -> tuple[Media, str]:
    """Returns the row and the storage key of a file's name, which is permanent or signed."""
    if name.startswith(emojis.FILE_PREFIX):
        return _get_emoji_file(name.removeprefix(emojis.FILE_PREFIX))
    media = find_row(Media, id=names.find_id(name) or 0)
    if media is None:
        raise no_such("file")
    key = names.find_key(media, name)
    if key is None or _is_private(media):
        key = names.find_signed_key(media, name)
    permissions.load_file.check(knows_name=bool(key), state=media.state, is_hidden=media.is_hidden)
    return media, key or ""


def _get_emoji_file(key: str) -> tuple[Media, str]:
    """An emoji has no signed name, so a members-only site serves none."""
    media = select_emojis([key]).first() if emojis.KEY.fullmatch(key) else None
    if media is None:
        raise no_such("file")
    is_public = not file_urls.is_private(is_public=True)
    permissions.load_file.check(knows_name=is_public, state=media.state, is_hidden=media.is_hidden)
    return media, media.file_key


def select_emojis(keys: Collection[str]) -> QuerySet[Media]:
    """Repeats the condition of the index `media_key_once`, so that SQLite uses it."""
    return Media.objects.filter(user_id=NO_OWNER, idempotency_key__in=keys).exclude(
        idempotency_key=""
    )


def _is_private(media: Media) -> bool:
    """Asks the tweets service if the upload may have been posted since the worker last checked."""
    is_public = media.purpose != "tweet" or media.visibility in UNRESTRICTED
    if not is_public and media.claimed_at:
        is_public = find_uses([media])[media.id].visibility in UNRESTRICTED
    return file_urls.is_private(is_public=is_public)


def get_document(media_id: int, *, viewer_id: int) -> Media:
    media = find_row(Media, id=media_id)
    if media is None or media.kind != "file":
        raise no_such("file")
    is_reader = media.user_id == viewer_id or _reads_post_with(media_id, viewer_id)
    permissions.download_document.check(
        is_reader=is_reader, state=media.state, is_hidden=media.is_hidden
    )
    return media


def _reads_post_with(media_id: int, viewer_id: int) -> bool:
    """Asks the tweets service, because the row's `holder_id` and `visibility` lag behind."""
    ids = [tweet.id for tweet in tweets.get_tweets_by_media([media_id])]
    readable_tweets = tweets.get_readable(ids, viewer_id=viewer_id)
    if any(copy.id == media_id for tweet in readable_tweets for copy in tweet.media):
        return True
    return media_id in get_earlier_media([t.id for t in readable_tweets], viewer_id=viewer_id)


def get_attachments(ids: Collection[int]) -> list[Attachment]:
    return [attachment_of(media) for media in Media.objects.filter(id__in=ids, state=State.READY)]


def find_file_keys(ids: Collection[int]) -> dict[int, str]:
    rows = Media.objects.filter(id__in=ids, state=State.READY, is_hidden=False)
    return dict(rows.values_list("id", "file_key"))


def attachment_of(media: Media) -> Attachment:
    return Attachment(
        id=media.id,
        version=media.version,
        kind=media.kind,
        url=names.file_url_of(media),
        preview_url=file_urls.ICON_URLS.get(media.kind) or names.url_of(media, media.preview_key),
        width=media.width,
        height=media.height,
        blurhash=media.blurhash,
        alt=media.alt,
        focus_x=media.focus_x,
        focus_y=media.focus_y,
        duration=media.duration,
        name=media.name,
        size=media.file_bytes if media.kind == "file" else None,
    )


def build_previews(uses: Collection[LinkUse]) -> dict[int, LinkPreview]:
    """Returns each tweet's copy of its link preview, by tweet id.

    The caller should load the uses with `select_related("preview")`.
    """
    ready_uses = [use for use in uses if use.preview.title]
    ids = [id for use in ready_uses if (id := use.preview.picture_id)]
    images = {image.id: image for image in get_attachments(ids)} if ids else {}
    return {
        use.id: build_preview(use, images.get(use.preview.picture_id or 0)) for use in ready_uses
    }


def build_preview(use: LinkUse, image: Attachment | None) -> LinkPreview:
    row = use.preview
    posted_url, mark, fragment = use.url.partition("#")
    preview = LinkPreview(
        url=use.url,
        last_url="" if row.url == posted_url else row.url + mark + fragment,
        host=row.host,
        title=row.title,
        description=row.description,
    )
    if image is None:
        return preview
    return replace(
        preview,
        image_url=image.url,
        width=image.width,
        height=image.height,
        blurhash=image.blurhash,
    )


def _serialize_for_export(media: Media) -> Row:
    """Serializes an upload for an export.

    The export reads the file by the extra field `key`, and leaves that field out of the archive.
    """
    return {"key": media.file_key, **serialize_attachment(attachment_of(media))}


def _select_user_uploads(user_id: int) -> QuerySet[Media]:
    return by_index(Media.objects.filter(state=State.READY), "user_id", user_id, ("user_id", "id"))


OWN_DATA = {"media": Source(_select_user_uploads, per_row(_serialize_for_export))}


def find_uses(rows: Collection[Media]) -> dict[int, Use]:
    """Returns each upload's use, by upload id.

    The profile images of suspended and deleted users are omitted, because the accounts service does
    not return those users.
    """
    uses = {media.id: Use() for media in rows if media.purpose == "tweet"}
    holder_tweets = tweets.get_tweets_by_media(list(uses))
    current_uses = {
        copy.id: Use(tweet.id, tweet.visibility, copy)
        for tweet in holder_tweets
        for copy in tweet.media
    }
    if uses.keys() - current_uses.keys():
        edited_visibilities = {
            tweet.id: tweet.visibility for tweet in holder_tweets if tweet.edited_at
        }
        for id, tweet_id in get_earlier_media(edited_visibilities, viewer_id=None).items():
            uses[id] = Use(visibility=edited_visibilities[tweet_id], former_holder_id=tweet_id)
    uses |= current_uses

    profile_images = [media for media in rows if media.purpose != "tweet"]
    users = accounts.get_users({media.user_id for media in profile_images})
    uses |= {media.id: Use() for media in profile_images if media.user_id in users}
    for user in users.values():
        uses |= {copy.id: Use(user.id, copy=copy) for copy in (user.avatar, user.header) if copy}
    return uses
