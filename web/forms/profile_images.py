"""Reads and uploads the avatar and the header image of a profile form."""

from typing import Literal

from django.http import QueryDict

from common.errors import Invalid
from hydration.shapes import Json
from operations.json_types import User
from web.forms.uploading import find_preview_and_name, upload_file
from web.visitors import Request

_URL_FIELDS: dict[str, Literal["avatar_url", "header_url"]] = {
    "avatar": "avatar_url",
    "header": "header_url",
}


class ProfileImages:
    """The images that the visitor has chosen in a profile form."""

    def __init__(self, form: QueryDict, user: User) -> None:
        # The uploads' ids under "avatar" and "header". An empty id removes the image.
        self.ids: dict[str, str] = {}
        self.preview = user.copy()  # the user with the URLs of the chosen images
        for purpose in _URL_FIELDS:
            if f"{purpose}_removed" in form:
                self.ids[purpose] = ""
            elif media_id := form.get(f"{purpose}_id"):
                self._choose(purpose, media_id, find_preview_and_name(media_id)["preview_url"])

    def upload(self, request: Request) -> None:
        """Uploads and chooses the files of a form without JavaScript.

        The images are cropped around their centre.
        """
        errors = {}
        for purpose in request.FILES.keys() & _URL_FIELDS:
            try:
                upload = upload_file(request.FILES[purpose], purpose=purpose)
            except Invalid as error:
                errors[f"{purpose}_id"] = [error.message]
            else:
                self._choose(purpose, upload["id"], upload["preview_url"])
        if errors:
            raise Invalid("", fields=errors)

    def as_changes(self) -> Json:
        """Returns the arguments for `accounts.update_profile`."""
        return {f"{purpose}_id": id for purpose, id in self.ids.items()}

    def _choose(self, purpose: str, media_id: str, preview_url: str | None) -> None:
        self.ids[purpose] = media_id
        self.preview[_URL_FIELDS[purpose]] = preview_url
