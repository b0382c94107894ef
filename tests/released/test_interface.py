"""A program that was written against the released interface keeps working."""

import pytest

from tests.formats.stored import LAST_RELEASE
from tests.released.corrections import CORRECTIONS, DELIBERATE_BREAKS
from tests.released.descriptions import INTERFACES, read_commit, read_released

pytestmark = pytest.mark.embedded


@pytest.mark.parametrize("name", INTERFACES)
def test_the_description_is_that_of_the_last_release(name: str) -> None:
    assert read_commit(name) == LAST_RELEASE.commit


@pytest.mark.django_db
@pytest.mark.parametrize("name", INTERFACES)
def test_nothing_is_gone_or_newly_required_or_accepts_less(name: str) -> None:
    describe, find_breaks = INTERFACES[name]
    accepted = CORRECTIONS[name] | DELIBERATE_BREAKS[name]

    differences = list(find_breaks(read_released(name), describe()))

    breaks = [line for line in differences if line not in accepted]
    assert not breaks, "\n".join(
        ["the released interface changed (docs/recipes.md#change-the-interface):", *breaks]
    )
    unused = [line for line in accepted if line not in differences]
    assert not unused, "\n".join(["remove these from tests/released/corrections.py:", *unused])
    assert all(CORRECTIONS[name].values()), "each correction needs its reason"
