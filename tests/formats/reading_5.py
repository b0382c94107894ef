"""Reads the data that format 5 added to a public site."""

from collections.abc import Iterator, Sequence

from tests.formats.moderating_4 import case_of
from tests.formats.people import MODERATOR, Site
from tests.formats.reading import Read, read
from tests.formats.writing_5 import NEW_NAME, PEOPLE, URSULA_APP

# A restore postpones automatic deletion, and each log-in adds a session. `using_5.py` checks both.
_OWN_LISTS = {
    "trent": ("notifications", "moderation", "drafts", "blocks"),
    "ursula": ("notifications", "notifications/mail"),
    "wendy": (
        *("notifications", "notifications?held=true", "notifications/unread"),
        *("notifications/policy", "notifications/requests", "follow-requests"),
    ),
}
_ADMIN_LISTS = ("tweets/hiddentrend", "tweets/hiddentrendingtweet", "federation/domainrule")


def read_all(site: Site, tweets: Sequence[str]) -> Iterator[Read]:
    """Records the reads for format 5, whose tweet ids are `tweets`. Users must be logged in."""
    for tweet in tweets:
        for name in ("ursula", "wendy", ""):
            yield read(site, name, f"/tweet/{tweet}")
        yield read(site, "trent", f"/tweet/{tweet}/history")
    for name, kinds in _OWN_LISTS.items():
        for kind in kinds:
            yield read(site, name, f"/users/me/{kind}")
    for name in PEOPLE:
        yield read(site, name, "/feed")
        yield read(site, "ursula", f"/users/{name}")
    for path in (f"/users/{NEW_NAME}", "/users?usernames=victor", "/users/ursula/following"):
        yield read(site, "trent", path)

    for kind in ("followers", "following"):
        yield read(site, "trent", f"/users/trent/{kind}")
    yield read(site, "trent", "/tags/owls/tweets?origin=remote")
    for path in ("domain_blocks", "notifications", "timelines/home"):
        yield read(site, URSULA_APP, f"/api/v1/{path}")

    yield read(site, MODERATOR, case_of(site, "trent"))
    for model in _ADMIN_LISTS:
        yield read(site, MODERATOR, f"/admin/{model}/")
