import tracemalloc

import orjson

from common.memoizing import MAX_ARGUMENT_BYTES, dump_key, memoize_small


def test_only_calls_with_small_arguments_are_memoized() -> None:
    to_list = memoize_small(10)(lambda row: list(row))
    small, large = (bytes(MAX_ARGUMENT_BYTES), None), (bytes(MAX_ARGUMENT_BYTES), "a")

    assert to_list(small) is to_list(small)
    assert to_list(large) is not to_list(large)
    assert to_list(large) == list(large)


def test_a_key_takes_little_more_memory_than_its_json() -> None:
    tweet = {"content": "a" * 1000}

    tracemalloc.start()
    try:
        key = dump_key(tweet)
        kept_bytes, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert orjson.loads(key) == tweet
    assert kept_bytes < 2 * len(key)
