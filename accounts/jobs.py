"""Lists the background jobs of accounts."""

from django.conf import settings

from common.jobs import Jobs


def list_jobs() -> Jobs:
    jobs = Jobs(
        relay=[
            "accounts.services.alerts.send_alerts",
            "accounts.services.auth.password_reset.mail_links",
            "accounts.services.auth.revocations.restore_revocations",
            "accounts.services.filters.end_filters",
            "accounts.services.mailing.send_mails",
            "accounts.services.relations.blocks.end_mutes",
            "accounts.services.relations.follow_requests.accept_open_requests",
        ],
        prunes=[
            "accounts.services.auth.sessions.prune_spent_refreshes",
            "accounts.services.auth.revocations.prune_revocations",
            "accounts.services.counters.prune_tweet_counts",
            "accounts.services.auth.sessions.prune_admin_sessions",
            "accounts.services.registration.prune_applications",
            "accounts.services.former_emails.prune_former_emails",
            "accounts.services.mailing.prune_mails",
            "accounts.services.mailing.prune_dropped_mails",
            "accounts.services.auth.apps.prune_apps",
            "accounts.services.auth.apps.prune_app_codes",
            "accounts.services.auth.sessions.prune_logins",
            "accounts.services.auth.pending_logins.prune_pending_logins",
        ],
    )
    if settings.FEDERATION != "off":
        jobs.relay.append("accounts.services.relations.domain_blocks.apply_domain_changes")
        jobs.relay.append("accounts.services.relations.moves.apply_moves")
        jobs.relay.append(
            "accounts.services.relations.suspended_followers.remove_suspended_followers"
        )
    if settings.MEMBERS_ONLY:
        jobs.relay.append("accounts.services.broadcasts.send_broadcasts")
        jobs.relay.append("accounts.services.digests.queue_digests")
    if settings.OIDC_ISSUER:
        jobs.relay.append("accounts.services.auth.identities.expire_identities")
    return jobs
