"""Pages as they really are, and contrived ones."""

import codecs
import re
from html import escape
from pathlib import Path

import pytest

from common.limits.media import MEGABYTE
from media import processing
from media.processing import Page, pool
from media.services.link_reading import MAX_PAGE_BYTES
from tests.support.plugins.programs import need_proc

RUSSIAN = "<title>Привет</title>"
OG_TITLE = '<meta property="og:title" content="Graph">'
TWITTER_TITLE = '<meta name="twitter:title" content="Bird">'


def read(folder: Path, content: str | bytes, charset: str = "") -> Page:
    file = folder / "page"
    file.write_bytes(content.encode() if isinstance(content, str) else content)
    return processing.read_page(file, folder, charset=charset, url="https://site.example/page")


@pytest.mark.parametrize(
    ("beginning", "encoding", "header"),
    [
        pytest.param(b"", "utf-8", "", id="nothing"),
        pytest.param(b"", "koi8-r", "KOI8-R", id="header"),
        pytest.param(b"<meta charset=windows-1251>", "cp1251", "", id="meta"),
        pytest.param(
            b'<META HTTP-EQUIV="Content-Type" CONTENT="text/html; CHARSET=Shift_JIS">',
            "shift_jis",
            "",
            id="old meta",
        ),
        pytest.param(b" " * 5000 + b"<meta charset=koi8-r>", "koi8-r", "", id="late meta"),
        pytest.param(b"<meta charset=koi8-r>", "cp1251", "windows-1251", id="header before meta"),
        pytest.param(codecs.BOM_UTF16_LE, "utf-16-le", "koi8-r", id="BOM before header"),
        pytest.param(codecs.BOM_UTF8 + b"<meta charset=koi8-r>", "utf-8", "", id="BOM before meta"),
        pytest.param(b"<meta charset=koi8-r>", "koi8-r", "nonsense", id="unknown header"),
        pytest.param(b"<meta charset=rot13>", "utf-8", "", id="unknown meta"),
        pytest.param(b"<meta charset=utf-16>", "utf-8", "", id="impossible meta"),
    ],
)
def test_the_charset_is_found(tmp_path: Path, beginning: bytes, encoding: str, header: str) -> None:
    assert read(tmp_path, beginning + RUSSIAN.encode(encoding), header).title == "Привет"


def json_ld(content: str) -> str:
    return f"<script type=application/ld+json>{content}</script>"


TITLES = {
    "Open Graph first": (f"<title>Plain</title>{TWITTER_TITLE}{OG_TITLE}", "Graph"),
    "then Twitter": (f"<title>Plain</title>{TWITTER_TITLE}", "Bird"),
    "the first of two": (f"{OG_TITLE}<meta property=og:title content=Other>", "Graph"),
    "an empty tag": ('<meta property="og:title" content=" "><title>Plain</title>', "Plain"),
    "no content": ('<meta property="og:title" content><title>Plain</title>', "Plain"),
    "upper case": ("<META PROPERTY='OG:TITLE' CONTENT='Loud'/>", "Loud"),
    "upper case title": ("<TITLE LANG=en>Loud</TITLE ><P>text", "Loud"),
    "name for property": ("<meta\ncontent = Graph\nname = og:title>", "Graph"),
    "entities": ("<title>Q&amp;A &#8211; caf&eacute; &amp;lt;</title>", "Q&A \u2013 café <"),
    "escaped twice": ('<meta name=og:title content="Tom&amp;#39;s">', "Tom's"),
    "direction escaped twice": ("<title>&amp;#x202e;gpj.exe</title>", "gpj.exe"),
    "entities in a tag": ('<meta name=og:title content="&quot;a&quot; > b">', '"a" > b'),
    "half a character": ("<title>a&#xD800;</title>", ""),
    "broken UTF-8": (b"<meta charset=utf-8><title>caf\xe9</title>", ""),
    "markup": ("<title>a <b>b</b></title>", "a <b>b</b>"),
    "lines": ("<title>\n  one\r\n\ttwo\u2028three </title>", "one two three"),
    "direction and control": ("<title>\u202egpj.exe\u2069\x1b\x07</title>", "gpj.exe"),
    "invisible": ('<meta name=og:title content="\u200b\u3164"><title>Plain</title>', "Plain"),
    "after a script": (f"<script>{'if(a<b);' * (MEGABYTE // 8)}</script>{OG_TITLE}", "Graph"),
    "after many tags": ("<meta name=citation_author content=Ann>" * 5000 + OG_TITLE, "Graph"),
    "after a huge tag": (f'<meta name=image content="data:{"a" * 200_000}">{OG_TITLE}', "Graph"),
    "in the body": (f"<head></head><body><p>it's 1 < 2<div class=it's>{OG_TITLE}", "Graph"),
    "in a script": (f"<script>write('{OG_TITLE}')</SCRIPT><title>Plain</title>", "Plain"),
    "in a comment": (f"<!-- > {OG_TITLE} --><!--><title>Plain</title>", "Plain"),
    "in an attribute": (f"<a data-html='<br>{OG_TITLE}'><title>Plain</title>", "Plain"),
    "without scripts": ("<noscript><title>No</title></noscript><title>Plain</title>", "Plain"),
    "of an SVG": ("<svg><title>Icon</title></svg><svg/><title>Plain</title>", "Plain"),
    "cut in a tag": ('<title>Plain</title><meta property="og:title" content="Gra', "Plain"),
    "in a graph": (json_ld('{"@graph": [{"@type": ["NewsArticle"], "headline": "a\nb"}]}'), "a b"),
    "of an author": (json_ld('[{"@type": "Person", "name": "Ann"}, 1, null]'), ""),
    "of another type": (json_ld('{"@type": "Article", "name": {"a": 1}, "image": [[2]]}'), ""),
    "beside broken JSON": (json_ld("[" * 50_000) + json_ld("{") + OG_TITLE, "Graph"),
    "after the site's name": ("<meta name=og:title content=Site><title>Plain</title>", "Plain"),
    "with the site's name": ("<title>Trains - Site</title>", "Trains - Site"),
    "no tags": ("only words", ""),
    "empty": ("", ""),
    "binary": (bytes(range(256)), ""),
}


@pytest.mark.parametrize(("content", "title"), TITLES.values(), ids=TITLES)
def test_the_title_is_found(tmp_path: Path, content: str | bytes, title: str) -> None:
    assert read(tmp_path, content).title == title


@pytest.mark.parametrize("names", [("og:", "twitter:"), ("twitter:", "")])
def test_the_best_description_and_image_are_chosen(tmp_path: Path, names: tuple[str, str]) -> None:
    better, worse = names
    tags = (
        f"<meta name={prefix}{field} content={content}>"
        for prefix, content in [(worse, "worse"), (better, "better")]
        for field in ("description", "image")
    )

    page = read(tmp_path, "".join(tags))

    assert (page.description, page.images[0]) == ("better", "better")


@pytest.mark.parametrize(
    ("content", "description"),
    [
        ("Tom&#39;s &amp; Ann&rsquo;s", "Tom's & Ann\u2019s"),
        ("<p>A <em>short", "A short"),
        ("<P>One</P><p>t<b>w</b>o<br/>three", "One two three"),
        ("One<br>two", "One two"),
        ('Read <a href="/a">this</a> and <a href="/cu', "Read this and"),
        ("&lt;p&gt;Tea &amp;amp; cake&lt;/p&gt;", "Tea & cake"),
        ("<p>Write &lt;b&gt;bold&lt;/b&gt;</p>", "Write <b>bold</b>"),
        ("<p> </p>", "Plain"),
    ],
)
def test_a_description_becomes_plain_text(tmp_path: Path, content: str, description: str) -> None:
    tags = f'<meta name=og:description content="{escape(content)}">'

    page = read(tmp_path, f"{tags}<meta name=description content=Plain>")

    assert page.description == description


@pytest.mark.parametrize(
    "text",
    ["The <p> element", "Vec<T> if a<b and c > d", "/?a=1&copy=2&notes;", "&#" + "1" * 5000 + ";"],
    ids=["element", "code", "query", "huge number"],
)
def test_a_description_that_only_resembles_html_stays(tmp_path: Path, text: str) -> None:
    page = read(tmp_path, f'<meta name=description content="{escape(text)}">')

    assert page.description[:100] == text[:100]


def test_long_texts_are_shortened(tmp_path: Path) -> None:
    tags = f"<meta name=description content={'d' * 5000}><meta name=og:image content=/{'i' * 5000}>"

    page = read(tmp_path, f"{tags}<title>{'t' * MEGABYTE}")

    assert (page.title, page.description, page.images) == ("t" * 199 + "…", "d" * 299 + "…", [])


def read_megabytes(pid: int, name: str) -> float:
    status = Path(f"/proc/{pid}/status").read_text()
    return int(re.findall(rf"{name}:\s+(\d+) kB", status)[0]) / 1024


@pytest.mark.parametrize(
    ("beginning", "repeated"),
    [
        pytest.param("", "<p a b c d e f g h i j k l m n o p q r s>", id="attributes"),
        pytest.param("", "<blockquote>", id="nesting"),
        pytest.param("", "<meta name=title content=a b c d e f g h i j k>", id="useful tags"),
        pytest.param("<script type=application/ld+json>[", "{},", id="JSON"),
        pytest.param("<meta ", "title='a' ", id="one tag"),
        pytest.param(
            "<p>" + "".join(f"<b id={n}>" for n in range(500)),
            "<p>each paragraph reopens them",
            id="formatting",
        ),
    ],
)
def test_a_contrived_page_takes_little_memory(
    tmp_path: Path, beginning: str, repeated: str
) -> None:
    need_proc()
    read(tmp_path, "")
    pid = pool._idle_decoders[-1].child.pid
    Path(f"/proc/{pid}/clear_refs").write_text("5")  # resets the peak
    before = read_megabytes(pid, "VmRSS")

    page = read(tmp_path, OG_TITLE + beginning + repeated * (MAX_PAGE_BYTES // len(repeated)))

    assert page.title == "Graph"
    assert read_megabytes(pid, "VmHWM") - before < 50
