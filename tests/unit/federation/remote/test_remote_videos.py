"""The video of a remote post replaces its link. alice follows dora."""

import pytest

from grpc_services.clients import media
from media.models import Media
from media.services import encoding, evicting, remote_uploads
from tests.support.features.federating import tweet_of
from tests.support.samples.documents import PDF
from tests.support.samples.media import sound as tone
from tests.support.samples.media import video
from tests.support.servers.loopback_sites import respond
from tests.unit.federation.remote.test_remote_images import (  # noqa: F401 fixtures
    fetched,
    image,
    publish,
    shown,
)

pytestmark = pytest.mark.usefixtures("follow")


@pytest.fixture
def clip(image):  # noqa: F811
    def clip(name, **options):
        body = video((32, 32), **options)
        return image(name, respond(200, body), type="Document", mediaType="video/mp4")

    return clip


@pytest.fixture
def encode(fediverse):
    def encode():
        while waiting := encoding.take_next():
            encoding.encode(waiting)
        fediverse.end_pauses()
        fediverse.run()

    return encode


def kinds_of(note):
    return [copy.kind for copy in media.load(tweet_of(note).media)]


def test_the_first_video_is_copied_and_sound_stays_a_link(
    publish,  # noqa: F811
    image,  # noqa: F811
    clip,
    encode,
    peer,
    alices,
):
    note = publish(image("s", type="Document", mediaType="audio/mpeg"), clip("v"), clip("w"))
    assert shown(note) == ([], ["s", "v", "w"])

    encode()

    assert (shown(note), fetched(peer)) == ((["v"], ["s", "w"]), ["v"])
    [attachment] = alices.get(f"statuses/{tweet_of(note).id}")["media_attachments"]
    assert attachment["type"] == "video"
    assert attachment["url"].startswith("https://our.example/")


def test_a_sound_is_copied_and_a_document_stays_a_link(publish, image, encode, alices):  # noqa: F811
    document = image("d", respond(200, PDF), type="Document", mediaType="application/pdf")
    note = publish(document, image("s", respond(200, tone()), type="Audio", mediaType="audio/mpeg"))
    untyped = publish(image("u", respond(200, PDF), type="Document"))

    encode()

    assert (shown(note), shown(untyped)) == ((["s"], ["d"]), ([], ["u"]))
    [attachment] = alices.get(f"statuses/{tweet_of(note).id}")["media_attachments"]
    assert attachment["type"] == "audio"


@pytest.mark.parametrize(
    ("seconds", "sound", "kinds"),
    [(60, False, ["gif"]), (61, False, ["video"]), (1, True, ["video"]), (142, False, [])],
)
def test_a_short_silent_video_is_a_gif_and_a_long_one_a_link(
    publish,  # noqa: F811
    clip,
    encode,
    seconds,
    sound,
    kinds,
):
    note = publish(clip("v", frames=seconds, rate=1, sound=sound))

    encode()

    assert kinds_of(note) == kinds


def test_a_video_stays_a_link_while_too_many_wait(publish, clip, encode, monkeypatch):  # noqa: F811
    monkeypatch.setattr(remote_uploads, "MAX_WAITING_VIDEOS", 1)
    first, second = publish(clip("v")), publish(clip("w"))

    encode()

    assert (shown(first), shown(second)) == ((["v"], []), ([], ["w"]))


def test_a_video_is_not_downloaded_while_three_of_its_author_wait(
    publish,  # noqa: F811
    clip,
    encode,
    peer,
):
    notes = [publish(clip(name)) for name in "vwxy"]
    assert fetched(peer) == ["v", "w", "x"]

    encode()
    encode()

    assert (fetched(peer), kinds_of(notes[-1])) == (["v", "w", "x", "y"], ["video"])


def test_a_video_that_ends_its_encoder_twice_stays_a_link(publish, clip, encode):  # noqa: F811
    note = publish(clip("v"))
    Media.objects.update(attempts=2)

    encode()

    assert shown(note) == ([], ["v"])


def test_rejecting_media_keeps_a_video_out(fediverse, publish, clip, peer):  # noqa: F811
    fediverse.set_rule(peer, "noop", reject_media=True)

    assert (shown(publish(clip("v"))), fetched(peer)) == (([], ["v"]), [])


@pytest.mark.parametrize(("sound", "kind"), [(True, "video"), (False, "gif")])
def test_videos_fill_only_half_of_the_space(publish, image, clip, encode, settings, sound, kind):  # noqa: F811
    notes = publish(image("a")), publish(clip("v", sound=sound)), publish(clip("w", sound=sound))
    encode()
    settings.FEDERATION_MEDIA_GB = 3.5 * evicting.MIN_BYTES / evicting.GIGABYTE

    evicting.evict_oldest()
    encode()

    assert [*map(kinds_of, notes)] == [["image"], [], [kind]]
