"""The MkDocs hook `deploy/manual.py`, in a small manual of its own."""

import subprocess
import sys
from pathlib import Path

import pytest
from django.conf import settings
from selectolax.lexbor import LexborHTMLParser

from deploy.manual import SITE
from tests.support.commands import ROOT
from web.help_pages import TOPICS

CONFIGURATION = f"""
site_name: Manual
use_directory_urls: false
hooks: [{ROOT / "deploy/manual.py"}]
validation: {{anchors: warn, absolute_links: warn, unrecognized_links: warn}}
"""


def build(folder: Path, pages: dict[str, str]) -> subprocess.CompletedProcess[str]:
    (folder / "mkdocs.yml").write_text(CONFIGURATION)
    (folder / "docs/api").mkdir(parents=True)
    for name, text in pages.items():
        (folder / "docs" / name).write_text(text)
    return subprocess.run(
        [sys.executable, "-m", "mkdocs", "build", "--strict"],
        cwd=folder,
        env={"SITE_NAME": "Chess club", "MEMBERS_ONLY": "on"},
        capture_output=True,
        text=True,
        check=False,
    )


def test_the_manual_has_the_help_and_links_to_it(tmp_path: Path) -> None:
    pages = {
        "index.md": "[Apps](../web/help/apps.md)",
        "api/users.md": "[Moving](../../web/help/your-data.md#move-away)",
    }

    result = build(tmp_path, pages)

    assert result.returncode == 0, result.stderr
    site = tmp_path / "site"
    assert {file.stem for file in (site / "help").iterdir()} == set(TOPICS)
    assert '<a href="help/apps.html">Apps</a>' in (site / "index.html").read_text()
    assert 'href="../help/your-data.html#move-away"' in (site / "api/users.html").read_text()
    text = LexborHTMLParser((site / "help/apps.html").read_text()).text()
    assert "Microblog has no app of its own" in text
    assert "enter example.com." in text
    assert "Settings → Apps lists" in text


@pytest.mark.parametrize(
    "target", ["../web/help/nothing.md", "../web/help/apps.md#nothing", "../../web/help/apps.md"]
)
def test_a_broken_link_to_the_help_fails_the_build(tmp_path: Path, target: str) -> None:
    result = build(tmp_path, {"index.md": f"[Help]({target})"})

    assert result.returncode != 0
    assert "Doc file 'index.md' contains a link" in result.stderr


def test_the_manual_s_site_has_the_default_settings() -> None:
    assert (SITE.name, SITE.registration) == (settings.SITE_NAME, settings.REGISTRATION)
    assert (SITE.post_length, SITE.push) == (settings.TWEET_LENGTH, settings.PUSH)
    assert SITE.link_previews == settings.LINK_PREVIEWS
    assert SITE.session_days == settings.SESSION_DAYS
