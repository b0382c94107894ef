"""Reads the data that format 6 added to a public site."""

from collections.abc import Iterator, Sequence

from tests.formats import federating_6
from tests.formats.people import MODERATOR, Site
from tests.formats.reading import Read, read
from tests.formats.remote_sites import LARGE_HOST
from tests.formats.writing_6 import HAS_LEFT, PEOPLE, member_page_of

_REMOTE_PEOPLE = (
    *(federating_6.FRIEND, federating_6.COMMUNITY),
    *(federating_6.NEW_ACCOUNT, federating_6.MOVED),
)


def read_all(site: Site, tweets: Sequence[str]) -> Iterator[Read]:
    """Records the reads for format 6. Users must be logged in.

    `tweets` holds the format's tweet ids. The poll that shows its voters comes first.
    """
    for name in ("xavier", "zelda"):
        for tweet in tweets:
            yield read(site, name, f"/tweet/{tweet}")
        yield read(site, name, f"/tweet/{tweets[0]}/voters")
    for name in (*PEOPLE, HAS_LEFT, *(f"{name}@{LARGE_HOST}" for name in _REMOTE_PEOPLE)):
        yield read(site, "xavier", f"/users/{name}")
    for path in ("/feed", "/users/me/aliases", "/users/xavier/following", "/users/lucas/following"):
        yield read(site, "xavier", path)
    yield read(site, "zelda", "/users/me/email")

    yield read(site, MODERATOR, f"{member_page_of(site, 'zelda')}change/")
    yield read(site, MODERATOR, federating_6.host_page_of(LARGE_HOST))
