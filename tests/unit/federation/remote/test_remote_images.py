"""The images of remote posts replace their links. alice follows dora."""

from itertools import permutations

import pytest
from django.core.management import call_command

from common.fediverse.ids import user_uri
from common.limits import media as media_limits
from federation.models import Download, SiteState
from federation.services import jobs
from grpc_services.clients import media, remote_images
from grpc_services.clients.remote_images import WantedImage, upload
from media import files
from media.models import Media
from media.services import bans, encoding, evicting, pruning, remote_uploads
from tests.support.channels import serving
from tests.support.draining import drain
from tests.support.features.federating import account_of, tweet_of
from tests.support.features.link_previews import LinkedSite, card_of, image_route, redirect
from tests.support.features.live import live_process
from tests.support.features.remote import make_remote_tweet
from tests.support.features.timelines import Person
from tests.support.samples.media import animated_gif, photo, video
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import edit_of
from tests.unit.mastodon_api.test_streaming import Socket, deliver_all
from tweets.models import TweetMedia, TweetVersion

pytestmark = pytest.mark.usefixtures("follow")


@pytest.fixture
def image(peer):
    """Serves a file, and returns its attachment. Each name gets another image."""

    def image(name, route=None, **properties):
        peer.routes[f"/files/{name}"] = route or image_route((ord(name[0]), 40))
        return {"type": "Image", "url": f"{peer.url}/files/{name}", "name": name, **properties}

    return image


@pytest.fixture
def publish(fediverse, dora):
    return lambda *files, **properties: fediverse.publish(dora, attachment=files, **properties)


@pytest.fixture
def edit(fediverse, dora):
    return lambda note, *files: fediverse.send(dora, "Update", edit_of(note, attachment=files))[
        "object"
    ]


@pytest.fixture
def unfetched(fediverse, dora, image):
    """Returns a function that stores a post whose image waits for the worker."""

    def unfetched():
        fediverse.runners.remove(fediverse.downloader)
        note = fediverse.publish(dora, attachment=[image("a")])
        fediverse.runners.append(fediverse.downloader)
        return note

    return unfetched


def shown(note):
    """Returns the alt texts of the post's images, and the names of the files that it links."""
    tweet = tweet_of(note)
    text, *links = tweet.content.split("\n")
    assert text == "hello"
    return [copy.alt for copy in media.load(tweet.media)], [url.split("/")[-1] for url in links]


def fetched(peer):
    return [r.path.split("/")[-1] for r in peer.received if r.path.startswith("/files/")]


def count_stored():
    """Returns the number of images in the storage, which must pass the audit."""
    pruning.prune_media()
    call_command("audit", "--only", "media", wait=0)
    return len(list(files.iter_keys(files.FOLDER))) / 2


@pytest.mark.core
def test_ten_images_replace_their_links_without_an_edit(publish, image, peer, api):
    note = publish(image("v", mediaType="video/mp4"), *map(image, "abcdefghijk"))

    assert shown(note) == (list("abcdefghij"), ["v", "k"])
    tweet = api.get(f"/tweet/{tweet_of(note).id}").json()["tweet"]
    assert api.get(tweet["media"][0]["url"]).status_code == 200
    assert (tweet["edited_at"], TweetVersion.objects.count()) == (None, 0)
    assert (fetched(peer), count_stored(), peer.take()) == (list("abcdefghij"), 10, [])


def test_an_old_post_without_text_gets_its_image(publish, image):
    tweet = tweet_of(publish(image("a"), content="", published="2020-01-01T00:00:00Z"))

    assert (tweet.content, len(media.load(tweet.media))) == ("", 1)


@pytest.mark.parametrize(
    "body",
    [bytes, lambda: b"<svg/>", video, lambda: photo().ljust(media_limits.MAX_IMAGE_BYTES + 1)],
    ids=["empty", "no image", "video", "too large"],
)
def test_a_bad_file_stays_a_link(publish, image, body):
    note = publish(image("a", respond(200, body())), image("b", respond(404)), image("c"))

    assert (shown(note), Download.objects.count(), count_stored()) == ((["c"], ["a", "b"]), 0, 1)


def test_the_largest_image_fits_into_a_call(transactional_db, dora, settings):
    image = photo().ljust(media_limits.MAX_IMAGE_BYTES)
    url = f"https://far.example/{'a' * 1980}"
    user_id = account_of(dora).id

    with serving("media", settings):
        result = upload(WantedImage(1, url, may_be_animated=False), image, user_id=user_id)

    assert result.state == "stored"


def test_a_host_that_is_down_is_tried_again(fediverse, publish, image):
    note = publish(image("a", respond(503)), image("b"))
    assert shown(note) == (["b"], ["a"])

    image("a")
    fediverse.end_pauses()
    fediverse.run()

    assert shown(note) == (["a", "b"], [])


def test_a_busy_decoder_is_tried_again(fediverse, publish, image, monkeypatch):
    monkeypatch.setattr(media_limits, "DECODER_WAIT_SECONDS", 0)
    with remote_uploads._slots:
        note = publish(image("a"))
    assert shown(note) == ([], ["a"])

    fediverse.end_pauses()
    fediverse.run()

    assert shown(note) == (["a"], [])


def test_the_upload_of_a_crashed_worker_is_used(fediverse, unfetched, peer):
    note = unfetched()
    [picture] = remote_images.list_wanted(tweet_of(note).id)
    result = remote_images.upload(picture, photo(), user_id=tweet_of(note).user_id)

    fediverse.run()
    remote_images.attach(picture, result, tweet_id=tweet_of(note).id)

    assert (shown(note), fetched(peer), count_stored()) == ((["a"], []), [], 1)


def test_an_animation_is_shown_only_alone(fediverse, publish, edit, image):
    gif = image("g", respond(200, animated_gif()))
    note = publish(gif, image("a"))
    assert shown(note) == (["a"], ["g"])

    note = edit(note, gif)
    encoding.encode(encoding.take_next())
    fediverse.end_pauses()
    fediverse.run()
    assert shown(note) == (["g"], [])

    assert shown(edit(note, gif, image("a"))) == (["a"], ["g"])


@pytest.mark.parametrize("rule", [{}, {"severity": "noop", "reject_media": True}])
def test_rules_apply_to_the_file_and_its_redirects(fediverse, publish, image, emil, rule):
    fediverse.set_rule(emil.peer, **rule)
    url = f"{emil.peer.url}/files/a"

    note = publish(image("a", url=url), image("b", redirect(url)))

    assert (shown(note), emil.peer.received) == (([], ["a", "b"]), [])


def test_rejecting_media_leaves_links(fediverse, publish, image, peer):
    earlier = publish(image("a"))
    fediverse.set_rule(peer, "noop", reject_media=True)
    later = publish(image("b"))

    assert (shown(earlier), shown(later)) == (([], ["a"]), ([], ["b"]))
    assert (fetched(peer), count_stored()) == (["a"], 0)


@pytest.mark.parametrize("order", list(permutations(range(3))))
def test_edits_end_alike_in_any_order(fediverse, dora, image, peer, api, order):
    first = dora.note(attachment=[image("a"), image("b")])
    second = edit_of(first, attachment=[image("a"), image("b"), image("c")])
    third = edit_of(second, attachment=[image("c"), image("a") | {"name": "new"}])
    activities = [("Create", first), ("Update", second), ("Update", third)]

    for index in order:
        fediverse.send(dora, *activities[index])

    assert shown(first) == (["c", "new"], [])
    assert len(fetched(peer)) == len(set(fetched(peer)))
    assert (count_stored(), TweetMedia.objects.count()) == (2, 2)
    assert api.get(f"/tweet/{tweet_of(first).id}/history").status_code == 200


def test_an_edit_adds_the_first_image_and_removes_the_last(publish, edit, image):
    note = edit(publish(), image("a"))
    assert shown(note) == (["a"], [])

    assert (shown(edit(note)), count_stored()) == (([], []), 0)


def test_a_removed_image_does_not_come_back(fediverse, publish, edit, image, peer):
    note, copy = publish(image("a")), publish(image("a2"))

    bans.remove_and_ban([media.load(tweet_of(note).media)[0].id])
    fediverse.run()
    edit(edit(note), image("a"))
    later = publish(image("a3"))

    assert shown(note) == shown(copy) == shown(later) == ([], [])
    assert (fetched(peer), count_stored()) == (["a", "a2", "a3"], 0)


def test_a_block_revokes_the_image_of_a_message(fediverse, publish, image, alice, dora, api):
    note = publish(image("a"), to=[user_uri(alice.id)])
    [picture] = media.load(tweet_of(note).media)
    assert Media.objects.get().visibility == "mentioned"

    Person(alice).block(account_of(dora))
    fediverse.run()

    assert api.get(picture.url).status_code == 404
    assert (shown(note), tweet_of(note).edited_at, count_stored()) == ((["a"], []), None, 1)


def test_the_oldest_images_become_links(fediverse, publish, edit, image, settings):
    older, newer = publish(image("a"), image("b")), publish(image("c"))
    settings.FEDERATION_MEDIA_GB = 2.5 * evicting.MIN_BYTES / evicting.GIGABYTE

    evicting.evict_oldest()
    fediverse.run()
    edit(older, image("a"), image("b"))

    assert (shown(older), shown(newer), count_stored()) == ((["b"], ["a"]), (["c"], []), 2)


@pytest.mark.parametrize("is_shared", [False, True])
def test_a_preview_loses_its_image_unless_a_member_shows_it(
    fediverse, peer, dora, bob, settings, is_shared
):
    settings.LINK_PREVIEWS, settings.FEDERATION_MEDIA_GB = True, 0
    site = LinkedSite(peer, fediverse.client, drain)
    tweet = make_remote_tweet(account_of(dora), site.serve_with_image())
    site.fetch()
    assert evicting.measure_bytes() == evicting.MIN_BYTES
    if is_shared:
        site.post(Person(bob))

    evicting.evict_oldest()
    site.drain()

    assert ("/media/files/" in str(dict(card_of(tweet.id, Person(bob))))) == is_shared
    assert (evicting.measure_bytes(), count_stored()) == (0, is_shared)


def test_a_deleted_post_frees_its_files(fediverse, publish, image, dora):
    fediverse.send(dora, "Delete", publish(image("a"))["id"])

    assert count_stored() == 0


def test_a_paused_site_fetches_nothing(unfetched, peer, settings):
    unfetched()
    SiteState.objects.update_or_create(
        id=SiteState.ID, defaults={"is_paused": True, "url": settings.SITE_URL}
    )

    jobs.fetch_images()

    assert (fetched(peer), Download.objects.count()) == ([], 1)


def test_muted_words_match_the_alt_text(publish, image, alices, feed):
    alices.post("filters", phrase="spider", context=["home"], irreversible=True)

    publish(image("spider", url=image("a")["url"]), content="muted")
    publish(image("b"))

    assert feed() == ["hello"]


def test_streams_get_the_image(transactional_db, fediverse, unfetched, alices):
    assert shown(unfetched()) == ([], ["a"])
    with live_process() as process:
        socket = Socket(process, alices).subscribe("user")
        fediverse.run()
        deliver_all()

        _, event, status = socket.next()

    assert (event, status["edited_at"]) == ("status.update", None)
    assert status["media_attachments"][0]["description"] == "a"
