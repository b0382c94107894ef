"""The API's operations on accounts and relations: see `operations.declaring`."""

from accounts.operations.announcements import list_announcements, mark_announcement_read
from accounts.operations.apps import (
    decide_app_request,
    issue_app_token,
    list_apps,
    make_bot_token,
    open_app_session,
    read_app_request,
    register_app,
    register_by_app,
    remove_app,
    revoke_app_token,
)
from accounts.operations.directory import (
    list_directory,
    list_directory_by_name,
    list_directory_in_order,
    list_group_candidates,
    search_directory,
)
from accounts.operations.discovery import (
    dismiss_suggestion,
    follow_tag,
    list_tags,
    search_people,
    suggest,
    unfollow_tag,
)
from accounts.operations.domain_blocks import block_domain, list_domain_blocks, unblock_domain
from accounts.operations.emails import (
    ALREADY_CONFIRMED,
    cancel_email_change,
    change_email,
    confirm_email,
    dismiss_email_notice,
    get_email,
    read_reclaim_link,
    reclaim_account,
    release_email,
    resend_confirmation,
)
from accounts.operations.factors import (
    add_authenticator,
    add_passkey,
    begin_authenticator,
    begin_passkey,
    get_factors,
    remove_authenticator,
    remove_passkey,
    replace_recovery_codes,
    turn_off_two_factor,
    turn_on_two_factor,
)
from accounts.operations.filters import (
    create_filter,
    delete_filter,
    delete_filter_group,
    get_filter,
    list_filter_groups,
    list_filters,
    save_filter_group,
    update_filter,
)
from accounts.operations.follows import (
    change_follow,
    follow,
    follow_user,
    list_followers,
    list_followers_of,
    list_following,
    list_following_of,
    unfollow,
    unfollow_user,
)
from accounts.operations.groups import (
    add_group_members,
    change_membership,
    create_group,
    delete_group,
    get_group,
    get_group_by_slug,
    join_group,
    leave_group,
    list_group_members,
    list_groups,
    list_own_groups,
    notify_group,
    preview_group_broadcast,
    remove_group_member,
    set_group_leader,
    update_group,
)
from accounts.operations.lists import (
    add_member,
    create_list,
    delete_list,
    get_list,
    list_lists,
    list_members,
    remove_member,
    rename_list,
)
from accounts.operations.login_steps import (
    begin_login,
    begin_passkey_check,
    finish_login,
    log_in_by_passkey,
    read_pending_login,
    read_reset_link,
)
from accounts.operations.moving import add_alias, cancel_move, list_aliases, move_away, remove_alias
from accounts.operations.preferences import (
    feature_tag,
    get_account_with_preferences,
    get_position,
    get_preferences,
    list_featured_tags,
    save_position,
    stop_broadcast_mail,
    stop_digest,
    unfeature_tag,
    update_preferences,
)
from accounts.operations.relations import (
    accept_request,
    block,
    list_blocks,
    list_follow_requests,
    list_mutes,
    mute,
    refuse_request,
    remove_follower,
    unblock,
    unmute,
    write_note,
)
from accounts.operations.renaming import change_username, get_usernames
from accounts.operations.roll_calls import get_vote_table, list_unanswered
from accounts.operations.sessions import (
    change_password,
    confirm_session,
    end_session,
    end_sessions,
    forgot_password,
    hello,
    list_password_links,
    list_sessions,
    log_in,
    log_in_suspended,
    log_out,
    refresh_session,
    register,
    reset_password,
)
from accounts.operations.setup import dismiss_setup, get_setup
from accounts.operations.single_sign_on import (
    begin_sso,
    finish_sso,
    get_identity,
    get_sso_expiry,
    get_sso_logout,
    link_identity,
    link_identity_by_mail,
    read_new_identity,
    read_sso_intent,
    register_identity,
    repeat_sso,
)
from accounts.operations.site import (
    count_totals,
    count_waiting,
    get_cached_site_profile,
    get_site,
    get_site_image,
    get_site_profile,
)
from accounts.operations.users import (
    delete_account,
    get_account,
    get_public_profiles,
    get_user,
    look_up_profiles,
    look_up_users,
    update_profile,
)
from accounts.usernames import is_username
