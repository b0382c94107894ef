"""Decides whether a storage or an index without an id belongs to a database."""

from dataclasses import dataclass

# Files or documents that are looked up in the database. Far more than the demo has: listings are
# ordered, so a small sample could hold nothing else.
SAMPLE = 20_000

REMEDY = (
    "check that the site's own variables are set (its .env, DATABASE_URL, {variables}), "
    "and only if they are right, run the command `adopt {part}`"
)


class Mismatch(Exception):
    """The parts belong to different sites, so nothing may be deleted."""

    def __init__(self, problem: str, *, part: str, variables: str) -> None:
        self.problem, self.part = problem, part
        self.remedy = REMEDY.format(part=part, variables=variables)
        super().__init__(f"{problem}, so nothing is deleted: {self.remedy}")


@dataclass(frozen=True, slots=True)
class Site:
    id: str
    began_empty: bool  # its database had no content when it got the id


@dataclass(frozen=True, slots=True)
class Sample:
    """Some files or documents, by whether the database has a row for them."""

    known: int = 0
    unknown: int = 0

    def __add__(self, other: "Sample") -> "Sample":
        return Sample(self.known + other.known, self.unknown + other.unknown)

    def __str__(self) -> str:
        return f"{self.unknown} of {self.known + self.unknown}"


def is_evident(site: Site, sample: Sample) -> bool:
    """A database that began empty must know everything.

    Otherwise a development database could outnumber a small site's files by its demo data.
    """
    return not sample.unknown or (not site.began_empty and sample.known > sample.unknown)
