"""Reads the form of composer.html, and fills it in again."""

from collections.abc import Mapping
from contextlib import suppress
from hashlib import sha256
from typing import Any
from urllib.parse import urlencode

import orjson
from django.http import QueryDict

from accounts import operations as accounts
from common.errors import OUTAGES, Malformed, NotFound, ServiceError, Unauthenticated
from hydration.shapes import ATTRIBUTE_FIELDS, Json
from tweets import operations as tweets
from web import languages, uploading
from web.composer import TYPED, composer
from web.polls import check_poll, read_poll
from web.readers import check_readers, find_addressed, readers_of
from web.visitors import Request, was_locked


def read_part(request: Request, attached: list[Json]) -> Json:
    """The tweet in the API's fields, without audience and parent. Its files join `attached`."""
    said = request.POST
    uploading.attach_files(request, attached)
    uploading.describe(attached)
    poll = read_poll(said)
    check_poll(poll)
    options = {
        "quote_of": said.get("quote"),
        "content_warning": said.get("content_warning", "").strip(),
        "language": said.get("language"),
        "media_ids": [one["id"] for one in attached],
        "poll": poll,
        "sensitive": bool(attached and said.get("sensitive")),
    }
    content = said.get("content", "").replace("\r\n", "\n").strip()
    if said.get("visibility") == "mentioned":
        parent = _find_tweet(said.get("reply"), may_be_gone=True)
        check_readers(request, content, readers_of(parent) if parent else find_addressed(content))
    unshown = _read_unshown(said)
    if attached:  # the form shows the checkbox now
        unshown.pop("sensitive", None)
    chosen = {name: value for name, value in options.items() if value}
    return {"content": content} | unshown | chosen


def dump_unshown(request: Request, part: Json) -> str:
    """The attributes of a draft's part that the form cannot show, for its hidden field `unshown`.

    The form carries them, so they also survive if the draft is changed or deleted elsewhere.
    """
    shown = {name for name in TYPED if name in part}
    if not part.get("media_ids"):
        shown.discard("sensitive")  # its checkbox appears only beside attachments
    if languages.choose(request, part.get("language", "")) != part.get("language"):
        shown.discard("language")  # the menu lacks it, and shows "Other"
    unshown = {name: part[name] for name in ATTRIBUTE_FIELDS if name in part and name not in shown}
    return orjson.dumps(unshown).decode() if unshown else ""


def find_key(said: QueryDict, part: Json) -> str | None:
    """The key of the page and all that was typed make the idempotency key.

    So a form that is sent twice posts once, also if the first answer was an error, and a changed
    text is another tweet. Scripts send line breaks as LF, browsers as CRLF. A picture counts by its
    id alone.
    """
    fields = [pair for pair in said.items() if not pair[0].startswith(("file_", "alt_", "media_"))]
    text = urlencode(fields).replace("%0D%0A", "%0A") + ",".join(part.get("media_ids", ()))
    return sha256(text.encode()).hexdigest() if said.get("key") else None


def fill(
    request: Request, said: Mapping[str, Any], *, is_locked: bool | None, may_be_gone: bool = True
) -> Json:
    """The composer's context with these texts and tweets, but without pictures and poll."""
    return composer(
        request,
        reply_to=_find_tweet(said.get("reply"), may_be_gone),
        quoted=_find_tweet(said.get("quote"), may_be_gone),
        is_locked=is_locked,
        typed={name: said[name] for name in TYPED if name in said},
    )


def fill_again(
    request: Request, said: QueryDict, attached: list[Json], *, is_locked: bool | None = None
) -> Json:
    """The composer's context with all of a form that was refused, or could not be sent."""
    context = fill(request, said, is_locked=is_locked) | uploading.show_again(said, attached)
    if request.method == "POST" and "key" in said:
        context["key"] = said["key"]
    return context | {"poll": read_poll(said), "unshown": said.get("unshown", "")}


def ask_locked(request: Request) -> bool:
    try:
        return bool(accounts.get_user(str(request.viewer_id))["user"]["locked"])
    except Unauthenticated:
        raise
    except (ServiceError, *OUTAGES):  # people can write while accounts is down
        return was_locked(request)


def _read_unshown(said: QueryDict) -> Json:
    """Reads the result of `dump_unshown`. The operation validates the values."""
    with suppress(orjson.JSONDecodeError):
        if isinstance(values := orjson.loads(said.get("unshown") or "{}"), dict):
            return {name: value for name, value in values.items() if name in ATTRIBUTE_FIELDS}
    raise Malformed.of_field("unshown", "must be a JSON object")


def _find_tweet(tweet_id: str | None, may_be_gone: bool) -> Json | None:
    try:
        return tweets.get_thread(tweet_id, limit=1)["tweet"] if tweet_id else None
    except NotFound:
        if may_be_gone:
            return None
        raise
