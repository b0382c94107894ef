"""Reads the data that format 7 added to a public site."""

from collections.abc import Iterator, Sequence

from tests.formats.people import Site
from tests.formats.reading import Read, read


def read_all(site: Site, tweets: Sequence[str]) -> Iterator[Read]:
    """Records the reads for format 7, whose tweet ids are `tweets`.

    It leaves out the profiles of amelie and chloe, because the waiting work changes their numbers.
    """
    site.log_in("boris")
    for tweet in tweets:
        for name in ("boris", ""):
            yield read(site, name, f"/tweet/{tweet}")
    for path in ("/users/me", "/users/me/email"):
        yield read(site, "boris", path)
