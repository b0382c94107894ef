"""The form fields for who may reply and quote."""

from collections.abc import Mapping
from typing import Any

from django.conf import settings
from django.template.loader import render_to_string
from django.utils.translation import gettext_lazy
from markupsafe import Markup

from common.languages import memoize_by_language
from grpc_services.domain.constants import EVERYONE
from web.display.audiences import PUBLIC_LABEL
from web.visitors import Defaults

POLICY_LABELS = {
    "reply_policy": {
        "everyone": PUBLIC_LABEL,
        "followers": gettext_lazy("Followers and people I mention"),
        "following": gettext_lazy("People I follow or mention"),
        "mentioned": gettext_lazy("Only people I mention"),
    },
    "quote_policy": {
        "everyone": PUBLIC_LABEL,
        "followers": gettext_lazy("My followers"),
        "nobody": gettext_lazy("Only me"),
    },
}


def read_policies(form: Mapping[str, Any]) -> dict[str, str]:
    """Returns the policies that the form sets. The operations validate them."""
    return {name: form[name] for name in POLICY_LABELS if form.get(name)}


def render_policy_fields(
    values: Mapping[str, Any], *, is_reply: bool = False, defaults: Defaults | None = None
) -> Markup:
    """Renders the menus. With `defaults`, each begins with an option that names its default."""
    names = ["quote_policy"] if is_reply else POLICY_LABELS
    selections = tuple(
        (name, values[name] if values.get(name) in POLICY_LABELS[name] else "") for name in names
    )
    default_policies = tuple(
        (name, policy if (policy := getattr(defaults, name)) in POLICY_LABELS[name] else EVERYONE)
        for name in names
        if defaults
    )
    return _render(selections, default_policies, settings.MEMBERS_ONLY)


@memoize_by_language(1024)
def _render(
    selections: tuple[tuple[str, str], ...],
    defaults: tuple[tuple[str, str], ...],
    members_only: bool,
) -> Markup:
    """Memoizes the HTML. `members_only` is part of the key, because it changes a label."""
    context = {
        "policies": dict(selections),
        "policy_labels": POLICY_LABELS,
        "defaults": dict(defaults),
    }
    return Markup(render_to_string("web/policy_fields.html", context))  # noqa: S704 Jinja2 escapes it
