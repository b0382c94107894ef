"""Other servers may index a member who is discoverable, and who lets people search their posts."""

import pytest

from accounts import services
from common.fediverse.ids import user_uri


@pytest.mark.parametrize(
    ("is_discoverable", "hides", "is_indexable"),
    [(True, False, True), (True, True, False), (False, False, False)],
)
def test_both_settings_decide(fediverse, alice, is_discoverable, hides, is_indexable):
    services.update_preferences(user_id=alice.id, discoverable=is_discoverable)
    services.update_profile(user_id=alice.id, hides_from_search=hides)

    assert fediverse.get(user_uri(alice.id)).json()["indexable"] is is_indexable


def test_the_followers_servers_learn_of_the_change(fediverse, peer, dora, alice):
    fediverse.follow(dora, alice)

    services.update_profile(user_id=alice.id, hides_from_search=True)
    fediverse.run()

    assert [update["object"]["indexable"] for update in peer.activities] == [False]
