"""Checks that the changelog has the upgrade step of each deliberate break."""

from collections.abc import Iterator, Mapping


def find_missing_steps(
    breaks: Mapping[str, str], changelog: str, *, last_version: str
) -> Iterator[str]:
    """Takes one table of `corrections.DELIBERATE_BREAKS`, and yields a line for each problem."""
    unreleased = changelog[: changelog.index(f"\n## {last_version} ")]
    for line, step in breaks.items():
        name = line.partition(": ")[0].split()[-1]
        if name not in step:
            yield f"{line}: its step does not name {name}"
        elif step not in unreleased:
            yield f"{line}: CHANGELOG.md lacks its step above {last_version}"
