"""The cache of the gateway's sessions and accounts."""

from mastodon_api.expiring_cache import ExpiringCache


def test_a_value_lasts_until_it_expires() -> None:
    cache = ExpiringCache(max_size=10)
    cache.set("fresh", 1, seconds=60)
    cache.set("expired", 2, seconds=0)

    assert (cache.get("fresh"), cache.get("expired"), cache.get("absent")) == (1, None, None)


def test_a_full_cache_makes_room_for_the_new_value() -> None:
    cache = ExpiringCache(max_size=1)
    cache.set("old", 1, seconds=60)
    cache.set("new", 2, seconds=60)

    assert (cache.get("old"), cache.get("new")) == (None, 2)
