"""Other servers get a sound, and only the name of a document."""

import json

from common.fediverse.ids import tweet_uri
from tests.support.features.federating import account_of, tweet_of
from tests.support.features.messages import refusal
from tests.support.features.uploads import encode_waiting, make_document, send_file
from tests.support.samples.media import sound
from tests.support.servers.peers import edit_of
from tests.unit.federation.remote.test_remote_images import image  # noqa: F401 fixture
from tweets.models import Tweet, TweetVersion

REFUSAL = (422, {"media_ids": ["a document cannot be sent to somebody on another server"]})


def test_a_note_has_the_sound_and_names_the_document(fediverse, alice, as_alice, post, dora):
    sound_id = send_file(as_alice, sound()).json()["media"]["id"]
    encode_waiting()
    id = post(media_ids=[str(make_document(alice.id, "<b>.pdf").id), sound_id])

    note = fediverse.get(tweet_uri(int(id)), dora).json()

    [attachment] = note["attachment"]
    assert attachment.keys() == {"type", "mediaType", "url", "name"}
    assert (attachment["type"], attachment["mediaType"]) == ("Document", "audio/mp4")
    url = f"https://our.example/t/{id}"
    assert note["content"].endswith(f'<p>&lt;b&gt;.pdf<br /><a href="{url}">{url}</a></p>')


def test_no_message_takes_a_document_to_another_server(follow, alice, as_alice, post, dora, bob):
    files = {"media_ids": [str(make_document(alice.id).id)]}
    named, listed = {"content": f"@{dora.handle}"}, {"recipient_ids": [str(account_of(dora).id)]}
    direct = {"visibility": "mentioned"}

    for body in (named | direct, listed):
        assert refusal(as_alice.post("/tweet", body | files)) == REFUSAL
    assert refusal(as_alice.patch(f"/tweet/{post(**listed)}", files)) == REFUSAL
    for body in (listed | {"parts": [{"content": "a"}, files]}, direct | {"parts": [named, files]}):
        response = as_alice.post("/threads", body)
        assert (response.status_code, "a document cannot" in response.text) == (422, True)
    assert refusal(as_alice.patch(f"/tweet/{post('hi', **direct)}", named | files)) == REFUSAL
    assert refusal(as_alice.patch(f"/tweet/{post('hi', **direct, **files)}", named)) == REFUSAL


def test_an_update_is_no_edit_of_a_copy_without_the_newer_fields(fediverse, follow, dora, image):  # noqa: F811
    note = fediverse.publish(dora, attachment=[image("a")])
    [copy] = json.loads(tweet_of(note).media)
    del copy["name"], copy["size"]
    Tweet.objects.filter(id=tweet_of(note).id).update(media=json.dumps([copy]))

    fediverse.send(dora, "Update", edit_of(note))

    assert not TweetVersion.objects.exists()
