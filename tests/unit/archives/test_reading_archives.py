"""The tweets of X's archives and of ours, and the files that are refused."""

import gzip
import io
import json
import random
import tracemalloc
import zipfile
from contextlib import suppress

import pytest

from archives.reading import Unreadable, count, recognise, zips
from archives.reading.records import MAX_ENTRIES, MAX_RECORD_LENGTH
from common.limits.media import MEGABYTE
from tests.support.samples.archives import (
    FOLLOWS,
    as_file,
    outbox,
    own_tweet,
    own_zip,
    records_of,
    toot,
    x_file,
    x_note,
    x_protection,
    x_tweet,
    zipped,
)

FIRST = x_tweet(1, "Café “one”", "2012-01-02T03:04:05")
SECOND = x_tweet(2, "two", reply_to=1)
ALONE = x_file(SECOND, FIRST)
SAVED = {
    "ZIP": zipped({"data/tweets.js": ALONE, "data/deleted-tweets.js": x_file(x_tweet(3))}),
    "repacked": zipped({"my x/data/tweets.js": ALONE, "__MACOSX/my x/data/._tweets.js": "\0"}),
    "repacked on Windows": zipped({"X\\Data\\Tweets.js": ALONE}),
    "parts": zipped({"data/tweet.js": x_file(SECOND), "data/tweet-part1.js": x_file(FIRST)}),
    "monthly": zipped(
        {
            "tweets.csv": "tweet_id,in_reply_to_status_id",
            "data/js/tweet_index.js": "var tweet_index = []",
            "data/js/tweets/2012_01.js": f"Grailbird.data.t = \n{json.dumps([FIRST['tweet']])}",
            "data/js/tweets/2022_03.js": f"Grailbird.data.t = \n{json.dumps([SECOND['tweet']])}",
        }
    ),
    "before 2020": x_file(SECOND["tweet"], FIRST["tweet"], name="tweet"),
    "plain JSON": json.dumps([SECOND, FIRST]),
    "semicolon and CRLF": f"\n{ALONE};\n".replace("\n", "\r\n"),
    "byte-order mark": ALONE.encode("utf-8-sig"),
    "UTF-16": ALONE.encode("utf-16"),
    "a typed language": ALONE.replace('"en"', '" EN. "'),
    "a tweet twice": x_file(SECOND, FIRST, SECOND),
}
REFUSED = {
    "is empty": b"",
    "no text": b"\x89PNG\r\n\x1a\n\0\0\1",
    "must be an archive": "Dear Bob,\nhow are you?\n",
    "another file of X": x_file(FIRST, name="deleted_tweets"),
    "has no tweets": zipped({"holiday.jpg": "…"}),
    "save it as CSV": zipped({"xl/workbook.xml": ""}),
    "has no posts": outbox("https://toot.example/users/bob/statuses/1"),
    "packed with gzip": gzip.compress(b"outbox.json"),
    "choose the ZIP file": '"tweet_id","in_reply_to_status_id","expanded_urls"\n"3","","https://a.org/b/1"',
    "unpack it": zipped({"follows.csv": FOLLOWS}),
    "incomplete ZIP": SAVED["ZIP"][:-30],
    "unusual compression": zipped({"tweets.js": ALONE}, zipfile.ZIP_BZIP2),
    "cut off or too long in line 6": ALONE[: ALONE.index("Mar")],
    "too long": x_file(x_tweet(1, "a" * MAX_RECORD_LENGTH)),
    "damaged": '[{"a":' + "[" * 100_000,
    "save it as UTF-8": ALONE.encode("cp1252"),
    "each part by itself": ALONE + ALONE,
    "newer version": own_zip({"manifest.json": '{"format": "microblog-archive", "version": 2}'}),
}


@pytest.mark.parametrize("way", SAVED)
def test_an_archive_gives_its_oldest_tweet_first_however_it_was_saved(way):
    records = records_of(SAVED[way])
    assert {one.language for one in records} == {"en"}
    assert [(one.key, one.parent_key, one.text, str(one.created_at)) for one in records] == [
        ("x:1", "", "Café “one”", "2012-01-02 03:04:05+00:00"),
        ("x:2", "x:1", "two", "2022-03-04 10:00:00+00:00"),
    ]


@pytest.mark.parametrize("cause", REFUSED)
def test_another_file_is_refused_with_its_cause(cause):
    with pytest.raises(Unreadable, match=cause):
        records_of(REFUSED[cause])


def test_texts_are_unescaped_once_and_links_expanded():
    urls = [{"url": "https://t.co/a", "expanded_url": "https://example.org/?a&copy=1"}]
    tweet = x_tweet(1, "&lt;3 &amp;lt; https://t.co/a https://t.co/ab", entities={"urls": urls})
    [record] = records_of(x_file(tweet))
    assert record.text == "<3 &lt; https://example.org/?a&copy=1 https://t.co/ab"


def test_long_tweets_of_one_second_each_get_their_own_rest():
    tweets = x_file(
        x_tweet(1, "A &amp; b… https://t.co/x"), x_tweet(2, "@bob C d…"), x_tweet(3, "A")
    )
    notes = x_file(x_note("C d e"), x_note("A & b c"), name="note_tweet")
    records = records_of(zipped({"data/tweets.js": tweets, "data/note-tweet.js": notes}))
    assert [one.text for one in records] == ["A & b c", "@bob C d e", "A"]


def test_broken_tweets_are_named_and_retweets_and_earlier_versions_counted():
    versions = {"editTweetIds": ["2", "3"]}
    broken, edited, reply, retweets, earlier = records_of(
        x_file(
            x_tweet(9, created_at="yesterday"),
            x_tweet(1, "RT @bob: hello"),
            x_tweet(2, "helo", edit_info={"initial": versions}),
            x_tweet(3, "hello", edit_info={"edit": {"editControlInitial": versions}}),
            x_tweet(4, reply_to=3),
            x_tweet(5, "RT @carol: hello"),
        )
    )
    assert broken.where == "line 2"
    assert retweets.cause == "retweets are not imported; the file has 2"
    assert earlier.cause == "earlier versions of edited tweets are not imported; the file has 1"
    assert reply.parent_key == edited.key == "x:2"


def test_a_long_tweet_keeps_the_link_to_the_tweet_that_it_quotes():
    links = {"a": "https://twitter.com/bob/status/7", "b": "https://twitter.com/i/web/status/1"}
    urls = [{"url": f"https://t.co/{one}", "expanded_url": url} for one, url in links.items()]
    tweets = x_file(x_tweet(1, "See… https://t.co/a https://t.co/b", entities={"urls": urls}))
    notes = x_file(x_note("See this:"), name="note_tweet")
    [record] = records_of(zipped({"data/tweets.js": tweets, "data/note-tweet.js": notes}))
    assert record.text == "See this: https://twitter.com/bob/status/7"


def test_an_edited_tweet_has_the_time_of_its_first_version():
    first, reply, edit = 1654063315153846272, 1654063566812086272, 1654064573445046272
    versions = {"edit": {"editControlInitial": {"editTweetIds": [first, edit]}}}
    records = records_of(
        x_file(
            x_tweet(edit, "one", "2023-05-04T10:05:00", edit_info=versions),
            x_tweet(reply, "two", "2023-05-04T10:01:00", reply_to=first),
        )
    )
    assert [(one.text, f"{one.created_at:%H:%M}") for one in records] == [
        ("one", "10:00"),
        ("two", "10:01"),
    ]
    assert records[1].parent_key == records[0].key


def test_a_retweet_that_was_typed_is_a_tweet():
    typed = "RT @bob: rye is best <- I disagree"
    before_the_button = x_tweet(1, typed, "2009-05-04T10:00:00")
    of_a_monthly_archive = x_tweet(2, typed, user={"screen_name": "alice"})
    records = records_of(x_file(before_the_button, of_a_monthly_archive))
    assert [one.key for one in records] == ["x:1", "x:2"]


def test_a_later_part_alone_asks_for_the_zip():
    *_, warning = records_of(ALONE.replace("part0", "part1"))
    assert "whole ZIP" in warning.cause


@pytest.mark.long
def test_the_entries_that_macos_adds_do_not_count():
    names = [f"{'archive' * 12}/data/tweets_media/{id}-{'a' * 30}.jpg" for id in range(30_000)]
    files = dict.fromkeys([*names, *(f"__MACOSX/{name}" for name in names)], "")
    assert len(records_of(zipped(files | {"tweets.js": ALONE}, zipfile.ZIP_STORED))) == 2


def test_the_person_says_who_may_see_tweets_unless_the_archive_does():
    files = {"data/tweets.js": ALONE}
    for content in (ALONE, zipped(files | x_protection()), own_tweet(1)):
        with pytest.raises(Unreadable) as raised:
            recognise(as_file(content))
        assert raised.value.field == "visibility"
    for content in (outbox(toot(1)), zipped(files | x_protection("Protect", "Unprotect"))):
        assert recognise(as_file(content)) == "tweets"
        assert records_of(content)[0].visibility == "public"


@pytest.mark.parametrize("limit", ["MAX_ENTRIES", "MAX_UNPACKED_BYTES", "MAX_TEXT_BYTES"])
def test_a_zip_has_limits(limit, monkeypatch):
    monkeypatch.setattr(zips, limit, 1)
    with pytest.raises(Unreadable, match="at most"):
        recognise(as_file(SAVED["ZIP"]))


@pytest.mark.long
def test_a_damaged_file_raises_no_other_error():
    chance = random.Random(1)
    own = own_zip({"tweets.jsonl": own_tweet(1), "following_accounts.csv": FOLLOWS})
    for sample in [*SAVED.values(), FOLLOWS, own_tweet(1), own, outbox(toot(1))] * 500:
        content = bytearray(as_file(sample).read())
        for _ in range(chance.randint(1, 3)):
            content[chance.randrange(len(content))] = chance.randrange(256)
        with suppress(Unreadable):
            records_of(content)


class CountedFile(io.BytesIO):
    bytes_read = 0

    def read(self, size=-1, /):
        chunk = super().read(size)
        self.bytes_read += len(chunk)
        return chunk

    read1 = read


@pytest.mark.parametrize("part", [b"\n", b" ", b"[", b"{", b"a b\n", b"PK\3\4"])
def test_a_large_file_of_another_kind_is_refused_by_its_beginning_or_end(part):
    file = CountedFile(part * 20 * MEGABYTE)

    with pytest.raises(Unreadable):
        recognise(file)

    assert 0 < file.bytes_read < 2 * MEGABYTE


@pytest.mark.long
@pytest.mark.parametrize(
    ("entries", "most_bytes"), [(MAX_ENTRIES, 70 * MAX_ENTRIES), (3 * MAX_ENTRIES, 1000)]
)
def test_a_large_zip_of_another_kind_is_refused_by_its_directory(entries, most_bytes):
    """An entry has 62 bytes in the directory. A directory that is too large is not read."""
    photos = {f"photos/{number}.jpg": "" for number in range(entries)}
    file = CountedFile(zipped(photos, zipfile.ZIP_STORED))

    with pytest.raises(Unreadable):
        recognise(file)

    assert 0 < file.bytes_read < most_bytes


@pytest.mark.long
def test_memory_does_not_grow_with_the_file():
    file = as_file(x_file(*(x_tweet(id, "word " * 400) for id in range(1, 10_001))))
    tracemalloc.start()
    try:
        assert count(file, "tweets") == 10_000
        assert tracemalloc.get_traced_memory()[1] < 6 * MEGABYTE
    finally:
        tracemalloc.stop()
