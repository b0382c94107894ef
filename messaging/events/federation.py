"""The events of the federation service."""

from dataclasses import dataclass
from datetime import datetime

from messaging.events.base import Event


@dataclass(frozen=True, kw_only=True)
class DomainsModerated(Event):
    """A moderator set or lifted rules for the domains of other servers."""

    routing_key = "domains.moderated"
    id: int  # the id of the log entry
    moderator: str  # a username
    kind: str  # set_domain or lift_domain
    rules: tuple[str, ...]  # such as "example.org: suspend"
    at: datetime


@dataclass(frozen=True, kw_only=True)
class RulesSliced(Event):
    """Tells federation to apply the rules for domains to the next slice of remote people."""

    routing_key = "federation.rules_sliced"
    after_id: int = 0
    at: datetime


@dataclass(frozen=True, kw_only=True)
class DeliverySliced(Event):
    """Tells federation to queue an activity for the next slice of inboxes.

    `federation.services.delivery.queueing.Broadcast` explains the fields.
    """

    routing_key = "federation.delivery_sliced"
    kind: str
    sender_id: int
    subject_id: int
    object_id: int = 0
    author_id: int = 0
    version: int = 0
    is_for_holders: bool
    after_inbox: str
    at: datetime


@dataclass(frozen=True, kw_only=True)
class ConsentSliced(Event):
    """Tells federation to handle more relations of a user who has begun or stopped sharing."""

    routing_key = "federation.consent_sliced"
    user_id: int
    at: datetime
