"""All writes of the accounts service. Each function also publishes the events for its change."""

from accounts.services.admission import is_valid_invitation, withdraw_unauthorized_invitations
from accounts.services.alerts import alert_of_cases, send_alerts
from accounts.services.announcements import (
    delete_announcement,
    mark_announcement_read,
    mark_announcement_unread,
)
from accounts.services.auth.apps import (
    create_grant,
    make_bot_token,
    open_app_session,
    prune_apps,
    register_app,
    remove_app,
    revoke_app_token,
    revoke_token_of_code,
)
from accounts.services.auth.factor_checks import Proof, begin_passkey_check, check_factor
from accounts.services.auth.factors import (
    add_authenticator,
    add_passkey,
    begin_authenticator,
    begin_passkey,
    enrol_staff,
    remove_authenticator,
    remove_passkey,
    replace_recovery_codes,
    reset_factors,
    turn_off_two_factor,
    turn_on_two_factor,
)
from accounts.services.auth.identities import (
    expire_identities,
    link_identity,
    move_applications,
    move_identity,
    unlink_identity,
)
from accounts.services.auth.logging_in import (
    authenticate_for_app,
    begin_login,
    confirm_session,
    finish_login,
    get_pending_user,
    log_in,
    log_in_by_passkey,
    log_in_suspended,
)
from accounts.services.auth.new_identities import (
    get_new_identity,
    link_by_mail,
    link_by_password,
    register_identity,
)
from accounts.services.auth.password_reset import (
    forgot_password,
    get_link_owner,
    mail_links,
    reset_password,
)
from accounts.services.auth.pending_logins import prune_pending_logins
from accounts.services.auth.revocations import prune_revocations, restore_revocations
from accounts.services.auth.sessions import (
    CurrentSession,
    change_password,
    check_own_password,
    end_session,
    end_sessions,
    log_out,
    prune_admin_sessions,
    prune_logins,
    prune_spent_refreshes,
    refresh_session,
    set_password,
)
from accounts.services.auth.single_sign_on import (
    Callback,
    begin_sso,
    find_sso_logout_url,
    finish_sso,
    get_sso_intent,
    repeat_sso,
)
from accounts.services.counters import (
    increment_tweets,
    prune_tweet_counts,
    repair_follow_counters,
    repair_num_tweets,
)
from accounts.services.emails import (
    cancel_email_change,
    change_email,
    confirm_email,
    release_email,
    resend_confirmation,
    trust_email,
)
from accounts.services.filter_groups import delete_filter_group, save_filter_group
from accounts.services.filters import create_filter, delete_filter, end_filters, update_filter
from accounts.services.mailing import prune_dropped_mails, prune_mails, send_mails
from accounts.services.preferences import (
    dismiss_suggestion,
    feature_tag,
    save_position,
    unfeature_tag,
    update_preferences,
)
from accounts.services.profile_images import refresh_profile_images
from accounts.services.registration import (
    approve_application,
    create_account,
    prune_applications,
    refuse_application,
    register,
)
from accounts.services.relations.blocks import (
    block,
    end_mutes,
    mute,
    unblock,
    unmute,
    write_note,
)
from accounts.services.relations.domain_blocks import (
    apply_domain_changes,
    begin_domain_change,
    block_domain,
    unblock_domain,
)
from accounts.services.relations.follow_requests import (
    accept_open_requests,
    accept_request,
    refuse_request,
)
from accounts.services.relations.follows import change_follow, follow, remove_follower, unfollow
from accounts.services.relations.lists import (
    add_member,
    create_list,
    delete_list,
    remove_member,
    update_list,
)
from accounts.services.relations.tag_follows import follow_tag, unfollow_tag
from accounts.services.removal import remove_relations
from accounts.services.restrictions import restore, restrict, suspend
from accounts.services.site_profile import dismiss_setup, update_site_profile
from accounts.services.users import delete_account, delete_user, forget_private_rows, update_profile
