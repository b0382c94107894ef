"""Ten photos go through each way of posting, and an eleventh is refused."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from common.database.transactions import atomic
from common.ids import new_id
from common.limits.media import MAX_ALT_LENGTH, MAX_PER_HISTORY
from grpc_services.clients import media
from messaging.staff import RemovedItem, publish_removals
from moderation.models import Action
from tests.support.features.uploads import make_image, tiny_image
from tests.support.responses import assert_refused
from tests.support.visitors.third_party import app_of
from tweets.models import Tweet
from tweets.services.deletion import BATCH_SIZE

LONG_ALTS = [f"{number}".ljust(MAX_ALT_LENGTH, "\N{ROWBOAT}") for number in range(10)]


def upload(user, count=10):
    return [str(make_image(user.id).id) for _ in range(count)]


def posted_alts():
    return [attachment.alt for attachment in media.load(Tweet.objects.get().media)]


def test_an_eleventh_photo_is_refused(as_alice, alice):
    ids = upload(alice, 11)

    assert_refused(as_alice.post("/tweet", {"media_ids": ids}), 422, "media_ids")

    tweet = as_alice.post("/tweet", {"media_ids": ids[:10]}).json()["tweet"]
    assert [attachment["id"] for attachment in tweet["media"]] == ids[:10]
    assert_refused(as_alice.patch(f"/tweet/{tweet['id']}", {"media_ids": ids}), 422, "media_ids")


def test_an_app_learns_the_limit_and_posts_ten(alice):
    app, ids = app_of(alice), upload(alice)

    status = app.post("statuses", media_ids=ids)

    assert app.get("instance")["configuration"]["statuses"]["max_media_attachments"] == 10
    assert [attachment["id"] for attachment in status["media_attachments"]] == ids
    url = status["url"]
    assert status["content"].endswith(f'<p>All 10 pictures: <a href="{url}">{url}</a></p>')
    assert "pictures" not in app.post("statuses", media_ids=upload(alice, 4))["content"]


def test_an_edit_without_scripts_keeps_the_tenth_photo_last(as_alice, alice, visit):
    ids = upload(alice)
    id = as_alice.post("/tweet", {"media_ids": ids}).json()["tweet"]["id"]
    rows = {"media_id": ids, "media_alt": LONG_ALTS, "media_place": range(1, 11)}

    visit(alice).post(f"/@alice/{id}/edit", {"content": "", **rows})

    assert posted_alts() == LONG_ALTS


@pytest.mark.parametrize("path", ["/compose", "/messages/@bob"])
def test_a_form_without_scripts_takes_ten_files_with_long_descriptions(path, alice, bob, visit):
    browser, form = visit(alice), {"content": "Our outing"}
    assert 'name="file_10"' in browser.get(path).text
    for number, alt in enumerate(LONG_ALTS, 1):
        form[f"file_{number}"] = SimpleUploadedFile("photo.png", tiny_image())
        form[f"alt_{number}"] = alt

    assert browser.post(path, form).status_code == 302

    assert posted_alts() == LONG_ALTS


def test_a_card_has_four_tiles_and_the_page_the_history_and_a_chat_have_all(
    as_alice, alice, bob, visit
):
    id = as_alice.post("/tweet", {"media_ids": upload(alice)}).json()["tweet"]["id"]
    browser = visit(alice)
    browser.post("/messages/@bob", {"media_id": upload(alice), "media_alt": [""] * 10})

    def count_tiles(path):
        return browser.get(path, follow=True).text.count('<div class="tile">')

    assert count_tiles("/@alice") == 4
    assert count_tiles(f"/@alice/{id}") == 10
    assert count_tiles(f"/@alice/{id}/history") == 10
    assert count_tiles("/messages/@bob") == 10


def test_removing_a_batch_of_tweets_full_of_photos_is_logged(alice, drain):
    items = [
        RemovedItem(new_id(), alice.id, "\x01" * 300, [new_id() for _ in range(MAX_PER_HISTORY)])
        for _ in range(BATCH_SIZE)
    ]

    with atomic("tweets"):
        publish_removals("remove", items, moderator="mo", service="tweets")
    drain()

    logged_ids = [int(id) for action in Action.objects.all() for id in action.tweet_ids]
    assert sorted(logged_ids) == [item.id for item in items]
