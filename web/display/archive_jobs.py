"""Puts a member's exports and imports, which are stored in English, into the page's language."""

from django.utils.formats import number_format
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext, pgettext_lazy

from hydration.shapes import Json

_CONTENT_LABELS = {
    "tweets": gettext_lazy("Posts"),
    "follows": pgettext_lazy("noun", "Follows"),
    "blocks": pgettext_lazy("noun", "Blocks"),
    "mutes": pgettext_lazy("noun", "Mutes"),
    "bookmarks": gettext_lazy("Bookmarks"),
    "lists": gettext_lazy("Lists"),
    "domains": gettext_lazy("Domains"),
}


def describe_job(job: Json) -> Json:
    """Returns the job as `job.html` needs it."""
    error, download = job["error"], job["download"]
    return job | {
        "label": _CONTENT_LABELS.get(job["content"]) or pgettext("noun", "Archive"),
        "error": error and _(error),
        "size_label": download and _format_size(download["size"]),
    }


def translate_problem(problem: Json) -> Json:
    """Translates here, because a template's `_` would trust a file's own text as HTML."""
    where, cause = problem["where"], problem["cause"]
    return problem | {"where": _(where), "cause": _(cause)}


def _format_size(num_bytes: int) -> str:
    if num_bytes >= 10**9:
        text, unit = _("%(size)s GB"), 10**9
    elif num_bytes >= 10**6:
        text, unit = _("%(size)s MB"), 10**6
    else:
        text, unit = _("%(size)s kB"), 10**3
    return text % {"size": number_format(f"{num_bytes / unit:.1f}")}
