"""Puts a member's exports and imports, which are stored in English, into the page's language."""

import re
from datetime import date

from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext, pgettext_lazy

from hydration.shapes import Json
from web.display.sizes import format_size

_CONTENT_LABELS = {
    "tweets": gettext_lazy("Posts"),
    "follows": pgettext_lazy("noun", "Follows"),
    "blocks": pgettext_lazy("noun", "Blocks"),
    "mutes": pgettext_lazy("noun", "Mutes"),
    "bookmarks": gettext_lazy("Bookmarks"),
    "lists": gettext_lazy("Lists"),
    "domains": gettext_lazy("Domains"),
}
# The files inside an archive, without their extensions. All others hold posts.
_FILE_LABELS = {
    "messages": gettext_lazy("Messages"),
    "following_accounts": _CONTENT_LABELS["follows"],
    "blocked_accounts": _CONTENT_LABELS["blocks"],
    "muted_accounts": _CONTENT_LABELS["mutes"],
    "blocked_domains": _CONTENT_LABELS["domains"],
    "bookmarks": _CONTENT_LABELS["bookmarks"],
    "lists": _CONTENT_LABELS["lists"],
    "muted_words": gettext_lazy("Muted words"),
    "hashtags": gettext_lazy("Hashtags"),
    "notes": gettext_lazy("Notes"),
}
_TWEET_PATTERN = re.compile(r"(?:tweet|post)\s.*?(?:\sof\s(?P<day>\d{4}-\d\d-\d\d))?")
_LINE_PATTERN = re.compile(r"(?:(?P<file>.+)\.\w+, )?line (?P<line>\d+)")


def describe_job(job: Json) -> Json:
    """Returns the job as `job.html` needs it."""
    error, download = job["error"], job["download"]
    return job | {
        "label": _CONTENT_LABELS.get(job["content"]) or pgettext("noun", "Archive"),
        "error": error and _(error),
        "size_label": download and format_size(download["size"]),
    }


def translate_problem(problem: Json) -> Json:
    """Translates here, because a template's `_` would trust a file's own text as HTML."""
    where, cause = problem["where"], problem["cause"]
    return problem | {"where": _describe_place(where), "cause": _(cause)}


def _describe_place(where: str) -> str:
    """Replaces the ids and the names of files inside an archive, which members never see."""
    if tweet := _TWEET_PATTERN.fullmatch(where):
        if not tweet["day"]:
            return _("A post")
        return _("Post of %(day)s") % {"day": date_format(date.fromisoformat(tweet["day"]))}
    if place := _LINE_PATTERN.fullmatch(where):
        line = _("line %(line)s") % {"line": place["line"]}
        if not place["file"]:
            return line
        return f"{_FILE_LABELS.get(place['file'], _CONTENT_LABELS['tweets'])}, {line}"
    return _("the file")
