"""The context of the form in which users write a tweet."""

import random
from collections.abc import Mapping, Sequence
from functools import partial

from django.conf import settings
from django.utils.translation import gettext as _

from grpc_services.domain.constants import MAX_MESSAGE_LENGTH, POLICY_CHOICES
from hydration.shapes import Json
from operations.json_types import GroupSummary, Tweet
from web.forms import audiences, languages, recipients
from web.forms.policies import render_policy_fields
from web.visitors import Defaults, Request, recall_defaults

FORM_FIELDS = (
    "content",
    "visibility",
    "content_warning",
    "language",
    "sensitive",
    "without_preview",
    *POLICY_CHOICES,
)


def composer_context(
    request: Request,
    *,
    reply_to: Tweet | None = None,
    quoted: Tweet | None = None,
    defaults: Defaults | None = None,
    values: Mapping[str, str] | None = None,
    draft: Json | None = None,
    groups: Sequence[GroupSummary] = (),
    group_id: str = "",
) -> Json:
    """Returns the context of composer.html. It does not query the database.

    The menu offers `groups`. It offers only the group `group_id` if that is among them, or only
    the group of `reply_to`.
    """
    values = values or {}
    defaults = defaults or recall_defaults(request)
    fixed_group = _find_fixed_group(reply_to, groups, group_id)
    if fixed_group:
        selection = audiences.make_group_audience(fixed_group)
        options: tuple[audiences.Audience, ...] = ()
    else:
        options = audiences.list_audiences(reply_to, draft, groups, is_locked=defaults.is_locked)
        value = audiences.format_group(group_id) if group_id else values.get("visibility")
        selection = audiences.select(options, value)
    if selection not in options:
        options = (selection, *options)
    return {
        "reply_to": reply_to,
        "quoted": quoted,
        "label": _("Post your reply") if reply_to else _("What is happening?"),
        "autosave": _name_autosave(reply_to, quoted, group_id),
        "draft": None,
        "offers_preview": settings.LINK_PREVIEWS and not quoted,
        "initial_mentions": _initial_mentions(reply_to, request.viewer_id) if reply_to else "",
        "to": recipients.from_parent(reply_to, request.viewer_id) if reply_to else (),
        "message_length": MAX_MESSAGE_LENGTH,
        "tweet_length": settings.TWEET_LENGTH,
        # The key makes a repeated submission idempotent. It must be unique, but not secret.
        "key": f"{random.getrandbits(64):016x}",
        "audience_menu": partial(audiences.render_menu, options, selection),
        "fixed_group": fixed_group,
        "chosen_audience": selection,
        "policy_fields": render_policy_fields(values, is_reply=bool(reply_to), defaults=defaults),
        "languages": languages.render_options(
            languages.choose(request, values.get("language")), languages.of_browser(request)
        ),
        # A new reply inherits its parent's content warning, but a saved draft does not.
        "content_warning": reply_to["content_warning"] or "" if reply_to and not draft else "",
        **values,
    }


def _find_fixed_group(
    reply_to: Tweet | None, groups: Sequence[GroupSummary], group_id: str
) -> GroupSummary | None:
    if reply_to:
        return reply_to.get("group")
    return next((group for group in groups if group["id"] == group_id), None)


def _name_autosave(reply_to: Tweet | None, quoted: Tweet | None, group_id: str) -> str:
    """Returns the name under which the browser saves the text."""
    if reply_to:
        return f"reply-{reply_to['id']}"
    if quoted:
        return f"quote-{quoted['id']}"
    return f"group-{group_id}" if group_id else "new"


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
