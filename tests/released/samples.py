"""Finds the values that a flag or a variable accepts by trying them.

A function that checks a value does not declare its limits, so the samples lie on these limits.
After adding a sample, write the description again.
"""

from collections.abc import Callable, Iterable

_SAMPLES = (
    *("-1", "0", "0.5", "1", "3600", "65535", "1000000", "9223372036854775807"),
    *("", "text", "true", "false", "on", "off"),
    "pulling",  # `audit --only` takes this earlier name beside its choices
)


def find_accepted(accepts: Callable[[str], bool], choices: Iterable[object] = ()) -> dict:
    """Returns the entry `accepts` of a description. An input that takes any text has none."""
    values = [*map(str, choices), *_SAMPLES]
    accepted = [value for value in dict.fromkeys(values) if accepts(value)]
    return {} if set(accepted) >= set(_SAMPLES) else {"accepts": accepted}
