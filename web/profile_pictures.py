"""The avatar and the header in a form."""

from django.http import QueryDict

from common.errors import Invalid
from hydration.shapes import Json
from web.uploading import find_preview, upload_file
from web.visitors import Request

_PICTURES = ("avatar", "header")


def read_pictures(typed: QueryDict, user: Json) -> dict[str, str]:
    """The ids of the form's uploads by purpose; "" removes one. `user` gets their previews."""
    chosen = {}
    for purpose in _PICTURES:
        if f"{purpose}_removed" in typed:
            chosen[purpose] = ""
        elif media_id := typed.get(f"{purpose}_id"):
            chosen[purpose], user[f"{purpose}_url"] = media_id, find_preview(media_id)
    return chosen


def upload_pictures(request: Request, chosen: dict[str, str], user: Json) -> None:
    """Adds the files that a browser without scripts sends. Their crop is centred."""
    refused = {}
    for purpose in request.FILES.keys() & _PICTURES:
        try:
            uploaded = upload_file(request.FILES[purpose], purpose=purpose)
        except Invalid as error:
            refused[f"{purpose}_id"] = [error.message]
        else:
            chosen[purpose], user[f"{purpose}_url"] = uploaded["id"], uploaded["preview_url"]
    if refused:
        raise Invalid("", fields=refused)
