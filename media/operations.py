"""Operations to upload a file, to describe it, to download a document, and to preview a link."""

from django.http import HttpRequest, HttpResponseBase

from common.idempotency import key_header
from common.ids import require_id
from common.limits import media as limits
from grpc_services.clients.media import Attachment
from grpc_services.domain.confirmed_email import check_may_post
from grpc_services.domain.link_previews import LinkPreview, as_card
from hydration.fields import serialize_shape
from hydration.shapes.tweets import LINK_PREVIEW
from media import selectors, serializers, views
from media.models import Media, State
from media.services import changes, links, uploading
from operations import responses
from operations.declaring import Json, SignedIn, operation

_PHOTO = Attachment(
    id=905226700000000009,
    kind="image",
    url="/media/files/905226700000000009-4f1c.jpg",
    preview_url="/media/files/905226700000000009-b7e2.jpg",
    width=4032,
    height=3024,
    blurhash="00Ew7V",
    alt="A heron in the snow",
)
_EXAMPLE = {
    "media": _PHOTO.serialize()
    | {"url": _PHOTO.url, "preview_url": _PHOTO.preview_url}
    | {"state": "ready", "error": None}
}
_PREVIEW = LinkPreview(url="https://example.org/trains", host="example.org", title="Night trains")
_WAITING = {"kind": "video", "state": "processing", "url": None, "preview_url": None}


@operation(
    "POST /media",
    scope="write",
    id="upload_media",
    headers=[
        key_header(
            "A request repeated with the same key makes no second upload and gets the first "
            "one, as long as that exists."
        )
    ],
    body=serializers.UploadBody,
    response=serializers.MediaAnswer,
    returns=responses.UploadResponse,
    errors=[403],
    extra_seconds=limits.UPLOAD_WAIT_SECONDS + limits.DECODER_IMAGE_SECONDS,
    is_unfinished=lambda response: response["media"]["state"] == State.PROCESSING,
    request_example={"file": "(the bytes of a photo)", "alt": _PHOTO.alt},
    response_example=_EXAMPLE,
    response_examples={"video": {"media": _EXAMPLE["media"] | _WAITING}},
)
def upload(
    caller: SignedIn,
    file: str,
    file_name: str | None = None,
    alt: str = "",
    purpose: str = "tweet",
    crop: str | None = None,
    idempotency_key: str | None = None,
) -> Json:
    """Upload a picture, video, sound or document.

    An image or a document is ready at once. A video, an animation or a sound gets a 202: poll
    `GET /media/{media_id}` until it is ready. An upload that no tweet or profile uses is deleted
    after a day. Where anybody can register, only moderators and administrators upload documents.
    """
    media = uploading.upload(
        file,
        user_id=caller.viewer_id,
        file_name=file_name,
        alt=alt,
        purpose=purpose,
        crop=crop,
        key=idempotency_key,
        wait_seconds=limits.UPLOAD_WAIT_SECONDS,
    )
    return _serialize_upload(media)


@operation(
    "GET /media/{media_id}",
    scope="read",
    response=serializers.MediaAnswer,
    returns=responses.UploadResponse,
    response_example=_EXAMPLE,
)
def get_media(caller: SignedIn, media_id: str) -> Json:
    """One's own upload.

    Its `state` tells whether it can be posted.
    """
    return _serialize_upload(
        selectors.get_own_upload(require_id(media_id, "upload"), user_id=caller.viewer_id)
    )


@operation(
    "PATCH /media/{media_id}",
    scope="write",
    body=serializers.MediaBody,
    response=serializers.MediaAnswer,
    returns=responses.UploadResponse,
    request_example={"alt": _PHOTO.alt},
    response_example=_EXAMPLE,
)
def update_media(
    caller: SignedIn, media_id: str, alt: str | None = None, focus: dict[str, float] | None = None
) -> Json:
    """Describe an upload.

    A tweet that has the upload shows the change a moment later.
    """
    id = require_id(media_id, "upload")
    return _serialize_upload(
        changes.update_alt_and_focus(media_id=id, user_id=caller.viewer_id, alt=alt, focus=focus)
    )


@operation("GET", internal=True, scope="read", query=serializers.MediaIdQuery, is_counted=False)
def get_use(caller: SignedIn, media_id: str) -> Json:
    """The purpose of one's upload if a tweet or the profile shows it, else null."""
    upload = selectors.get_own_upload(require_id(media_id, "upload"), user_id=caller.viewer_id)
    use = selectors.find_uses([upload]).get(upload.id, selectors.Use())
    return {"purpose": upload.purpose if use.holder_id or use.former_holder_id else None}


@operation("GET", internal=True, scope="read", query=serializers.MediaIdQuery)
def get_document(caller: SignedIn, media_id: str) -> Json:
    """Where a document is stored, if the caller may download it."""
    document = selectors.get_document(require_id(media_id, "file"), viewer_id=caller.viewer_id)
    return {"key": document.file_key, "size": document.file_bytes, "name": document.name}


def send_document(request: HttpRequest, media_id: str) -> HttpResponseBase:
    """Serves a download for gateways.

    The bytes come straight from the storage, because an RPC carries only one message.
    """
    return views.send_document(request, **get_document(media_id))


@operation(
    "POST /media/link-previews",
    scope="write",
    body=serializers.LinkPreviewBody,
    response=serializers.LinkPreviewAnswer,
    returns=responses.LinkPreviewResponse,
    errors=[403],
    is_unfinished=lambda response: response["state"] == "waiting",
    request_example={"content": f"Worth reading: {_PREVIEW.url}"},
    response_example={"state": "ready", "link_preview": serialize_shape(LINK_PREVIEW, _PREVIEW)},
    response_examples={"waiting": {"state": "waiting", "link_preview": None}},
)
def preview_link(caller: SignedIn, content: str) -> Json:
    """See a link preview before posting.

    The site requests the linked page, so call this only when the author asks for it. While the
    status is 202, repeat the call every second. The fetches count for your hourly limit, as those
    of your tweets do.
    """
    check_may_post(caller.viewer_id)
    preview = links.request_preview(content, user_id=caller.viewer_id)
    if isinstance(preview, LinkPreview):
        return {"state": "ready", "link_preview": serialize_shape(LINK_PREVIEW, as_card(preview))}
    return {"state": "waiting" if preview else "none", "link_preview": None}


def _serialize_upload(media: Media) -> Json:
    attachment = selectors.attachment_of(media).serialize()
    if media.state != State.READY:
        attachment |= {"url": None, "preview_url": None}
    return {"media": attachment | {"state": str(media.state), "error": media.error or None}}
