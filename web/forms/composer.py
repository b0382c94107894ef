"""The context of the form in which users write a tweet."""

import random
from collections.abc import Mapping
from typing import NamedTuple

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from common.languages import memoize_by_language
from grpc_services.domain.constants import MAX_MESSAGE_LENGTH, POLICY_CHOICES, narrowest
from hydration.shapes import Json
from operations.json_types import Tweet
from web.display.audiences import PUBLIC_LABEL, UNLISTED_LABEL
from web.forms import languages, recipients
from web.forms.policies import render_policy_fields
from web.visitors import Defaults, Request, recall_defaults

# The label of each visibility, from the widest to the narrowest.
_AUDIENCE_LABELS = {
    "public": PUBLIC_LABEL,
    "unlisted": UNLISTED_LABEL,
    "followers": gettext_lazy("Followers"),
    "mentioned": gettext_lazy("Direct message"),
}
_AUDIENCE_EXPLANATIONS = {
    "public": gettext_lazy("Also in searches, in Explore and under its hashtags"),
    "unlisted": gettext_lazy("On your profile, by its link, and for your followers"),
    "followers": gettext_lazy("Only your followers, and the people you mention"),
    "mentioned": gettext_lazy("Only the people you send it to"),
}
FORM_FIELDS = (
    "content",
    "visibility",
    "content_warning",
    "language",
    "sensitive",
    "without_preview",
    *POLICY_CHOICES,
)


class Audience(NamedTuple):
    value: str
    name: str
    is_usual: bool  # whether it is the default option
    is_wider: bool  # whether it is wider than the audience of the restricted parent
    visibility: str = ""  # the visibility that the option stands for, even if its value is empty
    explanation: str = ""

    @property
    def icon_name(self) -> str:
        return {"": "eye", "mentioned": "envelope"}.get(self.visibility, self.visibility)


def composer_context(
    request: Request,
    *,
    reply_to: Tweet | None = None,
    quoted: Tweet | None = None,
    defaults: Defaults | None = None,
    values: Mapping[str, str] | None = None,
    draft: Json | None = None,
) -> Json:
    """Returns the context of composer.html. It does not query the database."""
    values = values or {}
    defaults = defaults or recall_defaults(request)
    audiences = _choose_audiences(reply_to, draft, defaults.is_locked)
    default = next(audience for audience in audiences if audience.is_usual)
    selection = next(
        (audience for audience in audiences if audience.value == values.get("visibility")), default
    )
    autosave_key = (
        f"reply-{reply_to['id']}" if reply_to else f"quote-{quoted['id']}" if quoted else "new"
    )
    return {
        "reply_to": reply_to,
        "quoted": quoted,
        "label": _("Post your reply") if reply_to else _("What is happening?"),
        "autosave": autosave_key,  # the name under which the browser saves the text
        "draft": None,
        "offers_preview": settings.LINK_PREVIEWS and not quoted,
        "initial_mentions": _initial_mentions(reply_to, request.viewer_id) if reply_to else "",
        "to": recipients.from_parent(reply_to, request.viewer_id) if reply_to else (),
        "message_length": MAX_MESSAGE_LENGTH,
        "tweet_length": settings.TWEET_LENGTH,
        # The key makes a repeated submission idempotent. It must be unique, but not secret.
        "key": f"{random.getrandbits(64):016x}",
        "audiences": audiences,
        "chosen_audience": selection,
        "policy_fields": render_policy_fields(values, is_reply=bool(reply_to), defaults=defaults),
        "languages": languages.render_options(
            languages.choose(request, values.get("language")), languages.of_browser(request)
        ),
        # A new reply inherits its parent's content warning, but a saved draft does not.
        "content_warning": reply_to["content_warning"] or "" if reply_to and not draft else "",
        **values,
    }


def _choose_audiences(
    reply_to: Tweet | None, draft: Json | None, is_locked: bool
) -> tuple[Audience, ...]:
    """Returns the audience options. A draft's default is capped by its `widest_visibility`."""
    widest = draft["widest_visibility"] if draft else None
    if draft and draft["reply_to"] and not (reply_to or widest or draft["visibility"]):
        return _list_audiences_without_default()
    return _list_audiences(
        reply_to["visibility"] if reply_to else "public",
        widest or "public",
        is_locked,
        settings.MEMBERS_ONLY,
    )


def _list_audiences_without_default() -> tuple[Audience, ...]:
    """Builds the options for a draft reply whose parent is gone, so that its default is unknown.

    The API refuses to save such a draft until the user chooses an audience.
    """
    return (
        Audience("", _("Choose who can see it"), is_usual=True, is_wider=False),
        *(_make_audience(visibility) for visibility in _AUDIENCE_LABELS),
    )


def _make_audience(visibility: str) -> Audience:
    return Audience(
        value=visibility,
        name=str(_AUDIENCE_LABELS[visibility]),
        is_usual=False,
        is_wider=False,
        visibility=visibility,
        explanation=str(_AUDIENCE_EXPLANATIONS[visibility]),
    )


@memoize_by_language(256)
def _list_audiences(
    parent_visibility: str, widest: str, is_locked: bool, members_only: bool
) -> tuple[Audience, ...]:
    """Builds the audience options, and marks the default option.

    A public or unlisted default option has an empty value, so that the tweets service can narrow
    the visibility if the account has been locked in the meantime. A tweet is never visible to more
    people than its option's label says, even if `is_locked` is out of date. `members_only` is part
    of the key, because it changes two labels.
    """
    rank = list(_AUDIENCE_LABELS).index
    default = narrowest(parent_visibility, widest, "followers" if is_locked else "public")
    is_private = rank(parent_visibility) >= rank("followers")
    return tuple(
        _make_audience(value)._replace(
            value="" if value == default and rank(value) < rank("followers") else value,
            is_usual=value == default,
            is_wider=is_private and rank(value) < rank(parent_visibility),
        )
        for value in _AUDIENCE_LABELS
    )


def _initial_mentions(reply_to: Tweet, viewer_id: int | None) -> str:
    """Returns the parent's mentions, leaving out the viewer and the parent's author.

    A reply to a direct message has these users in its To line instead.
    """
    if reply_to["visibility"] == "mentioned":
        return ""
    excluded_ids = (str(viewer_id), reply_to["user_id"])
    mentions = reply_to["entities"]["mentions"]
    names = {mention["username"] for mention in mentions if mention["user_id"] not in excluded_ids}
    return "".join(f"@{name} " for name in sorted(names))
