"""Reads and uploads the avatar and the header image of a profile form."""

from typing import Literal

from django.http import QueryDict

from common.errors import Invalid
from operations.json_types import User
from web.forms.uploading import find_preview_url, upload_file
from web.visitors import Request

_URL_FIELDS: dict[str, Literal["avatar_url", "header_url"]] = {
    "avatar": "avatar_url",
    "header": "header_url",
}


def read_images(form: QueryDict, user: User) -> dict[str, str]:
    """Returns the uploads' ids under "avatar" and "header", and sets their URLs in `user`.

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
    """Uploads the files of a form without JavaScript, and updates `image_ids` and `user`.

    The images are cropped around their centre.
    """
    errors = {}
    for purpose in request.FILES.keys() & _URL_FIELDS:
        try:
            upload = upload_file(request.FILES[purpose], purpose=purpose)
        except Invalid as error:
            errors[f"{purpose}_id"] = [error.message]
        else:
            image_ids[purpose] = upload["id"]
            user[_URL_FIELDS[purpose]] = upload["preview_url"]
    if errors:
        raise Invalid("", fields=errors)
