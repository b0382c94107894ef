"""Parses the form of composer.html, and builds the context for redisplaying it."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from hashlib import sha256
from typing import Any, NamedTuple
from urllib.parse import urlencode

import orjson
from django.http import QueryDict
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import OUTAGES, Invalid, Malformed, NotFound, ServiceError, Unauthenticated
from hydration.shapes import Json
from hydration.shapes.tweets import ATTRIBUTE_FIELDS
from operations.responses import ThreadPage
from tweets import operations as tweets
from web.forms import audiences, languages, recipients, uploading
from web.forms.composer import FORM_FIELDS, composer_context
from web.forms.policies import read_policies
from web.forms.polls import check_poll, read_poll
from web.forms.recipients import Recipient
from web.lookups import find_own_groups
from web.pages.version import VERSION_FIELD
from web.visitors import Defaults, Request, recall_defaults


class Destination(NamedTuple):
    """The parent and the audience of a form's tweet or thread."""

    reply_to: str  # empty if the tweet is not a reply
    visibility: str  # empty for the default, and in a group
    to: Sequence[Recipient] = ()
    group_id: str = ""

    @property
    def may_leave_site(self) -> bool:
        """Returns whether a mention can address somebody on another server."""
        return not (self.to or self.group_id)

    @property
    def recipient_ids(self) -> list[str]:
        return [recipient.id for recipient in self.to]


def read_post(request: Request, attachments: list[Json]) -> Json:
    """Returns the form's tweet as API arguments, without its audience and parent.

    It also saves the attachments' alt texts.
    """
    form = request.POST
    uploading.save_alt_texts(attachments)
    poll = read_poll(form)
    check_poll(poll)
    options = {
        "quote_of": form.get("quote"),
        "content_warning": form.get("content_warning", "").strip(),
        "language": form.get("language"),
        "media_ids": [attachment["id"] for attachment in attachments],
        "poll": poll,
        "sensitive": bool(attachments and form.get("sensitive")),
        "without_preview": bool(form.get("without_preview")),
    }
    content = form.get("content", "").replace("\r\n", "\n").strip()
    hidden_attributes = _read_hidden_attributes(form)
    if attachments:  # the "sensitive" checkbox is visible, so its value takes precedence
        hidden_attributes.pop("sensitive", None)
    filled_options = {name: value for name, value in options.items() if value}
    return {"content": content} | hidden_attributes | filled_options | read_policies(form)


def read_destination(request: Request) -> Destination:
    """Returns the parent and the audience that the form specifies.

    Raises `Invalid` for a direct message with an empty To line. `resubmission_context` then fills
    the To line with the usernames at the start of the text, for the user to check.

    A direct message whose recipients do not include the parent's author is posted without a parent.
    """
    form, viewer_id = request.POST, request.viewer_id
    destination = Destination(form.get("reply", ""), form.get("visibility", ""))
    if destination.visibility == audiences.UNCHOSEN:
        raise Invalid.of_field("visibility", _("must be chosen"))
    if group_id := audiences.parse_group(destination.visibility):
        return destination._replace(visibility="", group_id=group_id)
    if destination.visibility != "mentioned":
        return destination
    destination = destination._replace(to=recipients.read_to_line(form, viewer_id))
    if not destination.to:
        # Called only as a check: it raises a more specific error if it finds no recipients.
        recipients.split_leading_names(form.get("content", ""), viewer_id)
        raise Invalid.of_field("check", _("not sent yet: check the To line"))
    parent = _find_thread(destination.reply_to, may_be_gone=True)
    is_reply = parent and parent["tweet"]["user_id"] in (str(viewer_id), *destination.recipient_ids)
    return destination if is_reply else destination._replace(reply_to="")


def dump_hidden_attributes(request: Request, post: Json) -> str:
    """Returns the attributes of a draft's post that the form cannot show, for a hidden field.

    They are submitted with the form, so they are preserved even if the draft is changed or deleted
    elsewhere.
    """
    visible_fields = {name for name in FORM_FIELDS if name in post}
    if not post.get("media_ids"):
        visible_fields.discard("sensitive")  # its checkbox appears only beside attachments
    if languages.choose(request, post.get("language", "")) != post.get("language"):
        visible_fields.discard("language")  # the menu lacks this language, and shows "Other"
    hidden_attributes = {
        name: post[name] for name in ATTRIBUTE_FIELDS if name in post and name not in visible_fields
    }
    return orjson.dumps(hidden_attributes).decode() if hidden_attributes else ""


def make_idempotency_key(form: QueryDict, post: Json, destination: Destination) -> str | None:
    """Derives the idempotency key from the form's own key and all its values.

    A form that is sent twice therefore posts once, even if the first response was an error, while a
    changed text makes another tweet. Line breaks are normalized, because scripts send LF and
    browsers send CRLF. Attachments and recipients contribute only their ids to the key.
    """
    ignored_prefixes = ("file_", "alt_", "media_", recipients.CHECKBOX_FIELD, VERSION_FIELD)
    fields = [pair for pair in form.items() if not pair[0].startswith(ignored_prefixes)]
    ids = [*post.get("media_ids", ()), *sorted(destination.recipient_ids)]
    text = urlencode(fields).replace("%0D%0A", "%0A") + ",".join(ids)
    return sha256(text.encode()).hexdigest() if form.get("key") else None


def form_context(
    request: Request,
    form: Mapping[str, Any],
    *,
    defaults: Defaults | None,
    may_be_gone: bool = True,
    draft: Json | None = None,
) -> Json:
    """Returns the composer's context with the form's texts, but without attachments and poll."""
    parent = _find_thread(form.get("reply"), may_be_gone)
    quoted = _find_thread(form.get("quote"), may_be_gone)
    refusal = quoted["quote_refusal"] if quoted else None
    if parent and form.get("visibility") != "mentioned":
        refusal = refusal or parent["reply_refusal"]
    return {"refusal": refusal} | composer_context(
        request,
        reply_to=parent["tweet"] if parent else None,
        quoted=quoted["tweet"] if quoted else None,
        defaults=defaults,
        values={name: form[name] for name in FORM_FIELDS if name in form},
        draft=draft,
        groups=() if parent else [group for group in find_own_groups() if not group["is_archived"]],
        group_id=audiences.parse_group(audiences.format_group(form.get("group", ""))),
    )


def resubmission_context(
    request: Request,
    form: QueryDict,
    attachments: list[Json],
    *,
    defaults: Defaults | None = None,
    draft: Json | None = None,
) -> Json:
    """Returns the composer's context with all values of a rejected or unsent form."""
    context = form_context(request, form, defaults=defaults, draft=draft)
    context |= uploading.attachments_context(form, attachments) | _to_line_context(request, form)
    if "key" in form:
        context["key"] = form["key"]
    return context | {"poll": read_poll(form), "unshown": form.get("unshown", "")}


def fetch_defaults(request: Request) -> Defaults:
    try:
        return Defaults.of(accounts.get_account()["user"])
    except Unauthenticated:
        raise
    except (ServiceError, *OUTAGES):  # users can post while the accounts service is down
        return recall_defaults(request)


def _to_line_context(request: Request, form: QueryDict) -> Json:
    """Returns the context of the To line.

    If a direct message has an empty To line, the usernames that begin its text are moved there.
    """
    to, typed_names = recipients.read_ticked(form), form.get(recipients.NAMES_FIELD, "")
    if form.get("visibility") == "mentioned" and not (to or typed_names.strip()):
        with suppress(ServiceError, *OUTAGES):
            to, content = recipients.split_leading_names(
                form.get("content", ""), request.viewer_id, may_fetch=False
            )
            return {"to": to, "content": content, "initial_mentions": ""}
    return {"to": to, "to_names": typed_names}


def _read_hidden_attributes(form: QueryDict) -> Json:
    """Reads the result of `dump_hidden_attributes`. The operation validates the values."""
    with suppress(orjson.JSONDecodeError):
        if isinstance(values := orjson.loads(form.get("unshown") or "{}"), dict):
            return {name: value for name, value in values.items() if name in ATTRIBUTE_FIELDS}
    raise Malformed.of_field("unshown", _("must be a JSON object"))


def _find_thread(tweet_id: str | None, may_be_gone: bool) -> ThreadPage | None:
    try:
        return tweets.get_thread(tweet_id, limit=1) if tweet_id else None
    except NotFound:
        if may_be_gone:
            return None
        raise
