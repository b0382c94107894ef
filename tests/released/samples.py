"""Finds the values that a flag or a variable accepts by trying them.

A validator function does not declare its bounds, so the samples are typical boundary values.
After adding a sample, write the description again.
"""

from collections.abc import Callable, Iterable

_SAMPLES = (
    *("-1", "0", "0.5", "1", "3600", "65535", "1000000", "9223372036854775807"),
    *("", "text", "true", "false", "on", "off"),
)


def find_accepted(accepts: Callable[[str], bool], choices: Iterable[object] = ()) -> dict:
    """Returns the `accepts` entry of a description, or {} if the input accepts any text."""
    values = [*map(str, choices), *_SAMPLES]
    accepted = [value for value in dict.fromkeys(values) if accepts(value)]
    return {} if set(accepted) >= set(_SAMPLES) else {"accepts": accepted}
