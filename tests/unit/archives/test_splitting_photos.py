"""An import keeps ten photos in one tweet, and leaves the threads of older releases alone."""

import pytest

from common.limits import media as limits
from grpc_services.clients import media
from media.models import Media
from tests.support.features.jobs import export
from tests.support.features.uploads import make_image
from tests.support.samples.archives import import_file, x_file, x_photos, zipped
from tests.support.samples.media import photo
from tweets import services
from tweets.models import Tweet


def archive_of(count, *, missing=0):
    """Returns an archive with one tweet of `count` photos, which lacks the last files."""
    names = [f"{number}.jpg" for number in range(count)]
    files = {f"data/tweets_media/1-{name}": photo() for name in names[: count - missing]}
    return zipped({"data/tweets.js": x_file(x_photos(1, *names)), **files})


def count_photos():
    return [len(media.load(tweet.media)) for tweet in Tweet.objects.order_by("id")]


@pytest.fixture
def import_in_fours(alice, monkeypatch):
    """Imports an archive for alice as version 0.5.0 did."""

    def import_in_fours(archive):
        with monkeypatch.context() as patch:
            patch.setattr(limits, "MAX_PER_TWEET", 4)
            import_file(alice, archive)

    return import_in_fours


def test_an_export_and_its_import_keep_one_tweet(sign_in, alice, bob):
    as_alice = sign_in(alice)
    alts = [f"Photo {number}" for number in range(10)]
    as_alice.post("/tweet", {"media_ids": [str(make_image(alice.id, alt=alt).id) for alt in alts]})

    import_file(bob, export(as_alice).fp.getvalue())

    imported = Tweet.objects.get(user_id=bob.id)
    assert [attachment.alt for attachment in media.load(imported.media)] == alts


def test_further_photos_continue_in_a_reply_also_after_a_repair(alice):
    import_file(alice, archive_of(13, missing=2))
    assert count_photos() == [10, 1]

    import_file(alice, archive_of(13))

    assert count_photos() == [10, 3]


def test_repeating_an_import_that_was_split_into_fours_adds_nothing(alice, import_in_fours):
    import_in_fours(archive_of(10))

    assert import_file(alice, archive_of(10)) == (1, [])

    assert (count_photos(), Media.objects.count()) == ([4, 4, 2], 10)


def test_the_photos_of_deleted_replies_do_not_return(alice, import_in_fours):
    import_in_fours(archive_of(6))
    services.delete_tweet(tweet_id=Tweet.objects.latest("id").id, user_id=alice.id)

    import_file(alice, archive_of(6))

    assert count_photos() == [4]


def test_a_thread_of_fours_gets_its_lost_photos(alice, import_in_fours):
    import_in_fours(archive_of(10, missing=4))

    import_file(alice, archive_of(10))

    assert count_photos() == [4, 4, 2]
