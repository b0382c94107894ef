"""Other servers get all ten photos, and a link for those that show only four."""

from tests.support.features.federating import SITE_URL
from tests.support.features.uploads import make_image


def test_a_note_with_more_than_four_photos_links_to_them_all(fediverse, dora, alice, peer, post):
    fediverse.follow(dora, alice)
    ids = [
        post("Outing", media_ids=[str(make_image(alice.id).id) for _ in range(n)]) for n in (4, 10)
    ]
    fediverse.run()

    four, ten = (activity["object"] for activity in peer.take())

    url = f"{SITE_URL}/t/{ids[1]}"
    assert (len(four["attachment"]), four["content"]) == (4, "<p>Outing</p>")
    assert len(ten["attachment"]) == 10
    assert ten["content"] == f'<p>Outing</p><p>All 10 pictures: <a href="{url}">{url}</a></p>'
