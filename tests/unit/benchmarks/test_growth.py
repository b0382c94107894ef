"""No route and no handler reads more because the site is larger."""

import pytest

from benchmarks.growth import cases, comparing
from tests.conftest import is_real


def test_every_route_has_a_case() -> None:
    assert cases.find_missing(cases.list_all()) == []
    others = [case for case in cases.list_all() if case.path not in ("/sidebar", "/threads")]
    assert cases.find_missing(others) == ["GET /sidebar", "POST /threads"]


@pytest.mark.usefixtures("db", "fediverse")
def test_every_route_of_a_federating_site_has_a_case() -> None:
    assert cases.find_missing(cases.list_all()) == []
    others = [case for case in cases.list_all() if case.path not in ("/ap/inbox", "/lookups")]
    assert cases.find_missing(others) == ["POST /ap/inbox", "POST /lookups"]


@pytest.mark.long
@pytest.mark.skipif(not is_real(), reason="only PostgreSQL counts its buffers")
def test_ten_times_the_rows_take_at_most_three_times_the_buffers() -> None:
    """The pages of so small a site are not all full, so small costs may grow further."""
    found = [one for one in comparing.compare(1000, min_buffers=1500) if not one.is_cpu]

    grown = [str(one) for one in found if one.ratio > comparing.GATE]
    assert not grown, "\n".join(grown)
    assert max(one.small for one in found) > 1500  # the buffers were counted
