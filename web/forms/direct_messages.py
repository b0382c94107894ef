"""Sends the direct message in a chat's form."""

from hashlib import sha256

import orjson
from django.http import QueryDict
from django.utils.translation import gettext as _

from common.errors import Invalid
from common.field_errors import name_problem
from hydration.shapes import Json
from operations.json_types import Tweet
from tweets import operations as tweets
from web.forms import uploading


def send_message(form: QueryDict, recipient_ids: list[str], attachments: list[Json]) -> Tweet:
    """Sends the form's direct message. Submitting the same form twice sends it only once."""
    uploading.save_alt_texts(attachments)
    content = form.get("content", "").replace("\r\n", "\n").strip()
    if not content and not attachments:
        raise Invalid(_("write a message, or add a file"))
    options: Json = {"recipient_ids": recipient_ids}
    if attachments:
        options |= {
            "media_ids": [attachment["id"] for attachment in attachments],
            "sensitive": "sensitive" in form,
        }
    key = form.get("key") and sha256(orjson.dumps([form["key"], content, options])).hexdigest()
    try:
        tweet = tweets.post(content, idempotency_key=key or None, **options)["tweet"]
    except Invalid as error:
        if "content" in error.fields:
            raise Invalid(name_problem(_("the message"), error.fields["content"][0])) from error
        if any(field.startswith("recipient_ids[") for field in error.fields):
            raise Invalid(_("somebody in this chat can't get your messages now")) from error
        raise
    return tweet
