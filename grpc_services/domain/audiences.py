"""The meaning of each visibility. Code that treats visibilities differently asks this table.

A visibility that the table lacks has no fact, so its tweets reach nobody. `group` has no fact
either, because only membership admits to a group. `hydration.visibility` applies the facts to one
viewer.
"""

from typing import NamedTuple

from grpc_services.domain.constants import FOLLOWERS, MENTIONED, PUBLIC, UNLISTED


class Facts(NamedTuple):
    is_unrestricted: bool = False  # everybody who may read the site may read it
    reaches_followers: bool = False  # the author's followers may read it, and get it in Home
    admits_recipients: bool = False  # the users whom it addresses may read it
    may_leave_site: bool = False  # other servers may get it
    is_open_to_moderators: bool = False  # they may read it without a report
    is_counted: bool = False  # it counts among the tweets of its author's profile


_MESSAGE = Facts(admits_recipients=True, may_leave_site=True)
_FOR_FOLLOWERS = _MESSAGE._replace(
    reaches_followers=True, is_open_to_moderators=True, is_counted=True
)
_FOR_EVERYBODY = _FOR_FOLLOWERS._replace(is_unrestricted=True)
_TABLE: dict[str, Facts] = {
    PUBLIC: _FOR_EVERYBODY,
    UNLISTED: _FOR_EVERYBODY,
    FOLLOWERS: _FOR_FOLLOWERS,
    MENTIONED: _MESSAGE,
}
_NO_FACTS = Facts()

# The visibilities that have a fact.
UNRESTRICTED = tuple(name for name, facts in _TABLE.items() if facts.is_unrestricted)
REACHING_FOLLOWERS = tuple(name for name, facts in _TABLE.items() if facts.reaches_followers)
OPEN_TO_MODERATORS = tuple(name for name, facts in _TABLE.items() if facts.is_open_to_moderators)
COUNTED = tuple(name for name, facts in _TABLE.items() if facts.is_counted)


def facts_of(visibility: str) -> Facts:
    return _TABLE.get(visibility, _NO_FACTS)
