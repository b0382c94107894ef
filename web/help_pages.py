"""Renders the members' help, whose pages in `help/` are Markdown with Jinja.

This module reads no settings, so that `deploy/manual.py` can use it without Django.
"""

import re
from dataclasses import dataclass
from datetime import timedelta
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from jinja2 import Environment, FileSystemLoader, StrictUndefined
from markdown_it import MarkdownIt

from web.help_limits import LIMITS

FOLDER = Path(__file__).parent / "help"


class Topic(NamedTuple):
    title: str
    icon: str
    summary: str


TOPICS = {
    "getting-started": Topic("Getting started", "home", "Joining, first steps, your home screen"),
    "writing": Topic("Writing", "pen", "Threads, pictures, polls, drafts and edits"),
    "who-sees-what": Topic("Who sees what", "eye", "Audiences, followers, replies and quotes"),
    "reading": Topic("Reading and searching", "search", "Home, lists, search operators and keys"),
    "messages": Topic("Messages", "envelope", "Chats, and who else can read them"),
    "notifications": Topic(
        "Notifications", "bell", "Pushes, e-mails, and the filter for strangers"
    ),
    "blocking": Topic(
        "Blocking, muting and reporting", "flag", "Unwanted people or words, appeals"
    ),
    "logging-in": Topic("Logging in", "lock", "Lost access, two-step log-in and sessions"),
    "apps": Topic("Phone apps", "link", "Connect an app, or remove one"),
    "other-servers": Topic("Other servers", "people", "Talk with people on Mastodon and elsewhere"),
    "your-data": Topic("Your data", "download", "Download, import or delete it"),
}


@dataclass(frozen=True, kw_only=True)
class Site:
    """Everything about a site that changes its help."""

    name: str
    host: str
    registration: str
    members_only: bool
    federates: bool
    post_length: int
    link_previews: bool
    push: bool
    sends_email: bool
    session_days: int
    password_login: bool
    sso_name: str  # empty without single sign-on
    sso_admits_members: bool
    sso_days: int


class Page(NamedTuple):
    html: str  # without the title
    sections: tuple[tuple[str, str], ...]  # the anchor and the heading of each


def list_topics(*, federates: bool) -> dict[str, Topic]:
    return {name: topic for name, topic in TOPICS.items() if federates or name != "other-servers"}


def _format_value(value: object) -> str:
    """Formats each `{{ value }}` for Markdown. Character references keep a text from being markup.

    Markdown does not decode them between backticks, so a page must not put a value there.
    """
    if isinstance(value, timedelta):
        return _format_duration(value)
    if isinstance(value, int):
        return f"{value:,}"
    return re.sub(r"[^\w ]|_|^ | $", lambda match: f"&#{ord(match[0])};", str(value))


def _format_duration(duration: timedelta) -> str:
    minutes = duration // timedelta(minutes=1)
    if minutes % 60:
        return f"{minutes} minutes"
    if duration.days > 1 and not duration.seconds:
        return f"{duration.days} days"
    return "an hour" if minutes == 60 else f"{minutes // 60} hours"


_jinja = Environment(
    loader=FileSystemLoader(FOLDER),
    undefined=StrictUndefined,
    finalize=_format_value,
    autoescape=False,  # noqa: S701 `_format_value` escapes more than HTML needs
)
_markdown = MarkdownIt("commonmark", {"html": False, "xhtmlOut": False}).enable("table")


def render_markdown(name: str, site: Site) -> str:
    everyone = "Members" if site.members_only else "Everyone"
    return _jinja.get_template(f"{name}.md").render(site=site, limits=LIMITS, everyone=everyone)


@lru_cache(4 * len(TOPICS))
def render(name: str, site: Site) -> Page:
    """Returns safe HTML. Headings get the anchors that they have in the manual."""
    _, _, body = render_markdown(name, site).partition("\n")
    tokens = _markdown.parse(body)
    sections = []
    for index, token in enumerate(tokens):
        if token.type == "heading_open":
            heading = tokens[index + 1].content
            anchor = re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
            token.attrSet("id", anchor)
            if token.tag == "h2":
                sections.append((anchor, heading))
        for child in token.children or ():
            if child.type == "link_open":
                url = re.sub(r"^([\w-]+)\.md", r"/help/\1", str(child.attrs["href"]))
                child.attrSet("href", url)
    return Page(_markdown.renderer.render(tokens, _markdown.options, {}), tuple(sections))
