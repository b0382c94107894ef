import pytest

# Makes failed assertions in these helper modules show their values, as they do in tests.
pytest.register_assert_rewrite(
    "tests.formats.opening",
    "tests.formats.using",
    "tests.formats.using_5",
    "tests.formats.using_club",
)
