"""Remote posts and people show their custom emoji from this site's copies. alice follows dora."""

from datetime import timedelta
from io import BytesIO

import pytest
from django.core.management import call_command
from django.db.models import F
from PIL import Image

from common.errors import Malformed
from common.fediverse.ids import user_uri
from federation.models import Download
from grpc_services.clients import emojis, remote_tweets
from media import files
from media.models import Media, State
from media.services import evicting, pruning
from tests.support.features.federating import account_of, tweet_of
from tests.support.features.link_previews import image_route, redirect
from tests.support.samples.media import animated_gif, claiming_pixels, transparent, video
from tests.support.samples.rpc_arguments import make_post
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import edit_of

pytestmark = pytest.mark.usefixtures("follow")


@pytest.fixture
def tag(peer):
    """Serves an image, and returns its tag as Mastodon writes it."""

    def tag(name, route=None, url=None):
        peer.routes[f"/emoji/{name}"] = route or respond(200, transparent())
        icon = {"type": "Image", "mediaType": "image/png", "url": url or f"{peer.url}/emoji/{name}"}
        return {"id": f"{peer.url}/emojis/1", "type": "Emoji", "name": f":{name}:", "icon": icon}

    return tag


@pytest.fixture
def publish(fediverse, dora):
    """Returns a function that delivers a post, whose text has the tags' short codes by default."""

    def publish(*tags, text=None, **properties):
        text = text or " ".join(tag["name"] for tag in tags)
        return fediverse.publish(dora, text, tag=tags, **properties)

    return publish


@pytest.fixture
def urls_of(as_alice):
    def urls_of(note):
        tweet = as_alice.get(f"/tweet/{tweet_of(note).id}").json()["tweet"]
        return {emoji["shortcode"]: emoji["url"] for emoji in tweet.get("emojis", ())}

    return urls_of


@pytest.fixture
def update_profile(fediverse, dora, as_alice):
    def update_profile(**properties):
        dora.document |= properties
        fediverse.send(dora, "Update", dora.document)
        return as_alice.get(f"/users/{account_of(dora).id}").json()["user"]

    return update_profile


@pytest.fixture
def read_page(alice, visit):
    return lambda path: visit(alice).get(path).text


def fetched(peer):
    paths = (request.path for request in peer.received)
    return sorted(path.removeprefix("/emoji/") for path in paths if path.startswith("/emoji/"))


def count_stored():
    pruning.prune_media()
    num_ready = Media.objects.filter(state=State.READY).count()
    assert len([*files.iter_keys(files.FOLDER)]) == 2 * num_ready
    return num_ready


def test_posts_and_profiles_share_one_copy(publish, update_profile, tag, urls_of, peer, api):
    first, second = publish(tag("cat")), publish(tag("cat"), tag("unused"), text="a:cat:")
    user = update_profile(name="Dora :cat:", tag=[tag("cat")])

    assert urls_of(first) == urls_of(second) == {"cat": user["emojis"][0]["url"]}
    assert (fetched(peer), count_stored(), Download.objects.count()) == (["cat"], 1, 0)
    assert api.get(urls_of(first)["cat"])["Content-Type"] == "image/webp"
    call_command("audit", "--only", "media")


def test_another_host_gets_its_own_copy(fediverse, publish, tag, urls_of, emil, alice):
    fediverse.follow_remote(alice, emil)

    other_note = fediverse.publish(emil, ":cat:", tag=[tag("cat")])

    assert urls_of(publish(tag("cat"))) != urls_of(other_note)


def test_the_tags_of_misskey_and_akkoma_are_read(publish, tag, urls_of):
    misskey = tag("a") | {"updated": "2027-01-01T00:00:00.000Z", "_misskey_license": {}}
    akkoma = tag("blob-cat.2") | {"id": None, "updated": "1970-01-01T00:00:00Z"}
    del akkoma["icon"]["mediaType"]

    note = publish(misskey, akkoma, text="\u200b:a:\u200b:blob-cat.2:")

    assert [*urls_of(note)] == ["a", "blob-cat.2"]


def test_unusable_tags_stay_text(publish, tag, urls_of, peer):
    tags = [tag('a"b'), tag("a b"), tag("c", url="http://a.example/c"), tag("d") | {"icon": 5}]

    assert (urls_of(publish(*tags)), fetched(peer)) == ({}, [])


def test_a_post_keeps_its_first_twenty(publish, tag, urls_of):
    names = [f"e{number}" for number in range(21)]

    note = publish(*map(tag, reversed(names)), text=" ".join(f":{name}:" for name in names))

    assert ([*urls_of(note)], count_stored()) == (names[:20], 20)


def test_an_unwanted_post_causes_no_download(fediverse, emil, tag, peer):
    fediverse.publish(emil, ":cat:", tag=[tag("cat")])

    assert fetched(peer) == []


@pytest.mark.parametrize(
    ("route", "size"),
    [(image_route((1200, 300)), (384, 96)), (respond(200, animated_gif((40, 40))), (40, 40))],
)
def test_images_are_small_and_still(publish, tag, urls_of, api, route, size):
    image = Image.open(BytesIO(api.get(urls_of(publish(tag("a", route)))["a"]).getvalue()))

    assert (image.size, getattr(image, "n_frames", 1)) == (size, 1)


@pytest.mark.parametrize("make_file", [lambda: b"<svg/>", video, claiming_pixels, None])
def test_a_bad_image_is_tried_once_a_day(publish, tag, urls_of, peer, api, make_file):
    bad_tag = tag("a", respond(200, make_file()) if make_file else respond(404))
    note, _ = publish(bad_tag), publish(bad_tag)
    assert (api.get(urls_of(note)["a"]).status_code, fetched(peer)) == (404, ["a"])

    Media.objects.update(unused_since=F("unused_since") - timedelta(days=2))
    pruning.prune_media()
    publish(tag("a"))

    assert api.get(urls_of(note)["a"]).status_code == 200


def test_an_outage_delays_only_its_image(fediverse, publish, tag):
    publish(tag("a", respond(503)), tag("b"))
    assert count_stored() == 1

    tag("a")
    fediverse.end_pauses()
    fediverse.run()

    assert count_stored() == 2


def test_an_edit_replaces_the_emoji(fediverse, dora, publish, tag, urls_of, read_page):
    note = publish(tag("a"))

    fediverse.send(dora, "Update", edit_of(note, content=":b:", tag=[tag("b")]))

    assert [*urls_of(note)] == ["b"]
    assert 'alt=":b:"' in read_page(f"/@{dora.handle}/{tweet_of(note).id}/history")


def test_a_profile_changes_its_emoji(update_profile, tag):
    update_profile(name=":a:", tag=[tag("a")])

    assert update_profile(name=":b:", tag=[tag("b")])["emojis"][0]["shortcode"] == "b"
    assert "emojis" not in update_profile(name="Dora", tag=[])


def test_a_long_name_loses_whole_codes_from_its_end(update_profile, tag):
    first, second = "a" * 25, "b" * 25

    user = update_profile(name=f":{first}: :{second}: Dora", tag=[tag(first), tag(second)])

    assert user["display_name"] == f":{first}: Dora"


def test_rejecting_media_leaves_short_codes(
    fediverse, publish, update_profile, tag, urls_of, peer, api
):
    earlier = publish(tag("a"))
    fediverse.set_rule(peer, "noop", reject_media=True)
    later, user = publish(tag("b")), update_profile(name="Dora :c:", tag=[tag("c")])

    assert (api.get(urls_of(earlier)["a"]).status_code, urls_of(later)) == (404, {})
    assert (user["display_name"], fetched(peer), count_stored()) == ("Dora", ["a"], 0)


@pytest.mark.parametrize("rule", [{}, {"severity": "noop", "reject_media": True}])
def test_rules_apply_to_the_file_and_its_redirects(fediverse, publish, tag, urls_of, emil, rule):
    fediverse.set_rule(emil.peer, **rule)
    url = f"{emil.peer.url}/a"

    note = publish(tag("a", url=url), tag("b", redirect(url)))

    assert ([*urls_of(note)], emil.peer.received, count_stored()) == (["b"], [], 0)


def test_a_suspension_hides_the_images(fediverse, publish, tag, urls_of, peer, api):
    url = urls_of(publish(tag("a")))["a"]

    fediverse.set_rule(peer)
    assert api.get(url).status_code == 404

    fediverse.lift_rules()
    assert api.get(url).status_code == 200


def test_a_site_without_space_fetches_nothing(publish, tag, urls_of, peer, settings):
    settings.FEDERATION_MEDIA_GB = 0

    assert (urls_of(publish(tag("a"))), fetched(peer)) == ({}, [])


def test_a_members_only_site_serves_none(publish, tag, urls_of, api, settings):
    url = urls_of(publish(tag("a")))["a"]
    settings.MEMBERS_ONLY = True

    assert api.get(url).status_code == 404


def test_the_least_recently_used_are_evicted(publish, tag, urls_of, api, settings):
    notes = [publish(tag(name)) for name in "abc"]
    Media.objects.update(unused_since=F("unused_since") - timedelta(days=2))
    publish(tag("a"))
    settings.FEDERATION_MEDIA_GB = 5.5 * evicting.MIN_BYTES / evicting.GIGABYTE

    evicting.evict_oldest()

    urls = [url for note in notes for url in urls_of(note).values()]
    assert [api.get(url).status_code for url in urls] == [200, 404, 404]


def test_an_image_is_pruned_a_year_after_its_last_use(publish, tag):
    publish(tag("a"), tag("b"))
    Media.objects.update(unused_since=F("unused_since") - timedelta(days=367))
    publish(tag("a"))

    pruning.prune_media()

    assert count_stored() == 1


def test_pages_and_apps_show_every_text(
    publish, update_profile, tag, peer, dora, read_page, alices
):
    field = {"type": "PropertyValue", "name": ":key:", "value": ":value:"}
    profile_codes, post_codes = ["name", "bio", "key", "value"], ["warning", "text", "option"]
    update_profile(
        name="<b>:name:", summary=":bio:", attachment=[field], tag=[*map(tag, profile_codes)]
    )
    options = [{"type": "Note", "name": name} for name in ("<i>:option:", "no")]
    text = "&lt;u&gt;:text: https://a.example/:text:/x"
    note = publish(
        *map(tag, post_codes), text=text, summary=":warning:", type="Question", oneOf=options
    )

    page = read_page(f"/@{dora.handle}")
    status = alices.get(f"statuses/{tweet_of(note).id}")

    assert [code for code in profile_codes + post_codes if f'alt=":{code}:"' not in page] == []
    assert all(f"&lt;{name}&gt;<img" in page for name in "biu")
    assert (page.count('alt=":text:"'), f"{peer.url}/emoji" in page) == (1, False)
    assert {emoji["shortcode"] for emoji in status["account"]["emojis"]} == set(profile_codes)
    assert {emoji["shortcode"] for emoji in status["emojis"]} == set(post_codes)
    assert status["poll"]["emojis"] == status["emojis"]
    assert "/media/files/emoji-" in status["emojis"][0]["static_url"]


def test_a_message_and_an_old_post_have_emoji(fediverse, publish, tag, urls_of, alice):
    message = publish(tag("a"), to=[user_uri(alice.id)])
    old_post = publish(tag("b"), published="2020-01-01T00:00:00Z")

    assert ([*urls_of(message)], [*urls_of(old_post)]) == (["a"], ["b"])


def test_muted_words_match_the_short_code(publish, tag, alices, feed):
    alices.post("filters", phrase=":spider:", context=["home"], irreversible=True)

    publish(tag("spider"))
    publish(tag("cat"))

    assert feed() == [":cat:"]


@pytest.mark.parametrize("stored", ["a:https://a.example", emojis.dump({"<": "a" * 32})])
def test_the_tweets_service_refuses_other_values(dora, stored):
    with pytest.raises(Malformed):
        remote_tweets.save_tweet(make_post(account_of(dora).id)._replace(emojis=stored))
