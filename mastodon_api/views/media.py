"""Uploads."""

import math
import time

from django.core.files import File

from common.errors import Invalid
from common.limits.media import MAX_ALT_LENGTH
from common.storage import uploads
from common.text.lines import with_lf
from hydration.shapes import Json
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.media import MediaAttachment, serialize_attachment
from mastodon_api.params import Params, without_none
from media import operations as media
from operations.json_types import Upload

# `POST /api/v1/media` waits until a video is ready, but at most this long.
_MAX_WAIT_SECONDS = 30
_POLL_SECONDS = 0.5


@endpoint("POST /api/v2/media", scope="write:media", takes_files=True)
def upload(call: Call) -> MediaAttachment:
    return _serialize_upload(call, _receive(call), unfinished_status=202)


@endpoint("POST /api/v1/media", scope="write:media", takes_files=True)
def upload_and_wait(call: Call) -> MediaAttachment:
    uploaded = _receive(call)
    deadline = time.monotonic() + _MAX_WAIT_SECONDS
    while uploaded["state"] == "processing" and time.monotonic() < deadline:
        time.sleep(_POLL_SECONDS)
        uploaded = media.get_media(uploaded["id"])["media"]
    return _serialize_upload(call, uploaded, unfinished_status=202)


@endpoint("GET /api/v1/media/<id:id>", scope="write:media")
def get(call: Call, id: str) -> MediaAttachment:
    return _serialize_upload(call, media.get_media(id)["media"], unfinished_status=206)


@endpoint("PUT /api/v1/media/<id:id>", scope="write:media", takes_files=True)
def update(call: Call, id: str) -> MediaAttachment:
    return _serialize_upload(
        call,
        _save_description_if_allowed(call, id, read_description(call.params)),
        unfinished_status=206,
    )


def store(file: File[bytes], name: str, **options: str | None) -> Upload:
    """Uploads the file. If it is refused, the error refers to the parameter `name`."""
    try:
        with uploads.stored(file) as key:  # without its name, the file cannot be a document
            uploaded = media.upload(key, **without_none(**options))["media"]
    except Invalid as error:
        if "file" not in error.fields:
            raise
        raise Invalid.of_field(name, error.fields["file"][0]) from None
    return uploaded


def read_description(params: Params) -> Json:
    """Reads and validates an upload's alt text and focus.

    They are validated here because an edit saves them only after it has changed the status.
    """
    text = "" if params.is_null("description") else params.clearable("description")
    if text and len(with_lf(text).strip()) > MAX_ALT_LENGTH:
        raise params.error("description", f"must have at most {MAX_ALT_LENGTH} characters")
    return without_none(alt=text, focus=_read_focus(params))


def save_description(id: str, description: Json) -> Upload:
    return media.update_media(id, **description)["media"]


def find_purpose(id: str) -> str | None:
    """Returns the upload's purpose if a status or a profile uses it, and otherwise None."""
    purpose: str | None = media.get_use(id)["purpose"]
    return purpose


def _save_description_if_allowed(call: Call, id: str, description: Json) -> Upload:
    """Saves an upload's alt text and focus.

    If a status or a profile already uses the upload, `write:media` is not enough: the app also
    needs the scope to change that status or profile.
    """
    if call.session and (purpose := find_purpose(id)):
        call.session.check_scope("write:statuses" if purpose == "tweet" else "write:accounts")
    return save_description(id, description)


def _receive(call: Call) -> Upload:
    """Stores the upload. Ignores `thumbnail`, because the server makes its own previews."""
    call.require_user()
    description = read_description(call.params)
    if "file" not in call.request.FILES:
        raise call.params.error("file", "must be a file")
    file = call.request.FILES.getlist("file")[-1]
    uploaded = store(
        file, "file", alt=description.pop("alt", None), idempotency_key=call.idempotency_key
    )
    return (
        _save_description_if_allowed(call, uploaded["id"], description) if description else uploaded
    )


def _read_focus(params: Params) -> Json | None:
    if (text := params.text("focus")) is None:
        return None
    try:
        x, y = map(float, text.split(","))
    except ValueError:
        x = y = math.nan
    if not (abs(x) <= 1 and abs(y) <= 1):
        raise params.error("focus", "must be two numbers from -1 to 1, such as 0.5,-0.25")
    return {"x": x, "y": y}


def _serialize_upload(call: Call, uploaded: Upload, *, unfinished_status: int) -> MediaAttachment:
    if uploaded["state"] == "failed":
        raise Invalid.of_field("file", uploaded["error"] or "")
    if uploaded["state"] == "processing":
        call.status = unfinished_status
    return serialize_attachment(uploaded, call.site)
