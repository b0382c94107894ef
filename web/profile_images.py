"""The avatar and the header in a form."""

from typing import Literal

from django.http import QueryDict

from common.errors import Invalid
from operations.json_types import User
from web.uploading import find_preview_url, upload_file
from web.visitors import Request

_URL_FIELDS: dict[str, Literal["avatar_url", "header_url"]] = {
    "avatar": "avatar_url",
    "header": "header_url",
}


def read_images(form: QueryDict, user: User) -> dict[str, str]:
    """Returns the uploads' ids by purpose, and sets their preview URLs in `user`.

    An empty id removes the image.
    """
    image_ids = {}
    for purpose in _URL_FIELDS:
        if f"{purpose}_removed" in form:
            image_ids[purpose] = ""
        elif media_id := form.get(f"{purpose}_id"):
            image_ids[purpose] = media_id
            user[_URL_FIELDS[purpose]] = find_preview_url(media_id)
    return image_ids


def upload_images(request: Request, image_ids: dict[str, str], user: User) -> None:
    """Adds the files that a browser without scripts sends. Their crop is centred."""
    errors = {}
    for purpose in request.FILES.keys() & _URL_FIELDS:
        try:
            uploaded = upload_file(request.FILES[purpose], purpose=purpose)
        except Invalid as error:
            errors[f"{purpose}_id"] = [error.message]
        else:
            image_ids[purpose] = uploaded["id"]
            user[_URL_FIELDS[purpose]] = uploaded["preview_url"]
    if errors:
        raise Invalid("", fields=errors)
