"""A MkDocs hook that adds the members' help from `web/help/` to the manual."""

import posixpath
import re
import sys
from pathlib import Path

from django.conf import settings
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

# MkDocs loads a hook by its path, so the project's packages may not be on Python's path.
sys.path.insert(0, str(Path(__file__).parents[1]))

from web import help_pages

if not settings.configured:
    settings.configure(USE_I18N=False)  # the manual is English, and needs no other setting

# These are the default settings, except that the site federates. Otherwise the manual would lack
# the text on other servers and on moving.
SITE = help_pages.Site(
    name="Microblog",
    host="example.com",
    registration="open",
    members_only=False,
    federates=True,
    post_length=280,
    link_previews=False,
    push=True,
    sends_email=True,
    session_days=14,
    password_login=True,
    sso_name="",
    sso_admits_members=False,
    sso_days=30,
)
_NOTE = (
    "> Each site shows this page at `/help/{name}`, with its own name and settings. "
    "This copy describes a public site that federates."
)
_SITE_LINK_PATTERN = re.compile(r"\[([^\]]+)\]\(/[^)]*\)")
_HELP_LINK_PATTERN = re.compile(r"\]\(((?:\.\./)+web/help/[\w-]+\.md)(?=[#)])")


def on_files(files: Files, config: MkDocsConfig) -> Files:
    for name in help_pages.TOPICS:
        files.append(File.generated(config, f"help/{name}.md", content=_render(name)))
    return files


def _render(name: str) -> str:
    """Turns links to the site into plain text, because the manual belongs to no site."""
    markdown = _SITE_LINK_PATTERN.sub(r"\1", help_pages.render_markdown(name, SITE))
    title, _, body = markdown.partition("\n")
    return f"{title}\n\n{_NOTE.format(name=name)}\n{body}\n"


def on_page_markdown(markdown: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    """Points links to `web/help/` at the manual's copies. A wrong path stays, and is reported."""
    folder = posixpath.dirname(page.file.src_uri)

    def rewrite(match: re.Match[str]) -> str:
        target = posixpath.normpath(posixpath.join(folder, match[1]))
        if not target.startswith("../web/help/"):
            return match[0]
        return f"]({posixpath.relpath(target.removeprefix('../web/'), folder or '.')}"

    return _HELP_LINK_PATTERN.sub(rewrite, markdown)
