"""Renders the members' help, whose pages in `help/` are Markdown with Jinja."""

import re
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from django.utils import translation
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy
from jinja2 import Environment, FileSystemLoader, StrictUndefined
from markdown_it import MarkdownIt
from markdown_it.token import Token

from common.languages import format_number, in_english, memoize_by_language
from web.help_limits import LIMITS

FOLDER = Path(__file__).parent / "help"


class Topic(NamedTuple):
    title: Promise
    icon: str
    summary: Promise


TOPICS = {
    "getting-started": Topic(
        gettext_lazy("Getting started"),
        "home",
        gettext_lazy("Joining, first steps, your home screen"),
    ),
    "writing": Topic(
        gettext_lazy("Writing"),
        "pen",
        gettext_lazy("Threads, pictures, documents, polls, drafts and edits"),
    ),
    "who-sees-what": Topic(
        gettext_lazy("Who sees what"),
        "eye",
        gettext_lazy("Audiences, followers, replies and quotes"),
    ),
    "reading": Topic(
        gettext_lazy("Reading and searching"),
        "search",
        gettext_lazy("Home, lists, search operators and keys"),
    ),
    "groups": Topic(
        gettext_lazy("Groups"), "group", gettext_lazy("A team's own posts, and who can read them")
    ),
    "messages": Topic(
        gettext_lazy("Messages"), "envelope", gettext_lazy("Chats, and who else can read them")
    ),
    "notifications": Topic(
        gettext_lazy("Notifications"),
        "bell",
        gettext_lazy("Pushes, e-mails, and the filter for strangers"),
    ),
    "blocking": Topic(
        gettext_lazy("Blocking, muting and reporting"),
        "flag",
        gettext_lazy("Unwanted people or words, appeals"),
    ),
    "logging-in": Topic(
        gettext_lazy("Logging in"),
        "lock",
        gettext_lazy("Lost access, two-step log-in and sessions"),
    ),
    "apps": Topic(
        gettext_lazy("Phone apps"), "link", gettext_lazy("Connect an app, or remove one")
    ),
    "other-servers": Topic(
        gettext_lazy("Other servers"),
        "people",
        gettext_lazy("Talk with people on Mastodon and elsewhere"),
    ),
    "your-data": Topic(
        gettext_lazy("Your data"), "download", gettext_lazy("Download, import or delete it")
    ),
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


_jinja = Environment(
    loader=FileSystemLoader(FOLDER),
    undefined=StrictUndefined,
    extensions=["jinja2.ext.i18n"],
    autoescape=False,  # noqa: S701 `_escape` escapes more than HTML needs
)
_jinja.install_gettext_translations(translation, newstyle=True)  # type: ignore[attr-defined]
_markdown = MarkdownIt("commonmark", {"html": False, "xhtmlOut": False}).enable("table")


def render_markdown(name: str, site: Site) -> str:
    """Returns the page in the active language. Conditions read `site`, and texts flat values."""
    texts = {"site_name": site.name, "host": site.host, "sso_name": site.sso_name}
    numbers = LIMITS | {
        "post_length": site.post_length,
        "session_days": site.session_days,
        "push_days": site.session_days - 1,
        "sso_days": site.sso_days,
    }
    return _jinja.get_template(f"{name}.md").render(
        site=site,
        limits=LIMITS,  # for plurals
        **{key: _escape(text) for key, text in texts.items()},
        **{key: format_number(number) for key, number in numbers.items()},
    )


def _escape(text: str) -> str:
    """Keeps a text from being markup, by character references.

    Markdown does not decode them between backticks, so a page must not put a value there.
    """
    return re.sub(r"[^\w ]|_|^ | $", lambda match: f"&#{ord(match[0])};", text)


@memoize_by_language(8 * len(TOPICS))
def render(name: str, site: Site) -> Page:
    """Returns safe HTML. In every language, headings get the anchors of the English manual."""
    with in_english():
        anchors = [_make_anchor(heading) for _, heading in _list_headings(_parse(name, site))]
    tokens = _parse(name, site)
    sections = []
    for anchor, (token, heading) in zip(anchors, _list_headings(tokens), strict=False):
        token.attrSet("id", anchor)
        if token.tag == "h2":
            sections.append((anchor, heading))
    for token in tokens:
        for child in token.children or ():
            if child.type == "link_open":
                url = re.sub(r"^([\w-]+)\.md", r"/help/\1", str(child.attrs["href"]))
                child.attrSet("href", url)
    return Page(_markdown.renderer.render(tokens, _markdown.options, {}), tuple(sections))


def _parse(name: str, site: Site) -> list[Token]:
    _, _, body = render_markdown(name, site).partition("\n")
    return _markdown.parse(body)


def _list_headings(tokens: list[Token]) -> list[tuple[Token, str]]:
    """Returns the opening token and the text of each heading."""
    return [
        (token, text.content) for token, text in pairwise(tokens) if token.type == "heading_open"
    ]


def _make_anchor(heading: str) -> str:
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
