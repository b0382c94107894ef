"""Decides whether a storage or an index without an id belongs to a database."""

from dataclasses import dataclass

from django.conf import settings

# This many files or documents are looked up in the database. It is far more than the demo has:
# listings are ordered, so a small sample could consist of demo data alone.
SAMPLE_SIZE = 20_000

REMEDY_MESSAGE = (
    "check that the site's own variables are set (its .env, DATABASE_URL, {variables}), "
    "and only if they are right, run `{program} adopt {part}`"
)


class Mismatch(Exception):
    """The backends belong to different sites, so nothing may be deleted."""

    def __init__(self, problem: str, *, backend: str, variables: str) -> None:
        self.problem, self.backend = problem, backend
        self.remedy = REMEDY_MESSAGE.format(
            program=settings.PROGRAM, part=backend, variables=variables
        )
        super().__init__(f"{problem}, so nothing is deleted: {self.remedy}")


@dataclass(frozen=True, slots=True)
class Site:
    id: str
    began_empty: bool  # its database had no content when it got the id


@dataclass(frozen=True, slots=True)
class Sample:
    """The numbers of sampled files or documents with and without a row in the database."""

    known_count: int = 0
    unknown_count: int = 0

    def __add__(self, other: Sample) -> Sample:
        return Sample(
            self.known_count + other.known_count, self.unknown_count + other.unknown_count
        )

    def __str__(self) -> str:
        return f"{self.unknown_count} of {self.known_count + self.unknown_count}"


def belongs_to_site(site: Site, sample: Sample) -> bool:
    """Returns whether the database has rows for most of the sample.

    A database that began empty must have rows for all of it. Otherwise a development database could
    claim a small site's storage, once its demo files outnumber the site's own files there.
    """
    return not sample.unknown_count or (
        not site.began_empty and sample.known_count > sample.unknown_count
    )
