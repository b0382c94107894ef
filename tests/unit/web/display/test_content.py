"""Users' texts in HTML."""

import re
from typing import Any

import pytest
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st

from accounts.models import User
from tests.unit.web.conftest import Visit
from web.display.content import external_link, render_content

ATTACKS = ["<script>alert(1)</script>", '"><img src=x onerror=alert(1)>', "{{ 7 + 7 }}", "&amp;"]


@pytest.mark.core
@given(st.text(max_size=60), st.integers(0, 60), st.integers(0, 60))
def test_no_text_becomes_markup(text: str, start: int, end: int) -> None:
    start, end = min(start, end, len(text)), min(max(start, end), len(text))
    link: dict[str, Any] = {"start": start, "end": end, "tag": text[start:end]}
    entities = {"hashtags": [link], "urls": [], "mentions": []}

    html = render_content({"content": text, "entities": entities})

    assert re.sub(r'<a href="/tags/[^"<>]*" dir="auto">|</a>', "", html).count("<") == 0


@pytest.mark.parametrize("text", ATTACKS)
def test_texts_appear_as_they_were_typed(alice: User, visit: Visit, text: str) -> None:
    client = visit(alice)
    client.post("/compose", {"content": text, "content_warning": text})
    client.post("/settings/profile", {"display_name": "Alice", "bio": text})

    for address in ("/@alice", "/", f"/tags/{text.replace('/', '')}"):
        html = Client().get(address).content.decode()
        assert "<script>alert" not in html
        assert "<img src=x" not in html
        assert "14" not in re.findall(r'<div class="content"[^>]*>([^<]*)</div>', html)


def test_a_bio_has_links(alice: User, bob: User) -> None:
    User.objects.filter(id=alice.id).update(
        bio="Bakes #bread with @bob: example.com <b> @bea.photo"
    )

    page = Client().get("/@alice").content.decode()

    for link in ('href="/tags/bread"', 'href="/@bob"', 'href="http://example.com"'):
        assert link in page
    assert "&lt;b&gt; <bdi>@bea.photo</bdi>" in page


def test_links_to_other_sites_pass_nothing_on() -> None:
    html = external_link("https://www.example.com/" + "a" * 50)

    assert 'rel="nofollow noopener ugc"' in html
    assert ">example.com/" in html
    assert 'class="shortened"' in html
    assert 'href="http://javascript:alert(1)"' in external_link("javascript:alert(1)")


def test_links_keep_their_direction_among_words_from_right_to_left() -> None:
    """Otherwise @bob reads bob@."""
    text = "שלום @bob"
    mention = {"start": 5, "end": 9, "username": "bob"}

    html = render_content({"content": text, "entities": {"mentions": [mention]}})

    assert 'dir="auto">@bob</a>' in html
