"""Reads uploads, and asks tweets and accounts which of them are in use."""

from collections.abc import Collection
from dataclasses import replace
from typing import NamedTuple

from django.db.models import QuerySet

from common.errors import no_such
from common.index_order import by_index
from grpc_services.clients import accounts, tweets
from grpc_services.clients.media import Attachment
from grpc_services.clients.own_data import Row, show_picture
from grpc_services.clients.versions import get_earlier_media
from grpc_services.link_previews import LinkPreview
from grpc_services.own_data import Source, each
from media import names, permissions
from media.models import LinkUse, Media, State


class Use(NamedTuple):
    """A picture's place in a tweet or a profile."""

    holder_id: int | None = None
    visibility: str = ""
    copy: Attachment | None = None
    former_holder_id: int | None = None  # only earlier versions of this tweet show it


def get_own(media_id: int, *, user_id: int) -> Media:
    media = Media.objects.filter(id=media_id).first()
    if media is None:
        raise no_such("upload")
    permissions.use_upload.check(user_id=user_id, owner_id=media.user_id, state=media.state)
    return media


def get_file(name: str) -> tuple[Media, str]:
    """The row and the storage key of a public name."""
    media = Media.objects.filter(id=names.find_id(name) or 0).first()
    if media is None:
        raise no_such("file")
    key = names.find_key(media, name) or ""
    permissions.load_file.check(knows_name=bool(key), state=media.state, is_hidden=media.is_hidden)
    return media, key


def get_attachments(ids: Collection[int]) -> list[Attachment]:
    return [attachment_of(one) for one in Media.objects.filter(id__in=ids, state=State.READY)]


def find_file_keys(ids: Collection[int]) -> dict[int, str]:
    rows = Media.objects.filter(id__in=ids, state=State.READY, is_hidden=False)
    return dict(rows.values_list("id", "file_key"))


def attachment_of(media: Media) -> Attachment:
    return Attachment(
        id=media.id,
        version=media.version,
        kind=media.kind,
        url=names.url_of(media, media.file_key),
        preview_url=names.url_of(media, media.preview_key),
        width=media.width,
        height=media.height,
        blurhash=media.blurhash,
        alt=media.alt,
        focus_x=media.focus_x,
        focus_y=media.focus_y,
        duration=media.duration,
    )


def show_previews(uses: Collection[LinkUse]) -> dict[int, LinkPreview]:
    """The copies that the tweets should have, by tweet. The uses must come with their previews."""
    ready = [use for use in uses if use.preview.title]
    ids = [id for use in ready if (id := use.preview.picture_id)]
    pictures = {picture.id: picture for picture in get_attachments(ids)} if ids else {}
    return {use.id: show_preview(use, pictures.get(use.preview.picture_id or 0)) for use in ready}


def show_preview(use: LinkUse, picture: Attachment | None) -> LinkPreview:
    stored = use.preview
    posted, mark, fragment = use.url.partition("#")
    shown = LinkPreview(
        url=use.url,
        last_url="" if stored.url == posted else stored.url + mark + fragment,
        host=stored.host,
        title=stored.title,
        description=stored.description,
    )
    if picture is None:
        return shown
    return replace(
        shown,
        image_url=picture.url,
        width=picture.width,
        height=picture.height,
        blurhash=picture.blurhash,
    )


def _show_own(media: Media) -> Row:
    """The export reads the file by `key`, and keeps the key out of the archive."""
    return {"key": media.file_key, **show_picture(attachment_of(media))}


def _select_own(user_id: int) -> QuerySet[Media]:
    return by_index(Media.objects.filter(state=State.READY), "user_id", user_id, ("user_id", "id"))


OWN_DATA = {"media": Source(_select_own, each(_show_own))}


def find_uses(rows: Collection[Media]) -> dict[int, Use]:
    """By media id. Leaves out the pictures of suspended and deleted profiles: nobody can tell."""
    uses = {one.id: Use() for one in rows if one.purpose == "tweet"}
    found = tweets.get_tweets_by_media(list(uses))
    shown = {copy.id: Use(one.id, one.visibility, copy) for one in found for copy in one.media}
    if uses.keys() - shown.keys():
        edited = {tweet.id: tweet.visibility for tweet in found if tweet.edited_at}
        for id, tweet_id in get_earlier_media(edited, viewer_id=None).items():
            uses[id] = Use(visibility=edited[tweet_id], former_holder_id=tweet_id)
    uses |= shown

    of_profiles = [one for one in rows if one.purpose != "tweet"]
    users = accounts.get_users({one.user_id for one in of_profiles})
    uses |= {one.id: Use() for one in of_profiles if one.user_id in users}
    for user in users.values():
        uses |= {copy.id: Use(user.id, copy=copy) for copy in (user.avatar, user.header) if copy}
    return uses
