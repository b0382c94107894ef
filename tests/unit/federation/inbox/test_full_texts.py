"""The site keeps the text that a reader can get nowhere else. alice follows dora."""

import pytest

from common.fediverse.ids import user_uri
from tests.support.features.federating import HOST, tweet_of
from tests.support.servers.peers import edit_of

pytestmark = pytest.mark.usefixtures("follow")

LONGEST = "word " * 999 + "final"
NOTICE = "…\n[This post was too long, and was cut here.]"
REVIEW = {"type": "Article", "name": "A review"}
TAGS = [{"type": "Hashtag", "name": name} for name in ("#Boats", "#kelp")]


@pytest.fixture
def for_followers(fediverse, dora):
    return lambda text, **more: fediverse.publish(dora, text, to=dora.followers, **more)


def test_an_article_for_followers_keeps_its_text(for_followers, feed):
    for_followers("<p>It is slow.</p><p>Read it.</p>", **REVIEW)

    assert feed() == ["A review\n\nIt is slow.\n\nRead it."]


def test_an_article_in_a_direct_message_keeps_its_text(fediverse, dora, alice):
    review = fediverse.publish(dora, "It is slow.", to=user_uri(alice.id), **REVIEW)

    assert tweet_of(review).content == "A review\n\nIt is slow."


@pytest.mark.parametrize(
    ("abstract", "text"),
    [("In short", "In short\n\nIt is slow. Read it."), ("It is slow. […]", "It is slow. Read it.")],
)
def test_an_abstract_for_followers_stays_unless_the_text_repeats_it(for_followers, abstract, text):
    review = for_followers("It is slow. Read it.", summary=abstract, **REVIEW)

    assert tweet_of(review).content == f"A review\n\n{text}"


def test_a_video_for_followers_keeps_its_text_and_its_link(for_followers):
    video = for_followers("We sailed.", type="Video", name="A trip")

    assert tweet_of(video).content == f"A trip\n\nWe sailed.\n{video['id']}"


def test_a_long_post_for_followers_is_whole_after_an_edit_too(fediverse, dora, for_followers, feed):
    note = for_followers(LONGEST)
    assert feed() == [LONGEST]

    fediverse.send(dora, "Update", edit_of(note, content=LONGEST.upper()))

    assert feed() == [LONGEST.upper()]


@pytest.mark.parametrize(
    ("html", "beginning"),
    [
        pytest.param("a" * 5001, "a" * 4999, id="just too long"),
        pytest.param("a" + "<i>" * 2001 + "b", "a", id="too many tags"),
    ],
)
def test_a_longer_post_for_followers_says_that_it_was_cut(for_followers, html, beginning):
    assert tweet_of(for_followers(html)).content == beginning + NOTICE


def test_a_mention_behind_the_cut_stays(for_followers, alice):
    note = for_followers(f"{'a' * 5001} @alice@{HOST}", mentions=[user_uri(alice.id)])

    assert tweet_of(note).content.endswith(f"{NOTICE}\n@alice")


@pytest.mark.parametrize(
    ("properties", "excerpt", "hashtags"),
    [
        ({"summary": "<p>In short</p>"}, "In short", "#Boats #kelp"),
        ({"content": "<p>It is slow. #Kelp</p>"}, "It is slow. #Kelp", "#Boats"),
        ({"content": "a" * 600}, "a" * 499 + "…", "#Boats #kelp"),
    ],
    ids=["abstract", "short text", "long text"],
)
def test_a_public_article_has_an_excerpt_a_link_and_its_hashtags(
    fediverse, dora, feed, properties, excerpt, hashtags
):
    article = fediverse.publish(dora, tag=TAGS, **REVIEW, **properties)

    assert feed() == [f"A review\n\n{excerpt}\n{article['id']}\n{hashtags}"]


def test_a_long_warning_also_stands_before_the_text(fediverse, dora):
    warning = "w" * 100 + " a dead fish"

    tweet = tweet_of(fediverse.publish(dora, "Look", summary=warning))

    assert (tweet.content_warning, tweet.content) == ("w" * 99 + "…", f"{warning}\n\nLook")


def test_a_warning_that_fits_is_not_repeated(fediverse, dora):
    tweet = tweet_of(fediverse.publish(dora, "Look", summary="w" * 100))

    assert (tweet.content_warning, tweet.content) == ("w" * 100, "Look")
