"""A post keeps its content warning, its links and its emojis, however its server writes them."""

import pytest

from federation.errors import Dropped
from federation.protocol.posts import read_post
from tests.support.features.federating import tweet_of
from tests.support.samples.archives import outbox, records_of, toot
from tests.support.servers.peers import EVERYONE, edit_of

URL = "https://far.example/1"
NOTE = {"id": URL, "type": "Note", "attributedTo": "https://far.example/dora", "content": "hi"}
FILE = "https://files.example/a.png"
GENERAL_WARNING = "Sensitive content"


def read(**properties):
    post = read_post(NOTE | properties)
    return post.content_warning, post.text


@pytest.mark.parametrize("type", ["Article", "Video"])
def test_the_summary_of_a_sensitive_linked_post_is_its_warning(type):
    properties = {"type": type, "to": EVERYONE, "summary": "<p>war</p>", "sensitive": True}

    assert read(**properties, name="A title") == ("war", f"A title\n\nhi\n{URL}")
    assert read(**properties) == ("war", f"hi\n{URL}")


def test_the_summary_of_another_linked_post_is_an_abstract():
    assert read(type="Article", to=EVERYONE, summary="in short") == ("", f"in short\n{URL}")


@pytest.mark.parametrize("attachment", [None, {"type": "Link", "href": "https://b.example/"}])
def test_a_sensitive_linked_post_without_a_summary_gets_a_general_warning(attachment):
    assert read(type="Page", sensitive=True, attachment=attachment)[0] == GENERAL_WARNING


def test_a_sensitive_note_without_a_summary_gets_no_warning():
    assert read(sensitive=True, summary="") == ("", "hi")


@pytest.mark.parametrize(
    ("summary", "warning"),
    [
        ("<spoilers>", "<spoilers>"),
        ("film <spoilers> ahead </spoilers>", "film <spoilers> ahead </spoilers>"),
        ("<politics> <!> <3 <b-movies>", "<politics> <!> <3 <b-movies>"),
        ('<P>a &amp; <span class="x">b</span><br/>&lt;c&gt;</P>', "a & b <c>"),
    ],
)
def test_only_known_tags_are_markup_in_a_summary(summary, warning):
    assert read(summary=summary) == (warning, "hi")


@pytest.mark.parametrize("summary", ["\u200b", " ", "<p></p>"])
def test_a_summary_without_words_leaves_a_general_warning(summary):
    assert read(summary=summary) == (GENERAL_WARNING, "hi")


def test_an_archives_summary_without_words_leaves_a_general_warning():
    [tweet] = records_of(outbox(toot(1, summary="\u200b")))

    assert tweet.content_warning == GENERAL_WARNING


def test_a_general_warning_alone_is_no_post():
    with pytest.raises(Dropped, match="empty"):
        read(summary="\u200b", content="")


def test_an_edit_lifts_and_restores_a_warning(fediverse, dora, follow):
    page = fediverse.publish(dora, type="Page", sensitive=True)
    assert tweet_of(page).content_warning == GENERAL_WARNING

    fediverse.send(dora, "Update", page := edit_of(page, sensitive=False))
    assert tweet_of(page).content_warning == ""

    fediverse.send(dora, "Update", edit_of(page, sensitive=True, summary="<war>"))
    assert tweet_of(page).content_warning == "<war>"


@pytest.mark.parametrize(
    ("label", "tag", "text"),
    [
        ("#12", None, "#12 (https://b.example/x)"),
        ("#Tea", {"type": "Hashtag", "name": "tea"}, "#Tea"),
        ("#café", {"type": "Hashtag", "name": "#cafe", "href": "https://b.example/x"}, "#café"),
        ("@bob", None, "@bob (https://b.example/x)"),
        ("@bob", {"type": "Mention", "href": "https://b.example/x"}, "@bob@b.example"),
    ],
)
def test_the_tags_say_which_links_are_hashtags_and_mentions(label, tag, text):
    assert read(content=f'<a href="https://b.example/x">{label}</a>', tag=tag)[1] == text


def test_emojis_are_text_and_take_no_place_of_an_image():
    emojis = '<img class="wp-smiley" src="https://b.example/e.png" alt="🙂">' * 20

    post = read_post(NOTE | {"content": f'{emojis}<img src="{FILE}?a&region=3">'})

    assert (post.text, post.files) == ("🙂" * 20, [(f"{FILE}?a&region=3", "", True)])
