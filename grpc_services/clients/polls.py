"""A tweet's poll, as the tweets service stores and sends it."""

from dataclasses import dataclass
from datetime import UTC, datetime

import msgspec
import orjson
from django.utils import timezone

from grpc_services.domain import constants

MAX_OPTION_LENGTH = constants.MAX_POLL_OPTION_LENGTH
MAX_REMOTE_OPTION_LENGTH = 200
DEFAULT_SECONDS = 24 * 3600
MAX_SECONDS = constants.MAX_POLL_SECONDS
# The `expires_at` of a remote poll without an end. It is stored, and the API shows it.
NO_END = datetime(3000, 1, 1, tzinfo=UTC)


@dataclass(frozen=True, slots=True, kw_only=True)
class Poll:
    """A poll with its counts. New fields need a default, because stored polls lack them."""

    options: tuple[str, ...]
    # The count for each option. Most viewers may not see it, so only `hydration.polls` exposes it.
    votes: tuple[int, ...]
    expires_at: datetime
    num_voters: int = 0
    multiple: bool = False  # a voter may choose several options
    hide_totals: bool = False  # until the poll ends
    # Readers see who chose what, and votes can change. It is set only when the poll starts.
    shows_voters: bool = False
    ended: bool = False
    is_final: bool = False  # its own server has closed this remote poll
    round: int = 0  # grows with each reset; votes of earlier rounds do not count
    # The options of a remote poll as its server spells them, which a vote must repeat. It is empty
    # if they equal `options`, which are cleaned for display.
    exact_names: tuple[str, ...] = ()

    @property
    def is_open(self) -> bool:
        """It is false for an expired poll, even if the relay has not ended it yet."""
        return not self.ended and self.expires_at > timezone.now()


def dump(poll: Poll | None) -> str:
    """Returns one line of JSON for a text column or a protobuf string; empty without a poll."""
    return orjson.dumps(poll).decode() if poll else ""


def load(stored: str | bytes | None) -> Poll | None:
    """Reads the result of `dump`."""
    return msgspec.json.decode(stored, type=Poll) if stored else None
