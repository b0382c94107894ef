"""The forms in which other servers write their posts."""

import random
import re

import pytest

from federation.errors import REASONS, Dropped
from federation.protocol.posts import read_post
from tests.support.servers.peers import EVERYONE

URL = "https://far.example/1"
NOTE = {"id": URL, "type": "Note", "attributedTo": "https://far.example/dora", "content": "hi"}
FILE = "https://files.example/a.png"


@pytest.mark.parametrize(
    ("properties", "text"),
    [
        (
            {"content": '<script>x</script><a href="https://b.example/">my bank</a>'},
            "my bank (https://b.example/)",
        ),
        ({"content": '<a href="javascript:x()">a</a>\x00&#x202e;b'}, "ab"),
        ({"content": None, "contentMap": {"de": "Hallo"}}, "Hallo"),
        ({"content": "a <b> c", "mediaType": "text/plain"}, "a <b> c"),
        ({"content": "a" + "<i>" * 2001 + "b"}, f"a…\n{URL}"),
        ({"type": "Article", "name": "A title", "to": EVERYONE}, f"A title\n\nhi\n{URL}"),
        ({"type": "Video", "url": "https://elsewhere.example/"}, f"hi\n{URL}"),
        (
            {"type": "Question", "endTime": "soon", "oneOf": [{"name": "yes"}, {"name": "no"}]},
            f"hi\n\nPoll: {URL}\n- yes\n- no",
        ),
        ({"attachment": {"type": "Image", "url": "data:image/png,"}}, f"hi\n{URL}"),
        ({"tag": {"type": "Hashtag", "name": "tea"}}, "hi\n\n#tea"),
        ({"tag": {"type": "Hashtag", "name": "#a @b"}}, "hi"),
        ({"tag": {"type": "Hashtag", "name": "#cafe"}, "content": "#café"}, "#café"),
        ({"quoteUrl": "https://b.example/2"}, "hi\n\nRE: https://b.example/2"),
        (
            {"quote": "https://b.example/2", "content": "RE: https://b.example/@b/2"},
            "RE: https://b.example/@b/2",
        ),
    ],
)
def test_a_post_becomes_text(properties, text):
    assert read_post(NOTE | properties).text == text


@pytest.mark.parametrize(
    ("properties", "files"),
    [
        ({"content": f'<img src="{FILE}" alt="a cat">'}, [(FILE, "a cat", True)]),
        ({"attachment": {"url": [{"href": FILE, "mediaType": "image/png"}]}}, [(FILE, "", True)]),
        ({"attachment": [{"url": FILE, "mediaType": "audio/mpeg"}] * 2}, [(FILE, "", True)]),
        ({"attachment": [{"url": FILE, "mediaType": "application/pdf"}]}, [(FILE, "", False)]),
        ({"attachment": [{"url": FILE, "mediaType": "video/mp4"}] * 2}, [(FILE, "", True)]),
        ({"content": f'<video><source src="{FILE}"></video>'}, [(FILE, "", False)]),
        ({"attachment": [None, 1, {"url": "javascript:x()"}]}, []),
    ],
)
def test_attachments_are_found(properties, files):
    assert read_post(NOTE | properties).files == files


@pytest.mark.parametrize(
    ("properties", "visibility"),
    [
        ({"to": ["as:Public"]}, "public"),
        ({"to": f"{URL}/fans", "cc": {"id": EVERYONE}}, "unlisted"),
        ({"cc": f"{URL}/fans"}, "followers"),
        ({}, "mentioned"),
    ],
)
def test_the_addressees_decide_the_visibility(properties, visibility):
    assert read_post(NOTE | properties).find_visibility(f"{URL}/fans") == visibility


def test_a_sensitive_attachment_makes_the_post_sensitive():
    assert read_post(NOTE | {"attachment": {"url": FILE, "sensitive": True}}).sensitive


def test_odd_values_are_read_or_dropped_for_a_reason():
    names = "url name summary content contentMap tag attachment to cc "
    names += "published updated oneOf quote inReplyTo"
    values = [
        None,
        1,
        True,
        "",
        "\x00",
        "0001-01-01",
        URL,
        [],
        [[]],
        {},
        {"type": "Mention", "href": URL, "name": "@@"},
    ]
    generator, results = random.Random(1), set()

    for _ in range(500):
        try:
            post = read_post(NOTE | {name: generator.choice(values) for name in names.split()})
            results.add("with NUL" if "\\x00" in repr(post) else "read")
        except Dropped as error:
            results.add(error.reason)

    assert results == {"read", "empty", "stray_vote"}


def test_the_admin_explains_every_reason(settings):
    source = "".join(path.read_text() for path in (settings.BASE_DIR / "federation").rglob("*.py"))

    assert {"failed", "not_found", *re.findall(r'Dropped\("(\w+)"', source)} == REASONS.keys()
