"""The copies, focal points and requests of the images in remote posts. alice follows dora."""

import pytest

from grpc_services.clients import media
from tests.support.features.federating import SITE_URL, tweet_of
from tests.support.servers.peers import edit_of
from tests.unit.federation.remote.test_remote_images import fetched, image  # noqa: F401 fixture

# ruff: noqa: F811 the fixture `image`
pytestmark = pytest.mark.usefixtures("follow")


def focal_points_of(note):
    return [(copy.focus_x, copy.focus_y) for copy in media.load(tweet_of(note).media)]


@pytest.mark.parametrize("srcset", ["{full} 1200w, {small} 1024w", "{full} 2x,{small}"])
def test_an_image_in_the_text_is_left_out_if_it_is_attached(fediverse, peer, dora, image, srcset):
    full, small, other = image("full"), image("small,1", focalPoint=[1, 1]), image("other")
    srcset = srcset.format(full=full["url"], small=small["url"])
    html = f'<img src="{full["url"]}" srcset="{srcset}"><img src="{other["url"]}">'

    fediverse.publish(dora, html, attachment=[small])

    assert fetched(peer) == ["small,1", "other"]


def test_an_image_keeps_its_focal_point_and_an_edit_moves_it(fediverse, dora, image):
    note = fediverse.publish(dora, attachment=[image("a", focalPoint=[-0.5, 0.75]), image("b")])
    assert (focal_points_of(note), tweet_of(note).content) == ([(-0.5, 0.75), (0, 0)], "hello")

    fediverse.send(dora, "Update", edit_of(note, attachment=[image("a", focalPoint=[1, 0])]))

    assert (focal_points_of(note), tweet_of(note).content) == ([(1, 0)], "hello")


@pytest.mark.parametrize("point", [[2, 0], [0.5], ["0.5", "0.5"], [True, True], "left"])
def test_an_invalid_focal_point_is_the_centre(fediverse, dora, image, point):
    note = fediverse.publish(dora, attachment=[image("a", focalPoint=point)])

    assert focal_points_of(note) == [(0, 0)]


def test_every_request_names_the_site(fediverse, peer, dora, image):
    fediverse.publish(dora, attachment=[image("a")])

    assert fetched(peer) == ["a"]
    assert {request.headers["User-Agent"] for request in peer.received} == {
        f"Microblog (+{SITE_URL}/)"
    }
