from accounts.models.admission import Invitation, RefusedDomain
from accounts.models.announcements import Announcement, AnnouncementRead
from accounts.models.applications import MAX_REASON_LENGTH, Application
from accounts.models.apps import App, AppCode, Grant
from accounts.models.broadcasts import Broadcast, BroadcastTurn, Digest
from accounts.models.domain_blocks import DomainBlock, DomainChange, PersonDomain
from accounts.models.factors import MAX_PASSKEY_NAME_LENGTH, Passkey, RecoveryCode
from accounts.models.former_emails import FormerEmail
from accounts.models.former_usernames import FormerUsername
from accounts.models.identities import Identity
from accounts.models.logins import FACTOR_METHODS, Login, Method, PendingLogin, Step
from accounts.models.mails import Alert, DroppedMails, LastUnreadMail, QueuedMail
from accounts.models.member_groups import MemberGroup, Membership
from accounts.models.moves import Move
from accounts.models.owned import FeaturedTag, Filter, FilterGroup, ListMember, PeopleList
from accounts.models.preferences import Preferences
from accounts.models.relations import Block, Follow, FollowRequest, Mute, Note, TagFollow
from accounts.models.restrictions import LIMIT, SUSPEND, Restriction, SuspendedFollower
from accounts.models.sessions import ResetRequest, Revocation, SpentRefresh
from accounts.models.site_pages import SitePage
from accounts.models.site_profile import SiteImage, SiteProfile
from accounts.models.tweet_counts import MAX_KEY_LENGTH, TweetCount
from accounts.models.user_queries import UserQuerySet
from accounts.models.users import NOT_SHARING, EmailNotice, EmailState, Intervention, User
