"""The Markdown of site pages, on the pages and in apps."""

import pytest
from django.test import Client
from pytest_django import Settings
from selectolax.lexbor import LexborHTMLParser

from accounts.models import SitePage
from common.text import markdown
from tests.support.visitors.third_party import AppClient

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("text", "html"),
    [
        ("# Title", "<h2>Title</h2>"),
        ("## A\n### B", "<h2>A</h2>\n<h3>B</h3>"),
        ("# A\n###### B", "<h2>A</h2>\n<h6>B</h6>"),
        ("[A](www.a.org)", '<p><a href="https://www.a.org">A</a></p>'),
        (
            "_http://a.org/__b__.py_",
            '<p><em><a href="http://a.org/__b__.py">http://a.org/__b__.py</a></em></p>',
        ),
        ("**Bold**\nline", "<p><strong>Bold</strong><br>\nline</p>"),
        ("[Rules](/about/rules)", '<p><a href="/about/rules">Rules</a></p>'),
        ("[www.a.org](https://b.org)", '<p><a href="https://b.org">www.a.org</a></p>'),
        ("Ask a@b.org.", '<p>Ask <a href="mailto:a@b.org">a@b.org</a>.</p>'),
        ("https://a.org/b_c_d", '<p><a href="https://a.org/b_c_d">https://a.org/b_c_d</a></p>'),
        ("`https://a.org`", "<p><code>https://a.org</code></p>"),
    ],
)
def test_markdown_becomes_html(text: str, html: str) -> None:
    assert markdown.render(text).replace(' dir="auto"', "") == html


@pytest.mark.parametrize(
    "text",
    [
        "<script>alert(1)</script>",
        "&lt;img src=x onerror=alert(1)&gt;",
        "[a](javascript:alert(1))",
        "[a](JaVa&#115;cript:alert(1))",
        "<javascript:alert(1)>",
        "[a]\n\n[a]: javascript:alert(1)",
        "![a](data:image/png;alert(1))",
    ],
)
def test_html_and_script_links_stay_text(text: str) -> None:
    page = LexborHTMLParser(markdown.render(text))

    assert {node.tag for node in page.css("body *")} == {"p"}
    assert "alert(1)" in page.text()


def test_an_image_is_not_loaded() -> None:
    assert "<img" not in markdown.render("![a](https://example.com/a.png)")


def test_an_old_page_keeps_its_look_until_it_is_saved(superuser: Client) -> None:
    page = SitePage.objects.create(name="rules", text="*one*")
    assert ">*one*</p>" in Client().get("/about/rules").text

    superuser.post(
        f"/admin/accounts/sitepage/{page.id}/change/", {"name": "rules", "text": "*one*"}
    )

    assert "<em>one</em>" in Client().get("/about/rules").text
    assert Client().get("/site").json()["pages"] == {"rules": "*one*"}


@pytest.mark.parametrize(
    ("name", "path", "default"),
    [("front", "/", "Nobody ranks"), ("about", "/about", "a place for short texts")],
)
def test_a_page_replaces_the_introduction(name: str, path: str, default: str) -> None:
    SitePage.objects.create(name=name, text="We **row**.", is_markdown=True)

    page = Client().get(path).text

    assert "We <strong>row</strong>." in page
    assert default not in page


@pytest.mark.parametrize(
    ("text", "is_markdown", "rules"),
    [
        ("# Rules\nPlease:\n- Be kind.\n- No spam.", False, ["Be kind.", "No spam."]),
        ("# Rules\nPlease:\n- Be kind.\n- No spam.", True, ["Be kind.", "No spam."]),
        (
            "1. Be **kind** & fair.\n   - Always.\n2. [Ask](/)",
            True,
            ["Be kind & fair.\nAlways.", "Ask"],
        ),
        ("# Rules\n\nBe\nkind.\n\nNo spam.", False, ["Be\nkind.", "No spam."]),
        ("# Rules\n\nBe\nkind.\n\nNo spam.", True, ["Be\nkind.", "No spam."]),
    ],
)
def test_apps_get_each_rule_as_plain_text(text: str, is_markdown: bool, rules: list[str]) -> None:
    SitePage.objects.create(name="rules", text=text, is_markdown=is_markdown)

    assert [rule["text"] for rule in AppClient().get("instance/rules")] == rules


def test_deeply_nested_emphasis_does_not_break_the_description_of_the_site() -> None:
    SitePage.objects.create(name="rules", text="*" * 3000 + "a" + "*" * 3000, is_markdown=True)

    assert Client().get("/site").json()["rules"] == ["a"]


def test_apps_get_the_about_page_with_absolute_links(settings: Settings) -> None:
    settings.SITE_URL = "https://club.example"
    SitePage.objects.create(name="about", text="[Rules](/about/rules)", is_markdown=True)

    content = AppClient().get("instance/extended_description")["content"]

    assert content == '<p><a href="https://club.example/about/rules">Rules</a></p>'


def test_apps_get_the_contact_address_without_its_markdown() -> None:
    SitePage.objects.create(name="contact", text="_board@example.com_", is_markdown=True)

    assert AppClient().get("instance")["email"] == "board@example.com"
