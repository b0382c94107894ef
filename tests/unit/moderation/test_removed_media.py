"""Removed media are out of reach wherever they are attached, and do not come back."""

import orjson
import pytest

from accounts.models import Block
from media import files
from media.models import Ban, Media
from media.services import pruning
from tests.support.factories import PASSWORD
from tests.support.features.jobs import export
from tests.support.features.moderation import report
from tests.support.features.tweets import tick
from tests.support.features.uploads import loads, make_image, post_image, send_file
from tweets.models import Origin, TweetVersion


def attachments(person, tweet):
    return person.client.get(f"/tweet/{tweet['id']}").json()["tweet"]["media"]


def upload(person):
    return Media.objects.get(id=send_file(person.client).json()["media"]["id"])


def test_a_removal_finds_the_picture_of_a_deleted_tweet_in_its_new_one(
    author, reporter, desk, drain
):
    picture = make_image(author.id)
    first = int(post_image(author.client, picture)["id"])
    report(reporter, author, first)
    author.delete(first)
    second = post_image(author.client, picture)
    drain()
    [shown] = attachments(author, second)

    desk.act("remove", first)

    assert not loads(shown["url"])
    drain()
    assert attachments(author, second) == []
    assert Origin.objects.get().key == str(first)  # so no import restores it


@pytest.mark.parametrize("place", ["queue", "list"])
def test_a_removal_right_after_posting_takes_the_upload(author, desk, drain, place):
    picture = make_image(author.id)
    tweet = int(post_image(author.client, picture)["id"])

    if place == "queue":
        desk.act("remove", tweet)
    else:
        desk.select("tweets/tweet", "delete_selected", tweet)
    drain()

    assert author.client.post("/tweet", {"media_ids": [str(picture.id)]}).status_code == 422


@pytest.mark.core
def test_the_file_cannot_be_uploaded_again_until_an_appeal_is_granted(
    author, reader, desk, drain, tmp_path
):
    picture, spare = upload(author), upload(author)
    exported = files.fetch(picture.file_key, tmp_path).read_bytes()
    action = desk.act("remove", int(post_image(author.client, picture)["id"]))
    drain()
    pruning.prune_media()

    assert author.client.get(f"/media/{spare.id}").status_code == 404
    assert "was removed by a moderator" in send_file(author.client).text
    assert "was removed by a moderator" in send_file(author.client, exported).text
    assert send_file(reader.client).status_code == 200

    author.client.post(f"/users/me/moderation/{action}/answer", {"text": "It is mine."})
    desk.press(grant=action)
    assert send_file(author.client).status_code == 200


def test_bans_are_deleted_with_the_account(author, desk, drain):
    desk.select("media/media", "delete_selected", make_image(author.id).id)
    assert Ban.objects.exists()

    author.client.delete("/users/me", {"password": PASSWORD})
    drain()

    assert not Ban.objects.exists()


def test_a_changed_description_leaves_a_version_that_reports_copy(author, reporter, desk, drain):
    picture = make_image(author.id, alt="an insult")
    tweet = post_image(author.client, picture)
    author.client.patch(f"/media/{picture.id}", {"focus": {"x": 1, "y": 0}})
    drain()
    author.client.patch(f"/media/{picture.id}", {"alt": "a cat"})
    drain()
    author.client.patch(f"/media/{picture.id}", {"alt": "a tabby"})
    author.edit(tweet["id"], "with the text")
    drain()

    versions = reporter.client.get(f"/tweet/{tweet['id']}/history").json()["versions"]
    assert [version["descriptions"] for version in versions] == [
        ["a tabby"],
        ["a cat"],
        ["an insult"],
    ]
    report(reporter, author, tweet["id"])
    assert "Description: an insult" in desk.read()


@pytest.fixture
def described_again(author, drain):
    """The id of a tweet whose picture was described as an insult, and then as a cat."""
    picture = make_image(author.id, alt="an insult")
    tweet = post_image(author.client, picture)
    author.client.patch(f"/media/{picture.id}", {"alt": "a cat"})
    drain()
    return tweet["id"]


def test_the_export_has_earlier_descriptions(author, described_again):
    tweet = orjson.loads(export(author.client).read("tweets.jsonl"))

    assert [version["descriptions"] for version in tweet["versions"]] == [["an insult"]]


@pytest.mark.parametrize("cause", ["block", "suspension", "deletion"])
def test_earlier_descriptions_are_hidden_with_their_tweet(
    author, reporter, desk, drain, described_again, cause
):
    history = f"/tweet/{described_again}/history"
    assert "an insult" in reporter.client.get(history).text

    if cause == "block":
        author.block(reporter)
    elif cause == "suspension":
        desk.act("suspend")
    else:
        author.client.delete("/users/me", {"password": PASSWORD})
    drain()

    assert reporter.client.get(history).status_code == 404
    assert TweetVersion.objects.exists() == (cause != "deletion")


def test_a_description_changed_under_a_block_does_not_reach_that_recipient(author, reporter, drain):
    picture = make_image(author.id, alt="a cat")
    address, content = f"/media/{picture.id}", f"@{reporter.username} look"
    message = post_image(author.client, picture, content=content, visibility="mentioned")
    drain()
    reporter.block(author)
    block = Block.objects.get()
    assert author.client.patch(address, {"alt": "an insult"}).status_code == 403

    Block.objects.all().delete()  # format 3 allowed the change
    tick()
    author.client.patch(address, {"alt": "an insult"})
    block.save(force_insert=True)
    drain()

    assert [shown["alt"] for shown in attachments(author, message)] == ["an insult"]
    assert [shown["alt"] for shown in attachments(reporter, message)] == ["a cat"]
    assert "an insult" not in reporter.client.get(f"/tweet/{message['id']}/history").text
