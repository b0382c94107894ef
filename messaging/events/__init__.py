"""The events that services publish.

Events are facts in the past tense. A field is never removed or renamed. A new field needs a default
for the events that wait in a queue during an upgrade. Events may arrive late, twice and in any
order, so a handler that needs the current state queries it. `messaging.codec` writes and reads
them.
"""

from messaging.events.base import Event
from messaging.events.federation import (
    ConsentSliced,
    DeliverySliced,
    DomainsModerated,
    RulesSliced,
)
from messaging.events.slices import (
    AuthorCheckDeferred,
    AuthorSliced,
    BellSliced,
    BroadcastSliced,
    BuildDeferred,
    EditSliced,
    EntryRemovalSliced,
    FanOutSliced,
    FilteringSliced,
    GroupBellDeferred,
    GroupReadersSliced,
    IndexableSliced,
    MergeSliced,
    NotificationsSliced,
    PollSliced,
    PullEnded,
    RemainsSliced,
    RemovalSliced,
    RestorationDeferred,
)
from messaging.events.tweets import (
    ChatRead,
    DraftFailed,
    DraftFailureCleared,
    GroupPinChanged,
    ImagesChanged,
    ImagesRequested,
    LinkChanged,
    LinkPreviewed,
    MarksChanged,
    MediaChanged,
    PolicyChanged,
    PollEnded,
    PollVoted,
    PreviewChanged,
    QuoteAttached,
    QuoteDetached,
    TrendModerated,
    TweetCreated,
    TweetDeleted,
    TweetEdited,
    TweetImported,
    TweetLiked,
    TweetReposted,
    TweetsAmended,
    TweetUnliked,
    TweetUnreposted,
)
from messaging.events.users import (
    DomainBlockChanged,
    FiltersChanged,
    FollowAccepted,
    FollowChanged,
    FollowersRemoved,
    FollowRefused,
    FollowRequested,
    GroupClosed,
    GroupMembersChanged,
    IndexableChanged,
    ModerationDecided,
    ModerationRequested,
    ReportForwarded,
    ReportsClosed,
    StaffActed,
    StaffAdministered,
    TagFollowed,
    UserBlocked,
    UserDeleted,
    UserFollowed,
    UserLimited,
    UserMoved,
    UserMuted,
    UserReclaimed,
    UserRegistered,
    UserRestored,
    UserSuspended,
    UserUnblocked,
    UserUnfollowed,
    UserUnmuted,
    UserUpdated,
)

EVENTS: dict[str, type[Event]] = {event.routing_key: event for event in Event.__subclasses__()}
