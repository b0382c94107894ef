"""The HTML of Markdown renderers and blogs becomes the text that a browser shows."""

import pytest

from common.text.html_text import as_text
from common.text.links import find_links
from tests.support.linear import assert_linear
from tests.support.samples.archives import outbox, records_of, toot

MANUAL = "https://a.org/manual"


def link(label, url=MANUAL, attributes=""):
    return f'<a href="{url}" {attributes}>{label}</a>'


@pytest.mark.parametrize(
    ("html", "text"),
    [
        ("<p>a<br>\nb<br />\r\n  c\n<br>d</p>", "a\nb\nc\nd"),
        ("a<br>\n<br>\nb", "a\n\nb"),
        ("<b>a<br></b>\nb", "a\nb"),
        ("<ul>\n<li>a</li>\n<li>b\n</li>\n</ul>\n<p>c</p>\n", "- a\n- b\n\nc"),
        ("<ul>\n  <li>a</li> <li>b</li>\n</ul>", "- a\n- b"),
        ("<blockquote>\n<p>a<br>\nb</p>\n</blockquote>\n<p>c</p>", "> a\n> b\n\nc"),
        ("a\nb<br>  c", "a\nb\n  c"),
        ("a<pre>\n  b\n\n  c\n</pre>d<br>\ne", "a\n\n  b\n\n  c\n\nd\ne"),
    ],
)
def test_a_line_break_in_the_source_adds_none_beside_one_of_the_markup(html, text):
    assert as_text(html, {}) == text


@pytest.mark.parametrize("label", ["#12", "@name", "@name@b.org"])
def test_a_link_that_only_looks_like_a_hashtag_or_a_mention_keeps_its_url(label):
    assert as_text(link(label), {"https://a.org/bob": "@bob@a.org"}) == f"{label} ({MANUAL})"


@pytest.mark.parametrize(
    ("html", "names", "text"),
    [
        (link("#tea", attributes='class="mention hashtag"'), {}, "#tea"),
        (link("#tea", attributes='rel="tag ugc"'), {}, "#tea"),
        (link("@bob", attributes='class="u-url mention"'), {}, "@bob@a.org"),
        (link("@bob"), {MANUAL: ""}, "@bob@a.org"),
        (link("@bob"), {"https://a.org/users/1": "@bob"}, "@bob@a.org"),
        (link("@bob@b.org"), {"https://a.org/users/1": "@bob@b.org"}, "@bob@b.org"),
    ],
)
def test_a_class_or_a_tag_makes_a_hashtag_or_a_mention(html, names, text):
    assert as_text(html, names) == text


def test_an_archives_tags_say_which_links_are_hashtags():
    tags = [
        {"type": "Hashtag", "name": "#tea"},
        {"type": "Hashtag", "name": "#cafe", "href": "https://a.org/tags/cafe"},
    ]
    html = f"{link('#Tea')} {link('#café', 'https://a.org/tags/cafe')} {link('#12')}"

    [tweet] = records_of(outbox(toot(1, html, tag=tags)))

    assert tweet.text == f"#Tea #café #12 ({MANUAL})"


@pytest.mark.parametrize("label", ["manual", "a", "org", "https", "a.org/manuals", "b.org/manual"])
def test_a_label_that_is_not_the_url_stays(label):
    assert as_text(link(label), {}) == f"{label} ({MANUAL})"


@pytest.mark.parametrize("label", ["", MANUAL, "a.org", "A.org/man…", "www.a.org/m...", "a.o…"])
def test_a_label_that_looks_like_the_url_becomes_the_url(label):
    assert as_text(link(label), {}) == MANUAL


@pytest.mark.parametrize("url", [MANUAL, "https://a.org", "https://a.org/?q=1"])
@pytest.mark.parametrize("label", ["manual", "a.org"])
@pytest.mark.parametrize("frame", ["{}s", "see{}", "{}'s", "{}.Next", "{}(old)", "<s>{}</s>s"])
def test_text_never_joins_a_url(url, label, frame):
    text = as_text(frame.format(link(label, url)), {})

    assert [text[start:end] for start, end in find_links(text)] == [url]


@pytest.mark.parametrize(
    ("html", "text"),
    [
        (f"{link('manual')}s", f"manual ({MANUAL})s"),
        (f"({link(MANUAL)}), {link(MANUAL)}.", f"({MANUAL}), {MANUAL}."),
        (f"これ{link(MANUAL)}です", f"これ{MANUAL}です"),
        (link(MANUAL) * 2, f"{MANUAL} {MANUAL}"),
        pytest.param("a\x00b", "ab", id="NUL"),
    ],
)
def test_a_url_gets_a_space_only_where_it_needs_one(html, text):
    assert as_text(html, {}) == text


@pytest.mark.parametrize(
    ("html", "text"),
    [
        ("a<table><tr><td>3</td><td>4</td><td>5</td></tr></table>b", "a\n\n3 | 4 | 5\n\nb"),
        ("<tr>\n<th>a</th>\n<th>b</th>\n</tr>\n<tr>\n<td></td>\n<td>4</td>\n</tr>", "a | b\n| 4"),
        ("a<details><summary>b</summary>c</details>d", "a\n\nb\nc\n\nd"),
        ("<tr><td><p>3</p></td><td><p>4</p></td></tr>", "3 | 4"),
        ('a <img alt="😀" src="x.png"> <img alt="© Dora" src="y.png">', "a 😀"),
        ("a<hr>b", "a\n\nb"),
        ("<dl><dt>a</dt><dd>b</dd><dt>c<dd>d</dl>", "a\nb\nc\nd"),
        ("<figure>a<figcaption>b</figcaption></figure>c", "a\nb\n\nc"),
        ("<section>a</section><footer>b</footer>", "a\n\nb"),
    ],
)
def test_cells_and_blocks_stay_apart(html, text):
    assert as_text(html, {}) == text


@pytest.mark.parametrize(
    ("html", "text"),
    [
        ("10<sup>2</sup>", "10^2"),
        ("10<sup>-2</sup> m", "10^-2 m"),
        ("2<sup>n+1</sup>", "2^(n+1)"),
        ("a<sup> </sup>b", "a b"),
    ],
)
def test_a_superscript_gets_a_caret(html, text):
    assert as_text(html, {}) == text


@pytest.mark.parametrize(
    ("image", "text"),
    [
        ('<img class="emoji" alt=":cat:">', "a :cat: b"),
        ('<img class="wp-smiley" alt="🙂">', "a 🙂 b"),
        ('<img alt=":cat:">', "a :cat: b"),
        ('<img class="emoji" alt="&amp;lt;3">', "a &lt;3 b"),
        ('<img alt="a photo">', "a  b"),
    ],
)
def test_an_emoji_that_is_an_image_becomes_its_alt_text(image, text):
    assert as_text(f"a {image} b", {}) == text


@pytest.mark.parametrize(
    ("html", "text"),
    [
        ("<ul>\n<li>a\n<ul>\n<li>b</li>\n</ul>\n</li>\n<li>c</li>\n</ul>", "- a\n  - b\n- c"),
        ("<ul><li>a<ol><li>b<ul><li>c</ul><li>d</ol></ul>e", "- a\n  1. b\n    - c\n  2. d\n\ne"),
    ],
)
def test_a_nested_list_is_indented(html, text):
    assert as_text(html, {}) == text


@pytest.mark.parametrize("query", ["a=1&region=3", "a&copy=1&para", "a&copy_id=1", "a&notes;b"])
def test_a_parameter_is_no_character_reference(query):
    url = f"https://a.org/?{query}=1"

    assert as_text(f"{link('map', url)} {link(url, url)} {url}", {}) == f"map ({url}) {url} {url}"


def test_character_references_are_still_read():
    assert as_text("&reg; &reg &#174; &#xAE; &amp;reg;", {}) == "® ® ® ® &reg;"


@pytest.mark.parametrize("piece", ["<ul><li>a", "<sup>a b", "<blockquote><ol><li>a<td>"])
def test_nesting_does_not_multiply_the_text(piece):
    html = piece * 1000

    assert len(as_text(html, {})) < 2 * len(html)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("start", "piece"),
    [
        *(("", piece) for piece in ("<ul><li>", "<sup>a", "<td>\n", "<br> \n", "<pre>", "&aaaa")),
        ("", link("")),
        ("<br>a", " " * 10),
        ("<sup>", "a" * 10),
        (link(""), "." * 10),
        ('<img alt="', ":aaaa"),
    ],
)
def test_ordinary_markup_takes_linear_time(start, piece):
    assert_linear(lambda html: as_text(html, {}), lambda count: f'{start}{piece * count}"><br>')
