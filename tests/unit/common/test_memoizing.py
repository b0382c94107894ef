from common.memoizing import MAX_ARGUMENT_BYTES, memoize_small


def test_only_calls_with_small_arguments_are_memoized() -> None:
    to_list = memoize_small(10)(lambda row: list(row))
    small, large = (bytes(MAX_ARGUMENT_BYTES), None), (bytes(MAX_ARGUMENT_BYTES), "a")

    assert to_list(small) is to_list(small)
    assert to_list(large) is not to_list(large)
    assert to_list(large) == list(large)
