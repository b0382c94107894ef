"""Reads the form of composer.html, and fills it in again."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from hashlib import sha256
from typing import Any, NamedTuple
from urllib.parse import urlencode

import orjson
from django.http import QueryDict

from accounts import operations as accounts
from common.errors import OUTAGES, Invalid, Malformed, NotFound, ServiceError, Unauthenticated
from hydration.shapes import ATTRIBUTE_FIELDS, Json
from tweets import operations as tweets
from web import languages, recipients, uploading
from web.composer import TYPED, composer
from web.polls import check_poll, read_poll
from web.recipients import Recipient
from web.visitors import Request, was_locked

_CHECK = "not sent yet: check the To line"


class Address(NamedTuple):
    """The parent, visibility and recipients of a form's tweet or thread."""

    reply_to: str  # empty for none
    visibility: str  # empty for the usual one
    to: Sequence[Recipient] = ()

    @property
    def recipient_ids(self) -> list[str]:
        return [one.id for one in self.to]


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
        "without_preview": bool(said.get("without_preview")),
    }
    content = said.get("content", "").replace("\r\n", "\n").strip()
    unshown = _read_unshown(said)
    if attached:  # the form shows the checkbox now
        unshown.pop("sensitive", None)
    chosen = {name: value for name, value in options.items() if value}
    return {"content": content} | unshown | chosen


def read_address(request: Request) -> Address:
    """Refuses a message with an empty To line. `fill_again` fills that from the text's names.

    A message that is not for the author of the answered tweet is no reply.
    """
    said, viewer_id = request.POST, request.viewer_id
    address = Address(said.get("reply", ""), said.get("visibility", ""))
    if address.visibility != "mentioned":
        return address
    address = address._replace(to=recipients.read_line(said, viewer_id))
    if not address.to:
        recipients.take_leading(said.get("content", ""), viewer_id)
        raise Invalid.of_field("check", _CHECK)
    parent = _find_tweet(address.reply_to, may_be_gone=True)
    is_reply = parent and parent["user_id"] in (str(viewer_id), *address.recipient_ids)
    return address if is_reply else address._replace(reply_to="")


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


def find_key(said: QueryDict, part: Json, address: Address) -> str | None:
    """The key of the page and all that was typed make the idempotency key.

    So a form that is sent twice posts once, also if the first answer was an error, and a changed
    text is another tweet. Scripts send line breaks as LF, browsers as CRLF. Pictures and recipients
    count by their ids alone.
    """
    by_id = ("file_", "alt_", "media_", recipients.FIELD)
    fields = [pair for pair in said.items() if not pair[0].startswith(by_id)]
    ids = [*part.get("media_ids", ()), *sorted(address.recipient_ids)]
    text = urlencode(fields).replace("%0D%0A", "%0A") + ",".join(ids)
    return sha256(text.encode()).hexdigest() if said.get("key") else None


def fill(
    request: Request,
    said: Mapping[str, Any],
    *,
    is_locked: bool | None,
    may_be_gone: bool = True,
    draft: Json | None = None,
) -> Json:
    """The composer's context with these texts and tweets, but without pictures and poll."""
    return composer(
        request,
        reply_to=_find_tweet(said.get("reply"), may_be_gone),
        quoted=_find_tweet(said.get("quote"), may_be_gone),
        is_locked=is_locked,
        typed={name: said[name] for name in TYPED if name in said},
        draft=draft,
    )


def fill_again(
    request: Request,
    said: QueryDict,
    attached: list[Json],
    *,
    is_locked: bool | None = None,
    draft: Json | None = None,
) -> Json:
    """The composer's context with all of a form that was refused, or could not be sent."""
    context = fill(request, said, is_locked=is_locked, draft=draft)
    context |= uploading.show_again(said, attached) | _fill_line(request, said)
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


def _fill_line(request: Request, said: QueryDict) -> Json:
    """The names that begin a message become its To line, if that is empty."""
    to, typed = recipients.read_ticked(said), said.get(recipients.TYPED, "")
    if said.get("visibility") == "mentioned" and not (to or typed.strip()):
        with suppress(ServiceError, *OUTAGES):
            to, content = recipients.take_leading(said.get("content", ""), request.viewer_id)
            return {"to": to, "content": content, "opening": ""}
    return {"to": to, "to_names": typed}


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
