from federation.models.deliveries import DURABLE_KINDS, REMOVAL_KINDS, Delivery, Hold, Kind, Wait
from federation.models.fills import Fill
from federation.models.hosts import (
    DEAD_AFTER,
    DomainRule,
    FailedAttempt,
    FailingInbox,
    Host,
    Refusal,
    RuleImport,
    Severity,
)
from federation.models.imports import Failure, ImportLookup
from federation.models.local import (
    SITE_ID,
    Addressee,
    Exclusion,
    Holder,
    Key,
    SharedTweet,
    SiteState,
)
from federation.models.polls import PollUpdate
from federation.models.remote import (
    Actor,
    ActorKey,
    ActorRestriction,
    Arrival,
    BarredActor,
    Follower,
    ReceivedActivity,
    SentBlock,
    SentFollow,
    SentLike,
    Withdrawal,
)
from federation.models.stamps import Stamp
from federation.models.work import (
    Download,
    Incoming,
    Job,
    KeyFetch,
    Lane,
    Lookup,
    Refresh,
    Unverified,
    Waiting,
)
