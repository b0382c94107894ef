"""The options of the composer's menu of audiences."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from django.conf import settings
from django.template.loader import render_to_string
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from markupsafe import Markup

from common.languages import memoize_by_language
from grpc_services.domain.constants import GROUP, narrowest
from hydration.shapes import Json
from operations.json_types import GroupSummary, Tweet
from web.display.audiences import PUBLIC_LABEL, UNLISTED_LABEL

# The value of a form whose group is no longer offered. Such a form is refused.
UNCHOSEN = "choose"
_GROUP_PATTERN = re.compile(r"group:([0-9]+)")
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


class Audience(NamedTuple):
    value: str
    name: str
    is_usual: bool = False  # whether it is the default option
    is_wider: bool = False  # whether it is wider than the audience of the restricted parent
    visibility: str = ""  # the visibility that the option stands for, even if its value is empty
    explanation: str = ""

    @property
    def icon_name(self) -> str:
        return {"": "eye", "mentioned": "envelope"}.get(self.visibility, self.visibility)


def format_group(group_id: str) -> str:
    """Returns the value of the field `visibility` that stands for the group."""
    return f"group:{group_id}"


def parse_group(value: str) -> str:
    """Returns the id of the group that the value stands for, or an empty string."""
    match = _GROUP_PATTERN.fullmatch(value)
    return match[1] if match else ""


def make_group_audience(group: GroupSummary) -> Audience:
    explanation = _explain_group(group["is_closed"])
    value = format_group(group["id"])
    return Audience(value, group["name"], visibility=GROUP, explanation=explanation)


@memoize_by_language(2)
def _explain_group(is_closed: bool) -> str:
    if is_closed:
        return _("Only the members of this group")
    return _("In this open group, which every account here can read")


def list_audiences(
    reply_to: Tweet | None, draft: Json | None, groups: Sequence[GroupSummary], *, is_locked: bool
) -> tuple[Audience, ...]:
    """Returns the options. A draft's default is capped by its `widest_visibility`."""
    widest = draft["widest_visibility"] if draft else None
    is_default_unknown = (
        draft
        and draft["reply_to"]
        and not (reply_to or widest or draft["visibility"] or draft["group_id"])
    )
    if is_default_unknown:
        # The parent is gone. The API refuses to save the draft until the user chooses an audience.
        question = Audience("", _("Choose who can see it"), is_usual=True)
        audiences = (question, *map(_make_audience, _AUDIENCE_LABELS))
    else:
        parent_visibility = reply_to["visibility"] if reply_to else "public"
        audiences = _list_visibilities(
            parent_visibility, widest or "public", is_locked, settings.MEMBERS_ONLY
        )
    return audiences if reply_to else (*audiences, *map(make_group_audience, groups))


def select(audiences: Sequence[Audience], value: str | None) -> Audience:
    """Returns the option with the value. A text for a group never falls back to the default.

    The result is a new option if the user must choose.
    """
    if chosen := next((audience for audience in audiences if audience.value == value), None):
        return chosen
    if value and (value == UNCHOSEN or parse_group(value)):
        return Audience(UNCHOSEN, _("Choose who can see it"))
    return next(audience for audience in audiences if audience.is_usual)


@memoize_by_language(256)
def render_menu(audiences: tuple[Audience, ...], chosen: Audience, names_group: bool) -> Markup:
    """Memoizes the HTML. With `names_group`, a group's option changes the button's label."""
    context = {"audiences": audiences, "chosen_audience": chosen, "names_group": names_group}
    return Markup(render_to_string("web/audience.html", context))  # noqa: S704 Jinja2 escapes it


def _make_audience(visibility: str) -> Audience:
    return Audience(
        value=visibility,
        name=str(_AUDIENCE_LABELS[visibility]),
        visibility=visibility,
        explanation=str(_AUDIENCE_EXPLANATIONS[visibility]),
    )


@memoize_by_language(256)
def _list_visibilities(
    parent_visibility: str, widest: str, is_locked: bool, members_only: bool
) -> tuple[Audience, ...]:
    """Builds the options other than groups, and marks the default option.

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
