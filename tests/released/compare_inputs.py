"""Finds the changes between two descriptions of commands or variables that break a caller.

A description has groups, such as commands, and each group has inputs, such as flags. An input may
have these entries:

    required      it must be given
    required in   the deployments in which it must be given
    values        how many values it takes, as in `0 to 1` or `1 to many`
    accepts       its choices, and the samples that it accepts; without this entry, any text
    repeatable    it collects the values of several uses
    excludes      the flags that cannot be given with it
"""

import math
from collections.abc import Iterator
from typing import Any

Entries = dict[str, Any]


def find_breaks(old: Entries, new: Entries) -> Iterator[str]:
    for group, inputs in old.items():
        if group not in new:
            yield f"{group}: is gone"
            continue
        for name in inputs:
            if name not in new[group]:
                yield f"{group} > {name}: is gone"
        for name, after in new[group].items():
            changes = [*_compare_requirements(inputs.get(name, {}), after)]
            if name in inputs:
                changes += _compare_values(inputs[name], after)
                excluded = set(after.get("excludes", [])) - set(inputs[name].get("excludes", []))
                changes += [f"newly excludes {flag}" for flag in sorted(excluded & inputs.keys())]
            yield from (f"{group} > {name}: {change}" for change in changes)


def _compare_requirements(old: Entries, new: Entries) -> Iterator[str]:
    if new.get("required") and not old.get("required"):
        yield "is newly required"
    for deployment in new.get("required in", []):
        if deployment not in old.get("required in", []):
            yield f"is newly required in {deployment}"


def _compare_values(old: Entries, new: Entries) -> Iterator[str]:
    if "values" in old:
        (minimum, maximum), (new_minimum, new_maximum) = (
            _range(old["values"]),
            _range(new["values"]),
        )
        if new_minimum > minimum or new_maximum < maximum:
            yield f"took {old['values']} values, takes {new['values']}"
    if old.get("repeatable") and not new.get("repeatable"):
        yield "is no longer repeatable"
    if "accepts" not in new or old.get("values") == "0 to 0":
        return
    if "accepts" not in old:
        yield "no longer accepts any text"
    for value in old.get("accepts", []):
        if value not in new["accepts"]:
            yield f"no longer accepts {value!r}"


def _range(values: str) -> tuple[int, float]:
    minimum, maximum = values.split(" to ")
    return int(minimum), math.inf if maximum == "many" else int(maximum)
