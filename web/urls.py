from collections.abc import Callable, Iterable
from functools import wraps
from typing import Any

from django.http import Http404, HttpRequest, HttpResponseBase
from django.urls import URLPattern, path, register_converter
from django.urls.converters import StringConverter
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from common.fediverse.handles import HANDLE_PATTERN
from grpc_services.domain.constants import USERNAME_PATTERN
from web.views import (
    avatars,
    chats,
    composing,
    drafting,
    drafts,
    explore,
    fills,
    group_management,
    groups,
    interactions,
    lists,
    live,
    mailed_votes,
    members,
    messages,
    moderation,
    notification_requests,
    notifications,
    people,
    polls,
    share_target,
    threads,
    timelines,
    tweets,
    uploads,
)
from web.views.auth import apps, sessions, single_sign_on, welcome
from web.views.settings import (
    account,
    auto_deletion,
    domain_blocks,
    emails,
    filters,
    language,
    mailed_export,
    moving,
    own_data,
    push,
    security,
    unread_mail,
)
from web.views.site import (
    about,
    announcements,
    app_links,
    appearance,
    catalogues,
    design,
    help,
    installing,
    setup,
    site_pages,
)


class UsernameConverter(StringConverter):
    regex = f"{USERNAME_PATTERN}|{HANDLE_PATTERN}"


class IdConverter(StringConverter):
    regex = r"[0-9]{1,19}"

    def to_python(self, value: str) -> str:
        """Strips zero padding, because apps may have cached URLs with ids padded to 19 digits."""
        return str(int(value)) if len(value) == 19 else value


register_converter(UsernameConverter, "username")
register_converter(IdConverter, "tweet")
register_converter(IdConverter, "draft")

_PROFILE = "@<username:name>"
_TWEET = f"{_PROFILE}/<tweet:tweet_id>"

# The routes are grouped by the methods that they accept. `PAGES` accept only GET and HEAD.
# Each has a name, by which templates link to it: see `web.links`.
PAGES = [
    path("", timelines.index, name="index"),
    path("home", timelines.home, name="home"),
    path("sidebar", timelines.sidebar, name="sidebar"),
    path("login/sso", single_sign_on.begin, name="sso"),
    path("login/sso/back", single_sign_on.callback, name="sso_callback"),
    path("login/sso/out", single_sign_on.log_out_at_provider, name="sso_logout"),
    path("complete", composing.autocomplete, name="complete"),
    path("compose/media/<int:media_id>", uploads.state, name="upload_state"),
    path("documents/<int:media_id>.<slug:extension>", uploads.document, name="document"),
    path("members", members.members, name="members"),
    path("groups", groups.overview, name="groups"),
    path("g/<slug:slug>/members", groups.members, name="group_members"),
    path("bookmarks", timelines.bookmarks, name="bookmarks"),
    path("likes", people.likes, name="likes"),
    path("l/<int:list_id>", lists.list_feed, name="list"),
    path("l/<int:list_id>/members", lists.members, name="list_members"),
    path("tags", timelines.tags, name="followed_hashtags"),
    path("notifications", notifications.notifications, name="notifications"),
    path("messages", chats.chats, name="chats"),
    path("messages/new", chats.choose_members, name="new_chat"),
    path("messages/unread", chats.unread, name="unread_chats"),
    path("notifications/unread", notifications.unread, name="unread_notifications"),
    path("notifications/requests", notification_requests.overview, name="notification_requests"),
    path(
        "notifications/requests/<int:request_id>",
        notification_requests.held_notifications,
        name="notification_request",
    ),
    path("settings", account.overview, name="settings"),
    path("settings/apps", apps.overview, name="settings_apps"),
    path("settings/security", security.overview, name="settings_security"),
    path("settings/data/export", own_data.download, name="export"),
    path("report", moderation.choose_reported_user, name="report"),
    path("moderate", moderation.queue, name="moderate"),
    path("moderate/count", moderation.queue_count, name="moderate_count"),
    path("settings/reports", moderation.own_reports, name="settings_reports"),
    path("welcome/people", welcome.people, name="welcome_people"),
    path("about", about.about, name="about"),
    path("about/design", design.design, name="design"),
    path("about/manifest.json", installing.manifest, name="manifest"),
    path("about/offline", installing.offline, name="offline"),
    path("about/site.css", appearance.stylesheet, name="site_stylesheet"),
    path("about/images/<slug:kind>-<slug:digest>.png", appearance.image, name="site_image"),
    path("help", help.index, name="help"),
    path("help/<slug:topic>", help.topic, name="help_topic"),
    path("favicon.ico", appearance.favicon, name="favicon"),
    path("robots.txt", about.robots, name="robots"),
    path("sw.js", installing.service_worker, name="service_worker"),
    path("jsi18n/<slug:code>.js", catalogues.catalogue, name="script_catalogue"),
    path("avatars/me", avatars.own_avatar, name="own_avatar"),
    path("avatars/<slug:colour>-<str:initials>.png", avatars.default_avatar, name="avatar_png"),
    path("t/<tweet:tweet_id>", threads.by_id, name="tweet"),
    path(_PROFILE, people.profile, name="profile"),
    path(f"{_PROFILE}/replies", people.replies, name="profile_replies"),
    path(f"{_PROFILE}/private", people.private, name="profile_private"),
    path(f"{_PROFILE}/media", people.media, name="profile_media"),
    path(f"{_PROFILE}/rss", about.rss, name="profile_rss"),
    path("tags/<str:tag>/rss", about.hashtag_rss, name="hashtag_rss"),
    path(_TWEET, threads.thread, name="thread"),
    path(f"{_TWEET}/quotes", tweets.quotes, name="tweet_quotes"),
    path(f"{_TWEET}/history", tweets.history, name="tweet_history"),
    path(f"{_TWEET}/voters", polls.voters, name="tweet_voters"),
    path(f"{_TWEET}/voters.csv", polls.download_votes, name="tweet_votes"),
    path("drafts", drafts.overview, {"kind": "drafts"}, name="drafts"),
    path("drafts/scheduled", drafts.overview, {"kind": "scheduled"}, name="scheduled_drafts"),
    path("about/rules", site_pages.site_page, {"kind": "rules"}, name="rules"),
    path("about/privacy", site_pages.site_page, {"kind": "privacy"}, name="privacy"),
    path("about/contact", site_pages.site_page, {"kind": "contact"}, name="contact"),
    path("avatars/<int:user_id>/banner.png", avatars.default_banner, name="banner_png"),
    path("requests", people.own_list, {"kind": "follow_requests"}, name="follow_requests"),
    path("blocks", people.own_list, {"kind": "blocks"}, name="blocks"),
    path("mutes", people.own_list, {"kind": "mutes"}, name="mutes"),
    path(f"{_PROFILE}/followers", people.follow_list, {"kind": "followers"}, name="followers"),
    path(f"{_PROFILE}/following", people.follow_list, {"kind": "following"}, name="following"),
    path(f"{_TWEET}/likes", people.reaction_list, {"kind": "likes"}, name="tweet_likes"),
    path(f"{_TWEET}/reposts", people.reaction_list, {"kind": "reposts"}, name="tweet_reposts"),
    *(path(route, app_links.forward, {"kind": route}, name=route) for route in app_links.PAGES),
]
FORMS = [
    path("explore", explore.explore, name="explore"),
    path("tags/<str:tag>", timelines.hashtag, name="hashtag"),
    path("signup", sessions.sign_up, name="signup"),
    path("welcome", welcome.profile, name="welcome"),
    path("login", sessions.log_in, name="login"),
    path("login/code", sessions.second_step, name="login_code"),
    path("login/confirm", security.confirm, name="login_confirm"),
    path("login/sso/account", single_sign_on.choose_account, name="sso_account"),
    path("login/sso/link", single_sign_on.link_by_mail, name="sso_link"),
    path("oauth/authorize", apps.authorize, name="authorize"),
    path("oauth/authorize/", apps.authorize, name="authorize_with_slash"),
    path("forgot", sessions.forgot, name="forgot_password"),
    path("reclaim", emails.reclaim, name="reclaim_email"),
    path("release", emails.release, name="release_email"),
    path("your-data", mailed_export.export, name="mailed_export"),
    path("answer", mailed_votes.vote, name="answer"),
    path("unsubscribe", unread_mail.unsubscribe, name="unsubscribe"),
    path("settings/email", emails.email, name="settings_email"),
    path("settings/email/confirm", emails.confirm, name="confirm_email"),
    path("compose", composing.compose, name="compose"),
    path("share", share_target.share, name="share"),
    path("drafts/<draft:draft_id>", drafting.edit, name="draft"),
    path("drafts/<draft:draft_id>/schedule", drafts.schedule, name="schedule_draft"),
    path("drafts/<draft:draft_id>/delete", drafts.delete, name="delete_draft"),
    path("messages/<int:chat_id>", messages.chat, name="chat"),
    path("messages/@<str:names>", messages.chat_by_usernames, name="chat_with"),
    path("t/<tweet:tweet_id>/folder", tweets.folder, name="bookmark_folder"),
    path("t/<tweet:tweet_id>/policy", tweets.policy, name="tweet_policy"),
    path("t/<tweet:tweet_id>/detach", tweets.detach, name="detach_quote"),
    path("t/<tweet:tweet_id>/notify", group_management.notify, name="notify_group"),
    path("g/new", group_management.create, name="new_group"),
    path("g/<slug:slug>", groups.group_feed, name="group"),
    path("g/<slug:slug>/leave", groups.leave, name="leave_group"),
    path("g/<slug:slug>/add", group_management.add_members, name="add_group_members"),
    path("g/<slug:slug>/edit", group_management.edit, name="edit_group"),
    path("g/<slug:slug>/delete", group_management.delete, name="delete_group"),
    path("lists", lists.overview, name="lists"),
    path("l/<int:list_id>/edit", lists.edit, name="edit_list"),
    path("l/<int:list_id>/delete", lists.delete, name="delete_list"),
    path("settings/profile", account.profile, name="settings_profile"),
    path("settings/privacy", account.privacy, name="settings_privacy"),
    path("settings/notifications", push.push_settings, name="settings_notifications"),
    path("settings/notifications/filter", notification_requests.policy, name="notification_filter"),
    path(
        "notifications/requests/<int:request_id>/dismiss-all",
        notification_requests.dismiss_all,
        name="dismiss_requests",
    ),
    path("settings/moderation", moderation.decisions, name="settings_moderation"),
    path("suspended", moderation.suspended, name="suspended"),
    path("settings/filters", filters.overview, name="settings_filters"),
    path("settings/filters/<int:filter_id>", filters.edit, name="edit_filter"),
    path("settings/password", account.password, name="settings_password"),
    path("settings/apps/token", apps.make_token, name="make_token"),
    path("settings/username", account.username, name="settings_username"),
    path("settings/sessions", account.sessions, name="settings_sessions"),
    path("settings/security/app", security.add_authenticator, name="add_authenticator"),
    path(
        "settings/security/app/remove", security.remove_authenticator, name="remove_authenticator"
    ),
    path("settings/security/passkeys", security.add_passkey, name="add_passkey"),
    path(
        "settings/security/passkeys/<int:passkey_id>/remove",
        security.remove_passkey,
        name="remove_passkey",
    ),
    path("settings/security/codes", security.replace_codes, name="replace_codes"),
    path("settings/security/on", security.turn_on, name="two_step_on"),
    path("settings/security/off", security.turn_off, name="two_step_off"),
    path("settings/delete", account.delete, name="delete_account"),
    path("settings/auto-deletion", auto_deletion.overview, name="settings_auto_deletion"),
    path("settings/data", own_data.overview, name="settings_data"),
    path("settings/data/import", own_data.upload, name="import"),
    path("settings/data/<int:job_id>", own_data.job, name="job"),
    path(f"{_PROFILE}/block", people.block, name="block"),
    path(f"{_PROFILE}/report", moderation.report, name="report_user"),
    path(f"{_PROFILE}/unfollow", people.unfollow, name="unfollow"),
    path(f"{_PROFILE}/mute", people.mute, name="mute"),
    path(f"{_PROFILE}/lists", lists.choose_for_user, name="choose_lists"),
    path(f"{_PROFILE}/note", people.note, name="note"),
    path(f"{_TWEET}/edit", tweets.edit, name="edit_tweet"),
    path(f"{_TWEET}/delete", tweets.delete, name="delete_tweet"),
]
# These pages and forms exist only on a site that federates.
FEDERATING_FORMS = [
    path("fills/<int:subject_id>", fills.state, name="fill_state"),
    path("settings/servers", domain_blocks.overview, name="settings_servers"),
    path("settings/servers/of/<int:user_id>", domain_blocks.of_person, name="server_of_person"),
    path("settings/move", moving.overview, name="settings_move"),
]
ACTIONS = [
    path(
        "announcements/<int:announcement_id>/dismiss",
        announcements.dismiss,
        name="dismiss_announcement",
    ),
    path("home/position", timelines.save_position, name="home_position"),
    path("setup/dismiss", setup.dismiss, name="dismiss_setup"),
    path("compose/lengths", composing.lengths, name="compose_lengths"),
    path("compose/preview", composing.preview_link, name="compose_preview"),
    path("compose/recipients", composing.resolve_recipients, name="compose_recipients"),
    path("compose/media", uploads.upload, name="upload"),
    path("drafts/<draft:draft_id>/publish", drafts.post_now, name="publish_draft"),
    path("messages/send", messages.send, name="send_message"),
    path("messages/<int:chat_id>/<str:action>", chats.change, name="chat_action"),
    path("ticket", live.ticket, name="ticket"),
    path("logout", sessions.log_out, name="logout"),
    path("settings/email/pending", emails.pending, name="pending_email"),
    path("settings/notifications/renew", push.renew, name="renew_push"),
    path("settings/notifications/mail", unread_mail.save, name="unread_mail"),
    path(
        "settings/notifications/broadcasts", unread_mail.save_for_broadcasts, name="broadcast_mail"
    ),
    path(
        "notifications/requests/<int:request_id>/<str:action>",
        notification_requests.decide,
        name="notification_request_action",
    ),
    path("settings/sessions/<int:session_id>/end", account.end_session, name="end_session"),
    path("settings/security/passkeys/options", security.passkey_options, name="passkey_options"),
    path("login/passkey", sessions.passkey_options, name="login_passkey"),
    path("settings/apps/<int:app_id>/remove", apps.remove, name="remove_app"),
    path("settings/language", language.choose, name="settings_language"),
    path("settings/theme", account.theme, name="settings_theme"),
    path("settings/filters/<int:filter_id>/delete", filters.delete, name="delete_filter"),
    path(
        "g/<slug:slug>/members/<username:name>",
        group_management.change_member,
        name="change_group_member",
    ),
    path("l/<int:list_id>/members/<username:name>", lists.change_member, name="change_list_member"),
    path("t/<tweet:tweet_id>/vote", polls.vote, name="vote"),
    path("t/<tweet:tweet_id>/withdraw", polls.withdraw, name="withdraw_vote"),
    path("t/<tweet:tweet_id>/<str:action>", tweets.perform_action, name="tweet_action"),
    path(f"{_PROFILE}/<str:action>", people.change_relation, name="relation_action"),
]


def _decorate(decorator: Callable[[Any], Any], routes: Iterable[URLPattern]) -> list[URLPattern]:
    return [
        URLPattern(route.pattern, decorator(route.callback), route.default_args, route.name)
        for route in routes
    ]


def _require_form_post(view: Callable[..., HttpResponseBase]) -> Callable[..., HttpResponseBase]:
    """Accepts only POST. A visitor who opens the URL gets a 404 instead of a 405."""
    post_view = require_POST(view)

    @wraps(view)
    def wrapper(request: HttpRequest, **kwargs: Any) -> HttpResponseBase:
        if request.method in ("GET", "HEAD"):
            raise Http404
        return post_view(request, **kwargs)

    return wrapper


urlpatterns = [
    *_decorate(require_safe, PAGES),
    *_decorate(require_http_methods(["GET", "HEAD", "POST"]), FORMS),
    *_decorate(_require_form_post, ACTIONS),
]
federating_patterns = [
    *_decorate(require_http_methods(["GET", "HEAD", "POST"]), FEDERATING_FORMS),
    path("authorize_interaction", require_safe(interactions.authorize), name="interaction"),
]
