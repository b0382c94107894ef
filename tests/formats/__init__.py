import pytest

# Their failed assertions show the values, as those of a test do.
pytest.register_assert_rewrite("tests.formats.opening", "tests.formats.using")
