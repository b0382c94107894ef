"""Other servers get the default avatar that pages and apps show."""

from django.conf import settings

from accounts import services
from common.default_avatars import choose_colour


def test_a_new_name_sends_new_initials(fediverse, peer, dora, alice):
    fediverse.follow(dora, alice)

    services.update_profile(user_id=alice.id, display_name="Özlem Young")
    fediverse.run()

    [update] = peer.activities
    assert update["object"]["icon"] == {
        "type": "Image",
        "mediaType": "image/png",
        "url": f"{settings.SITE_URL}/avatars/{choose_colour(alice.id)}-%C3%96Y.png",
    }
