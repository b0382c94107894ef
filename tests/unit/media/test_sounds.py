"""Sounds are encoded like videos, and have the same kind of URL."""

import io

import av
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from rest_framework.test import APIClient

from accounts.models import User
from common.http import ranges
from media.models import Media
from tests.support.features.messages import refusal
from tests.support.features.uploads import encode_waiting, send_file, stored_keys
from tests.support.samples.media import PLACE, sound, video
from tests.support.visitors.third_party import app_of

pytestmark = pytest.mark.slow

FORMATS = {
    "MP3 with a cover": lambda: sound(has_cover=True),
    "M4A with a cover": lambda: sound("mp4", "aac", has_cover=True),
    "WAV": lambda: sound("wav", "pcm_s16le", rate=44_100),
    "Ogg": lambda: sound("ogg", "libopus"),
    "FLAC": lambda: sound("flac", "flac"),
    "AAC": lambda: sound("adts", "aac"),
    "WebM": lambda: sound("webm", "libopus"),
    "AIFF": lambda: sound("aiff", "pcm_s16be"),
    "AMR": lambda: b"#!AMR\n" + (b"\x3c" + bytes(range(31))) * 50,
    "WAV of a dictaphone": lambda: sound("wav", "adpcm_ima_wav", rate=8000),
    "joined MP3": lambda: sound(seconds=0.5) + sound(seconds=0.5, rate=44_100),
    "chained Ogg": lambda: (
        sound("ogg", "libopus", seconds=0.5) + sound("ogg", "libopus", seconds=0.5)
    ),
    "MP3 with junk in it": lambda: sound(seconds=0.5) + bytes(range(256)) + sound(seconds=0.5),
}


def upload(client: APIClient, content: bytes) -> dict:
    response = send_file(client, content, file_name="Rehearsal.mp3")
    assert response.status_code == 202, response.content
    encode_waiting()
    return client.get(f"/media/{response.json()['media']['id']}").json()["media"]


@pytest.mark.parametrize("format", FORMATS)
def test_each_format_comes_out_as_aac_without_tags(author: APIClient, format: str) -> None:
    shown = upload(author, FORMATS[format]())

    assert (shown["kind"], shown["state"], shown["name"]) == ("audio", "ready", "Rehearsal.m4a")
    assert shown["duration"] == pytest.approx(1, abs=0.15)
    assert shown["preview_url"] == "/media/files/audio.png"
    response = APIClient().get(shown["url"])
    content = response.getvalue()
    assert (response["Content-Type"], PLACE.encode() in content) == ("audio/mp4", False)
    assert content.index(b"moov") < content.index(b"mdat")
    with av.open(io.BytesIO(content)) as container:
        assert [stream.cctx.name for stream in container.streams] == ["aac"]
    assert stored_keys() == {Media.objects.get().file_key}


def test_a_sound_may_have_thirty_minutes(author: APIClient) -> None:
    def send(minutes: int):
        return send_file(author, sound("wav", "pcm_u8", seconds=60 * minutes, rate=100))

    assert send(30).status_code == 202
    problem = "is too long: a sound may have 30 minutes at most"
    assert refusal(send(31)) == (422, {"file": [problem]})


@pytest.mark.parametrize(
    "content",
    [
        b"#EXTM3U\n#EXT-X-TARGETDURATION:1\n#EXTINF:1,\na.mp3\n",
        b"ffconcat version 1.0\nfile a.mp3\n",
    ],
)
def test_a_playlist_is_refused(author: APIClient, content: bytes) -> None:
    status, fields = refusal(send_file(author, content, file_name="a.mp3"))

    assert (status, "a sound (MP3" in fields["file"][0]) == (422, True)


def test_an_unknown_codec_is_named_as_the_cause(author: APIClient) -> None:
    unknown_video = video().replace(b"avc1", b"zzzz")

    assert "has no video that" in refusal(send_file(author, unknown_video))[1]["file"][0]
    assert (
        "send it as MP3" in refusal(send_file(author, sound("wav", "adpcm_yamaha")))[1]["file"][0]
    )


def test_a_player_gets_a_long_sound_in_parts(
    author: APIClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    url = upload(author, sound())["url"]
    monkeypatch.setattr(ranges, "MAX_PLAYER_BYTES", 100)

    response = APIClient().get(url, headers={"Range": "bytes=0-", "Sec-Fetch-Dest": "audio"})

    assert (response.status_code, len(response.getvalue())) == (206, 100)


def test_an_app_posts_a_sound(alice: User) -> None:
    app, file = app_of(alice), SimpleUploadedFile("private name.mp3", sound())
    assert "audio/mpeg" in str(app.get("instance")["configuration"]["media_attachments"])

    id = app.client.post("/api/v2/media", {"file": file}).json()["id"]
    encode_waiting()
    [shown] = app.post("statuses", media_ids=[id])["media_attachments"]

    assert (shown["type"], shown["preview_url"], shown["url"][-4:]) == ("audio", None, ".m4a")
    assert shown["meta"] == {"original": {"duration": pytest.approx(1, abs=0.1)}}
    assert Media.objects.get().name == ""  # an app does not tell its user that others see it
