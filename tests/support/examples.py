"""How many examples Hypothesis generates for a test that is much slower or faster than most."""

from typing import Any

import hypothesis


def scaled_examples(factor: float, **others: Any) -> hypothesis.settings:
    """Returns settings with a multiple of the profile's number of examples."""
    count = round(hypothesis.settings().max_examples * factor)
    return hypothesis.settings(max_examples=count, **others)
