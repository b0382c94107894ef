"""The avatar and the header in a form."""

from django.http import QueryDict

from common.errors import Invalid
from hydration.shapes import Json
from web.uploading import find_preview_url, upload_file
from web.visitors import Request

_PURPOSES = ("avatar", "header")


def read_images(form: QueryDict, user: Json) -> dict[str, str]:
    """Returns the uploads' ids by purpose, and sets their preview URLs in `user`.

    An empty id removes the image.
    """
    image_ids = {}
    for purpose in _PURPOSES:
        if f"{purpose}_removed" in form:
            image_ids[purpose] = ""
        elif media_id := form.get(f"{purpose}_id"):
            image_ids[purpose], user[f"{purpose}_url"] = media_id, find_preview_url(media_id)
    return image_ids


def upload_images(request: Request, image_ids: dict[str, str], user: Json) -> None:
    """Adds the files that a browser without scripts sends. Their crop is centred."""
    errors = {}
    for purpose in request.FILES.keys() & _PURPOSES:
        try:
            uploaded = upload_file(request.FILES[purpose], purpose=purpose)
        except Invalid as error:
            errors[f"{purpose}_id"] = [error.message]
        else:
            image_ids[purpose], user[f"{purpose}_url"] = uploaded["id"], uploaded["preview_url"]
    if errors:
        raise Invalid("", fields=errors)
