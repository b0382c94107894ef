"""Mastodon's archives."""

import pytest

from archives.reading import recognise
from common.text.html_text import as_text
from grpc_services.clients import media
from notifications.models import Notification
from tests.support.samples.archives import (
    ACTOR,
    EVERYONE,
    as_file,
    import_file,
    outbox,
    records_of,
    toot,
    zipped,
)
from tests.support.samples.media import photo
from tweets.models import Tweet

BOB = "https://other.example/users/bob"
FOLLOWERS = f"{ACTOR}/followers"
EYE = "\N{EYE}"
MENTION = (
    '<span class="h-card">'
    '<a href="https://other.example/@bob" class="u-url mention">@<span>bob</span></a></span>'
)
THREAD = (toot(2, "<p>two</p>", inReplyTo=f"{ACTOR}/statuses/1"), toot(1, "<p>Café</p>"))
SAVED = {
    "alone": outbox(*THREAD),
    "ZIP": zipped({"outbox.json": outbox(*THREAD)}),
    "repacked on macOS": zipped({"a/outbox.json": outbox(*THREAD), "__MACOSX/a/outbox.json": "\0"}),
    "indented, with CRLF": outbox(*THREAD, indent=2).replace("\n", "\r\n").encode("utf-8-sig"),
    "UTF-16": outbox(*THREAD).encode("utf-16"),
}


def stored(field="content"):
    return list(Tweet.objects.order_by("id").values_list(field, flat=True))


@pytest.mark.parametrize("way", SAVED)
def test_it_gives_its_oldest_post_first_and_needs_no_choice(way):
    assert recognise(as_file(SAVED[way])) == "tweets"
    first, second = records_of(SAVED[way])
    assert (first.text, str(first.created_at)) == ("Café", "2023-05-04 10:01:00+00:00")
    assert second.parent_key == first.key


def test_a_file_of_one_long_line_is_read():
    assert len(records_of(outbox(*(toot(number, "word " * 200) for number in range(700))))) == 700


@pytest.mark.parametrize(
    ("html", "text"),
    [
        ("<p>a &amp;lt; b<br>c</p><p>d</p>", "a &lt; b\nc\n\nd"),
        (f"<p>{MENTION} hi</p>", "@bob@other.example hi"),
        ('<a href="https://toot.example/tags/snow" rel="tag">#<span>Snow</span></a>', "#Snow"),
        ('<a href="https://a.org/b/c"><span>https://</span>a.org/b</a>', "https://a.org/b/c"),
        ('<a href="https://a.org/K%C3%B6ln">https://a.org/Köln</a>', "https://a.org/K%C3%B6ln"),
        ('<a href="https://a.org/">my site</a>', "my site (https://a.org/)"),
        ('<a href="javascript:x">click</a><script>x</script><![', "click<!["),
        ("<ul><li>a</li><li>b</li></ul><![x]>c", "- a\n- b\n\nc"),
    ],
)
def test_html_becomes_the_typed_text(html, text):
    assert as_text(html, {}) == text


@pytest.mark.core
def test_no_post_gets_more_readers_and_nobody_is_notified(alice, bob, drain):
    posts = [
        toot(1, cc=[FOLLOWERS]),
        toot(2, to=[FOLLOWERS], cc=[EVERYONE]),
        toot(3, to=[FOLLOWERS], cc=[BOB]),
        toot(4, "@bob psst", to=[BOB]),
        toot(5, to=[f"{BOB}/followers"]),
        toot(6, localOnly=True),
    ]

    used, [cause] = import_file(alice, outbox(*posts), visibility=None)
    assert (used, "is now locked" in cause) == (6, True)
    drain()

    assert stored("visibility") == [
        *("public", "unlisted", "followers"),
        *("mentioned", "mentioned", "followers"),
    ]
    assert stored("recipients")[3] == "[]"
    assert not Notification.objects.exists()


def test_a_post_keeps_its_warning_its_media_and_whom_it_answers(alice):
    path = "media_attachments/files/1/original/a.jpg"
    post = toot(
        1,
        f"<p>{MENTION} ja</p>",
        summary="food",
        sensitive=True,
        contentMap={"de": "…"},
        inReplyTo=f"{BOB}/statuses/9",
        tag=[{"type": "Mention", "href": BOB, "name": "@bob@other.example"}],
        attachment=[{"url": f"/bucket/{path}", "name": "Bread", "focalPoint": [0.5, -1]}],
    )
    archive = zipped({"outbox.json": outbox(post), path: photo()})

    for _ in range(2):
        assert import_file(alice, archive) == (1, [])

    tweet = Tweet.objects.get()
    assert (tweet.content_warning, tweet.sensitive, tweet.language) == ("food", True, "de")
    assert (tweet.parent_url, tweet.parent_name) == (f"{BOB}/statuses/9", "bob@other.example")
    [picture] = media.load(tweet.media)
    assert (picture.alt, picture.focus_x, picture.focus_y) == ("Bread", 0.5, -1)


def test_a_description_that_is_cut_is_listed(alice):
    post = toot(1, attachment=[{"url": "/media_attachments/a.jpg", "name": "a" * 1501}])
    archive = zipped({"outbox.json": outbox(post), "media_attachments/a.jpg": photo()})

    assert import_file(alice, archive) == (
        1,
        ["the description of a picture or video is cut to 1,500 characters"],
    )
    assert Tweet.objects.get().content == "hello"


def test_nothing_is_lost_silently(alice):
    options = [{"name": "rye", "replies": {"totalItems": 3}}, {"name": "wheat"}]
    activities = [
        {"type": "Announce", "object": f"{BOB}/statuses/9"},
        {"type": "Like", "object": toot(9)["object"]},
        toot(1, "", attachment=[{"url": "/media_attachments/a.mp3"}]),
        toot(2, "<p>Which?</p>", oneOf=options),
        toot(3, summary="w" * 101),
        toot(4, published="soon"),
    ]

    used, causes = import_file(alice, outbox(*activities))

    assert (used, len(causes)) == (3, 5)
    assert stored() == [
        "https://toot.example/@alice/1",
        "Which?\n\n○ rye (3)\n○ wheat",
        f"{'w' * 101}\n\nhello",
    ]


def test_a_quote_of_ones_own_post_stays_a_quote(alice):
    link = '<p class="quote-inline">RE: https://toot.example/@alice/1</p>'
    posts = outbox(toot(1), toot(2, f"<p>Yes</p>{link}", quoteUri=f"{ACTOR}/statuses/1"))

    assert import_file(alice, zipped({"outbox.json": posts, "likes.json": outbox()})) == (2, [])

    assert (stored()[1], stored("quote_of")[1]) == ("Yes", stored("id")[0])


@pytest.mark.parametrize(
    ("post", "visibility"),
    [
        (toot(1, f"<p>Between us {EYE}</p>"), "followers"),
        (toot(1, f"<p>Between us {EYE}\ufe0f</p>\n", to=[FOLLOWERS], cc=[EVERYONE]), "followers"),
        (toot(1, f"<p>Which? {EYE}</p>", oneOf=[{"name": "rye"}]), "followers"),
        (toot(1, f'<p>Yes {EYE}</p><p class="quote-inline">RE: {BOB}/statuses/9</p>'), "followers"),
        (toot(1, f"<p>psst {EYE}</p>", to=[BOB]), "mentioned"),
        (toot(1, f"<p>{EYE} see</p>"), "public"),
    ],
)
def test_a_post_that_ends_with_an_eye_is_not_published(post, visibility):
    [record] = records_of(outbox(post))
    assert record.visibility == visibility


def test_the_author_learns_that_an_eye_has_hidden_a_post(alice):
    used, [_lock, cause] = import_file(alice, outbox(toot(1, EYE), toot(2, EYE, to=[FOLLOWERS])))

    assert (used, stored("visibility")) == (2, ["followers", "followers"])
    assert "eye emoji" in cause


def test_boosts_take_one_line_after_the_losses(alice):
    boosts = [{"type": "Announce", "object": f"{BOB}/statuses/9"}] * 5100
    likes = [{"type": "Like", "object": f"{BOB}/statuses/9"}] * 2
    post = toot(1, attachment=[{"url": "/media_attachments/a.jpg"}])

    used, causes = import_file(alice, outbox(*boosts, *likes, post))

    assert used == 1
    assert causes == [
        "a picture or video is not in the file",
        "boosts are not imported; the file has 5,100",
        "activities other than posts are not imported; the file has 2",
    ]
