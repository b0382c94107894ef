"""Uploads."""

import math
import time

from django.core.files import File

from common import uploads
from common.errors import Invalid
from common.media_limits import MAX_ALT_LENGTH
from common.text.lines import with_lf
from hydration.shapes import Json
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.media import MediaAttachment, show_attachment
from mastodon_api.params import Params, given
from media import operations as media

# Version 1 responds when a video is ready, and after this long at the latest.
_WAIT_SECONDS = 30
_POLL_SECONDS = 0.5


@endpoint("POST /api/v2/media", scope="write:media", takes_files=True)
def upload(call: Call) -> MediaAttachment:
    return _show(call, _receive(call), unfinished_status=202)


@endpoint("POST /api/v1/media", scope="write:media", takes_files=True)
def upload_and_wait(call: Call) -> MediaAttachment:
    uploaded = _receive(call)
    deadline = time.monotonic() + _WAIT_SECONDS
    while uploaded["state"] == "processing" and time.monotonic() < deadline:
        time.sleep(_POLL_SECONDS)
        uploaded = media.get_media(uploaded["id"])["media"]
    return _show(call, uploaded, unfinished_status=202)


@endpoint("GET /api/v1/media/<id:id>", scope="write:media")
def get(call: Call, id: str) -> MediaAttachment:
    return _show(call, media.get_media(id)["media"], unfinished_status=206)


@endpoint("PUT /api/v1/media/<id:id>", scope="write:media", takes_files=True)
def update(call: Call, id: str) -> MediaAttachment:
    return _show(
        call, _describe_in_scope(call, id, read_description(call.params)), unfinished_status=206
    )


def store(file: "File[bytes]", name: str, **options: str | None) -> Json:
    """Uploads the file. A refusal of the file names the parameter `name`."""
    try:
        with uploads.stored(file) as key:
            uploaded: Json = media.upload(key, **given(**options))["media"]
    except Invalid as error:
        if "file" not in error.fields:
            raise
        raise Invalid.of_field(name, error.fields["file"][0]) from None
    return uploaded


def read_description(params: Params) -> Json:
    """Validates the description early, because an edit saves it after changing the status."""
    text = params.clearable("description")
    if text and len(with_lf(text).strip()) > MAX_ALT_LENGTH:
        raise params.refuse("description", f"must have at most {MAX_ALT_LENGTH} characters")
    return given(alt=text, focus=_read_focus(params))


def describe(id: str, description: Json) -> Json:
    described: Json = media.update_media(id, **description)["media"]
    return described


def find_purpose(id: str) -> str | None:
    """Returns None for an upload that no status and no profile uses."""
    purpose: str | None = media.get_use(id)["purpose"]
    return purpose


def _describe_in_scope(call: Call, id: str, description: Json) -> Json:
    """The scope `write:media` alone changes no status and no profile."""
    if call.session and (purpose := find_purpose(id)):
        call.session.check_scope("write:statuses" if purpose == "tweet" else "write:accounts")
    return describe(id, description)


def _receive(call: Call) -> Json:
    """Stores the upload. Ignores `thumbnail`, because the server makes its own previews."""
    call.require_user()
    description = read_description(call.params)
    if "file" not in call.request.FILES:
        raise call.params.refuse("file", "must be a file")
    file = call.request.FILES.getlist("file")[-1]
    uploaded = store(
        file, "file", alt=description.pop("alt", None), idempotency_key=call.idempotency_key
    )
    return _describe_in_scope(call, uploaded["id"], description) if description else uploaded


def _read_focus(params: Params) -> Json | None:
    if (text := params.text("focus")) is None:
        return None
    try:
        x, y = map(float, text.split(","))
    except ValueError:
        x = y = math.nan
    if not (abs(x) <= 1 and abs(y) <= 1):
        raise params.refuse("focus", "must be two numbers from -1 to 1, such as 0.5,-0.25")
    return {"x": x, "y": y}


def _show(call: Call, uploaded: Json, *, unfinished_status: int) -> MediaAttachment:
    if uploaded["state"] == "failed":
        raise Invalid.of_field("file", uploaded["error"])
    if uploaded["state"] == "processing":
        call.status = unfinished_status
    return show_attachment(uploaded, call.site)
