"""Read queries of the accounts service. Their number does not grow with the batch or page size."""

from accounts.selectors.announcements import find_mentioned_names, list_announcements
from accounts.selectors.auth.apps import get_grant, select_grants
from accounts.selectors.auth.factors import (
    admin_needs_factor,
    get_factor_ids,
    get_factors,
    get_recovery_code_ids,
    has_authenticator,
    has_factor,
)
from accounts.selectors.auth.identities import (
    find_expired_ids,
    find_expiry,
    find_near_expiry,
    get_bypass_facts,
    is_linked,
    may_use_password,
    select_application,
    select_due_identities,
    select_identity,
)
from accounts.selectors.auth.revocations import find_revocations, iter_revocations
from accounts.selectors.auth.sessions import (
    find_login,
    has_passed_first_step,
    is_confirmed,
    is_recent,
    list_logins,
    login_expiry,
)
from accounts.selectors.counters import find_follow_drift, follow_drift, list_num_tweets
from accounts.selectors.filters import (
    Group,
    as_filter,
    find_filters,
    get_filter,
    list_filter_groups,
    list_filters,
)
from accounts.selectors.people import (
    Person,
    count_requests,
    get_id,
    get_people,
    get_person,
    get_profile,
    get_profiles,
    list_blocked,
    list_muted,
    list_requesters,
)
from accounts.selectors.preferences import find_trend_eligible, get_preferences, list_featured_tags
from accounts.selectors.relations.domain_blocks import list_domain_blocks
from accounts.selectors.relations.follows import (
    ListedFollow,
    Side,
    as_follow,
    find_followed_tags,
    get_followed_tags,
    get_follower_ids,
    get_follows,
    get_tag_follower_ids,
    get_tag_names,
    list_bells,
    list_follows,
    list_ids,
)
from accounts.selectors.relations.lists import (
    count_members,
    get_list,
    get_member_ids,
    list_lists,
    list_members,
)
from accounts.selectors.relations.viewer import (
    find_relations,
    get_relations,
    get_versioned_relations,
)
from accounts.selectors.search import find_by_name_or_profile, find_people
from accounts.selectors.setup import find_setup_steps
from accounts.selectors.site_pages import get_site_pages, list_rules, render_site_page
from accounts.selectors.site_profile import (
    find_site_image,
    find_site_name,
    get_cached_site_profile,
    load_site_profile,
)
from accounts.selectors.suggestions import Suggestion, suggest
from accounts.selectors.totals import count_totals
from accounts.selectors.unsearchable import list_block_party_ids, list_hiding_ids
from accounts.selectors.users import (
    as_public_user,
    find_deleted_user_ids,
    find_former_owners,
    find_hidden_users,
    find_user,
    find_user_named,
    find_username_owners,
    get_account,
    get_accounts,
    get_accounts_named,
    get_profile_and_preferences,
    get_user,
    get_users,
)
