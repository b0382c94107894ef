"""Importing a file again adds what was lost, doubles nothing, and keeps the author's changes."""

import pytest
from django.core.management import call_command

from archives.models import Job
from grpc_services.clients import media
from media.models import Media
from media.services import changes
from messaging import draining
from moderation.models import Action, Case
from tests.support.features import jobs
from tests.support.features.timelines import Person
from tests.support.samples.archives import (
    import_file,
    import_with_videos,
    x_file,
    x_note,
    x_photos,
    x_tweet,
    zipped,
)
from tests.support.samples.media import photo, video
from tweets import services
from tweets.models import Tweet, TweetVersion

LINK = "https://x.com/a/status/1/photo/1"
WITH_PHOTO = x_file(x_photos(1, "a.jpg"))
PHOTO_ZIP = zipped({"data/tweets.js": WITH_PHOTO, "data/tweets_media/1-a.jpg": photo()})
THREAD = [x_tweet(id, f"part {id}", f"2022-03-0{id}T10:00:00", reply_to=id - 1) for id in (1, 2, 3)]


def stored(field="content"):
    return list(Tweet.objects.order_by("id").values_list(field, flat=True))


def kinds():
    return [[one.kind for one in media.load(copies)] for copies in stored("media")]


@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
def test_the_zip_replaces_a_link_by_its_photo_and_no_later_file_takes_it_away(alice, api):
    import_file(alice, WITH_PHOTO)
    assert api.get(f"/tweet/{stored('id')[0]}").json()["tweet"]["content"] == f"look {LINK}"

    for archive in (PHOTO_ZIP, WITH_PHOTO, PHOTO_ZIP):
        import_file(alice, archive)
        shown = api.get(f"/tweet/{stored('id')[0]}").json()["tweet"]
        assert (shown["content"], len(shown["media"]), shown["edited_at"]) == ("look", 1, None)
    assert Media.objects.count() == 1


def test_a_sensitive_photo_that_comes_later_is_veiled(alice):
    tweets = x_file(x_photos(1, "a.jpg", possibly_sensitive=True))
    import_file(alice, tweets)
    assert stored("sensitive") == [False]

    import_file(alice, zipped({"data/tweets.js": tweets, "data/tweets_media/1-a.jpg": photo()}))

    assert (kinds(), stored("sensitive")) == ([["image"]], [True])


def test_the_zip_completes_a_long_text_and_no_later_file_cuts_it(alice, api):
    cut = x_file(x_tweet(1, "Well… bread needs… https://t.co/averylonglinktotherest"))
    notes = x_file(x_note("Well… bread needs #time"), name="note_tweet")
    for archive in (cut, zipped({"data/tweets.js": cut, "data/note-tweet.js": notes}), cut):
        import_file(alice, archive)

    assert stored() == ["Well… bread needs #time"]
    assert len(api.get("/tags/time/tweets").json()["tweets"]) == 1


def test_a_reply_gets_its_mark(alice):
    import_file(alice, x_file(x_tweet(2)))
    import_file(alice, x_file(x_tweet(2, reply_to=7, in_reply_to_screen_name="zoe")))
    assert stored("parent_url") == ["https://x.com/zoe/status/7"]


def test_parts_that_came_in_the_wrong_order_become_one_thread(alice, drain, monkeypatch):
    for tweets in (THREAD[1:], THREAD[:1], THREAD, THREAD):
        import_file(alice, x_file(*tweets))

    first, second, _ = stored("id")
    assert stored("parent_id") == [None, first, second]
    assert stored("root_id") == [None, first, first]
    assert (stored("num_replies"), stored("parent_url")) == ([1, 1, 0], [None] * 3)
    drain()
    monkeypatch.setattr(draining, "HANDLING_SECONDS", 0.0)
    call_command("audit", wait=0, only=["tweets"])


def test_a_thread_in_which_others_have_replied_stays_by_itself(alice, bob):
    import_file(alice, x_file(*THREAD[1:]))
    services.reply(parent_id=stored("id")[-1], user_id=bob.id, content="yes")
    import_file(alice, x_file(*THREAD))
    assert stored("parent_url")[1] == "https://x.com/i/status/1"


def test_an_edited_tweet_stays_as_it_is(alice):
    import_file(alice, WITH_PHOTO)
    Person(alice).edit(stored("id")[0], "look")

    _, [cause] = import_file(alice, PHOTO_ZIP)

    assert "stays as it is" in cause
    assert (kinds(), Media.objects.count()) == ([[]], 0)


def test_a_deleted_tweet_stays_deleted(alice):
    import_file(alice, WITH_PHOTO)
    services.delete_tweet(tweet_id=stored("id")[0], user_id=alice.id)
    import_file(alice, PHOTO_ZIP)
    assert (stored(), Media.objects.count()) == ([], 0)


def test_a_picture_that_moderators_removed_does_not_return(alice, drain):
    import_file(alice, PHOTO_ZIP)
    changes.remove(Media.objects.all())
    Action.objects.create(id=1, case=Case.objects.create(id=alice.id), kind="remove_media")
    drain()

    _, [cause] = import_file(alice, PHOTO_ZIP)

    assert "moderators" in cause
    assert (stored(), kinds()) == (["look"], [[]])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first_video", "expected"),
    [(None, [["video"], ["image"] * 2]), (b"refused", [["image"] * 2, ["video"]])],
)
def test_media_that_one_tweet_cannot_show_go_into_a_reply(alice, first_video, expected):
    files = {
        "data/tweets.js": x_file(x_photos(1, "thumb.jpg", "a.jpg", "b.jpg")),
        "data/tweets_media/1-a.jpg": photo(),
        "data/tweets_media/1-b.jpg": photo(),
    }
    if first_video:
        import_file(alice, zipped(files | {"data/tweets_media/1-clip.mp4": first_video}))
    archive = zipped(files | {"data/tweets_media/1-clip.mp4": video()})

    for _ in range(2):
        assert import_with_videos(alice, archive) == (1, [])

    assert (kinds(), Media.objects.count()) == (expected, 3)
    assert stored("parent_id") == [None, stored("id")[0]]
    assert stored() == ["look", ""]


@pytest.mark.slow
def test_a_video_that_x_calls_a_gif_becomes_one(alice, drain):
    tweet, clip = x_photos(1, "thumb.jpg"), {"data/tweets_media/1-loop.mp4": video(sound=False)}
    import_with_videos(alice, zipped({"data/tweets.js": x_file(tweet)} | clip))
    tweet["tweet"]["extended_entities"]["media"][0]["type"] = "animated_gif"

    import_with_videos(alice, zipped({"data/tweets.js": x_file(tweet)} | clip))
    drain()

    assert kinds() == [["gif"]]


def test_a_job_that_an_earlier_release_began_starts_again(alice, sign_in):
    jobs.start_import(sign_in(alice), x_file(*THREAD).encode(), visibility="public")
    Job.objects.update(total=5, done=2, used=2)

    jobs.run_jobs()

    assert list(Job.objects.values_list("total", "done", "used")) == [(3, 3, 3)]
    assert len(stored()) == 3


def test_the_rest_of_a_private_tweet_is_private(alice):
    text = "word " * 500
    cut = x_file(x_tweet(1, f"{text[:200]}…"))
    notes = x_file(x_note(text), name="note_tweet")
    import_file(alice, cut, visibility="mentioned")

    import_file(alice, zipped({"data/tweets.js": cut, "data/note-tweet.js": notes}))

    assert stored("visibility") == ["mentioned", "mentioned"]


def test_a_public_tweet_gets_no_private_photo(alice):
    import_file(alice, WITH_PHOTO)

    _, [cause] = import_file(alice, PHOTO_ZIP, visibility="followers")

    assert "more readers" in cause
    assert (kinds(), Media.objects.count()) == ([[]], 0)


def test_a_tweet_that_others_have_liked_changes_only_with_an_edit_mark(alice, bob, api):
    import_file(alice, x_file(x_tweet(1, "I love dogs"), x_tweet(2, "…and cats")))
    liked, _ = stored("id")
    Person(bob).client.post(f"/tweet/{liked}/like")

    import_file(alice, x_file(x_tweet(1, "I love dogs as food"), x_tweet(2, "Something else")))

    assert stored() == ["I love dogs as food", "…and cats"]
    assert api.get(f"/tweet/{liked}").json()["tweet"]["edited_at"]
    assert TweetVersion.objects.get(tweet_id=liked).content == "I love dogs"
