"""An optional field of an unexpected shape never costs the tweet."""

import pytest

from archives.reading.records import MISSING_MEDIA_MESSAGE
from tests.support.samples.archives import (
    ACTOR,
    EVERYONE,
    import_file,
    outbox,
    records_of,
    toot,
    x_file,
    x_note,
    x_tweet,
    zipped,
)
from tweets.models import Tweet

BOB = "https://other.example/users/bob"
SHAPES = (7, True, "odd", ["odd", None, [7]], {"odd": 7}, [{"odd": 7}])
# Each function puts a value into one optional field.
MASTODON_FIELDS = {
    **{
        name: lambda value, name=name: {name: value}
        for name in (
            *("quote", "quoteUri", "quoteUrl", "inReplyTo", "url", "summary", "sensitive"),
            *("tag", "contentMap", "oneOf", "anyOf", "attachment", "attributedTo"),
        )
    },
    "audience": lambda value: {"to": [value], "cc": [value]},
    "mention": lambda value: {"tag": [{"type": "Mention", "href": value, "name": value}]},
    "option": lambda value: {"oneOf": [{"name": value, "replies": value}]},
    "picture": lambda value: {"attachment": [{"url": value, "name": value, "focalPoint": value}]},
}
X_FIELDS = {
    **{
        name: lambda value, name=name: {name: value}
        for name in (
            *("entities", "extended_entities", "edit_info", "lang"),
            *("in_reply_to_screen_name", "in_reply_to_status_id_str", "in_reply_to_status_id"),
        )
    },
    "lists": lambda value: {"entities": {"urls": value, "media": value}},
    "link": lambda value: {"entities": {"urls": [{"url": value, "expanded_url": value}]}},
    "picture": lambda value: {
        "entities": {
            "media": [dict.fromkeys(("url", "expanded_url", "media_url", "ext_alt_text"), value)]
        }
    },
    "edit": lambda value: {"edit_info": {"initial": value, "edit": value}},
    "versions": lambda value: {"edit_info": {"initial": {"editTweetIds": value}}},
}


def test_a_post_that_quotes_a_deleted_post_keeps_its_text_and_its_replies(alice):
    quote = toot(1, "<p>So true</p>", quote={"type": "Tombstone"})
    reply = toot(2, inReplyTo=f"{ACTOR}/statuses/1")

    assert import_file(alice, outbox(quote, reply)) == (2, [])

    first, second = Tweet.objects.order_by("id")
    assert (first.content, second.parent_id) == ("So true", first.id)


def test_the_flag_sensitive_folds_no_text():
    files = (outbox(toot(1, sensitive=True)), x_file(x_tweet(1, possibly_sensitive=True)))

    assert [record.sensitive for file in files for record in records_of(file)] == [False, False]


@pytest.mark.parametrize("field", MASTODON_FIELDS)
def test_a_post_of_mastodon_keeps_its_text(field):
    posts = [toot(id, **MASTODON_FIELDS[field](shape)) for id, shape in enumerate(SHAPES)]
    records = records_of(zipped({"outbox.json": outbox(*posts)}))
    assert [record.text[:5] for record in records] == ["hello"] * len(SHAPES)


@pytest.mark.parametrize("field", X_FIELDS)
def test_a_tweet_of_x_keeps_its_text(field):
    tweets = [x_tweet(id, **X_FIELDS[field](shape)) for id, shape in enumerate(SHAPES, 10)]
    records = records_of(zipped({"data/tweets.js": x_file(*tweets)}))
    assert [record.text for record in records] == ["hello"] * len(SHAPES)


@pytest.mark.parametrize("shape", SHAPES)
def test_a_long_tweet_of_x_keeps_its_end(shape):
    note = x_note("A b c")
    note["noteTweet"]["core"]["urls"] = shape
    files = {"tweets.js": x_file(x_tweet(1, "A b…")), "note-tweet.js": x_file(note)}
    assert [record.text for record in records_of(zipped(files))] == ["A b c"]


def test_an_object_in_place_of_a_uri_gives_its_uri():
    post = toot(
        2,
        to=[{"id": EVERYONE}],
        inReplyTo={"type": "Note", "id": f"{BOB}/statuses/1"},
        url=[{"type": "Link", "href": "https://toot.example/2"}],
    )
    [record] = records_of(outbox(post))
    assert record.visibility == "public"
    assert (record.parent_url, record.url) == (f"{BOB}/statuses/1", "https://toot.example/2")


def test_an_unreadable_audience_gives_no_readers():
    [record] = records_of(outbox(toot(1, to=[{"odd": 7}])))
    assert record.visibility == "mentioned"


def test_a_reply_to_an_unreadable_parent_stays_a_reply():
    [post] = records_of(outbox(toot(1, inReplyTo={"type": "Tombstone"})))
    [tweet] = records_of(x_file(x_tweet(1, reply_to="odd")))
    assert post.parent_url == tweet.parent_url == ""


def test_an_unreadable_warning_or_picture_is_listed_as_a_loss():
    [post] = records_of(outbox(toot(1, summary={"en": "food"}, attachment=[7])))
    assert post.losses == (
        MISSING_MEDIA_MESSAGE,
        "the content warning can't be read, so it is left out",
    )
    assert post.sensitive
