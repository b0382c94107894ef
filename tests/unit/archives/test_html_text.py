"""The text of a post's HTML keeps its meaning, and takes linear time."""

import pytest

from common.text.html_text import as_text
from tests.support.linear import assert_linear
from tests.support.samples.archives import records_of, x_file, x_note, x_tweet, zipped


@pytest.mark.parametrize(
    ("html", "text"),
    [
        ("<blockquote><p>a<br>b</p><p>c</p></blockquote><p>No.</p>", "> a\n> b\n>\n> c\n\nNo."),
        ("<blockquote><blockquote>a</blockquote>b</blockquote>c", "> > a\n>\n> b\n\nc"),
        ("<blockquote>" * 5 + "a" + "</blockquote>" * 4 + "b", "> > > a\n>\n> b"),
        ("<del>free</del> cheap", "~~free~~ cheap"),
        ("<s>free </s>cheap<del></del>", "~~free~~ cheap"),
        ("<del>https://a.org/</del>", "~~ https://a.org/ ~~"),
        ("<ol><li>a</li><li>b</li></ol>", "1. a\n2. b"),
        ('<ol start="3"><li>a<li value=7>b<li>c</ol>', "3. a\n7. b\n8. c"),
        ('<ol start="2" reversed><li>a<li>b</ol>', "2. a\n1. b"),
        ('<ol start="x"><li>\n<p>a</p></li></ol>', "1. a"),
        ("<ol><li>a<ul><li>b</li></ul></li><li>c</li></ol>", "1. a\n  - b\n2. c"),
    ],
)
def test_quotations_deletions_and_numbers_stay_visible(html, text):
    assert as_text(html, {}) == text


@pytest.mark.parametrize(
    ("html", "text"),
    [
        ("<A title='>' HREF='https://a.org/?b&amp;c'>d</A>", "d (https://a.org/?b&c)"),
        ("a<!-- <p> -->b<BR/>c", "ab\nc"),
        ("1 < 2 <3 and a<b", "1 < 2 <3 and a<b"),
        ("<style>a<b</style>c", "c"),
        ("</del></ol></a>a", "a"),
    ],
)
def test_unusual_html_keeps_its_text(html, text):
    assert as_text(html, {}) == text


def test_a_mention_has_the_domain_of_the_account_and_not_that_of_its_page():
    names = {"https://social.a.org/users/Bob": "@Bob@a.org", "https://b.org/u/1": "@bob@b.org"}
    assert as_text('<a href="https://social.a.org/@bob">@bob</a>', names) == "@Bob@a.org"


def test_a_huge_name_is_not_copied_into_each_mention():
    names = {"https://a.org/bob": "@" + "b" * 1000}
    assert as_text('<a href="https://a.org/bob">@bob</a>', names) == "@bob@a.org"


@pytest.mark.slow
@pytest.mark.parametrize(
    "piece",
    ["<a ", '<a b="', "<!--", "<![", "</", "&a", "<a>a", "<ol><li>", "<blockquote>a<del>", " "],
)
def test_html_takes_linear_time(piece):
    assert_linear(lambda html: as_text(html, {}), lambda count: piece * (count // 10))


@pytest.mark.slow
def test_the_links_after_the_cut_of_a_long_tweet_take_linear_time():
    def read(links):
        tweets = x_file(x_tweet(1, f"A… {links}"))
        notes = x_file(x_note(f"A {links.replace('a', 'b')}"))
        records_of(zipped({"tweets.js": tweets, "note-tweet.js": notes}))

    assert_linear(read, lambda count: "http://a " * count)


def test_a_huge_character_reference_becomes_the_replacement_character() -> None:
    assert as_text(f"a&#{'9' * 5000};b", {}) == "a\ufffdb"
