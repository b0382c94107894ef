from collections.abc import Callable, Mapping
from functools import wraps
from typing import Any

from django.http import Http404, HttpRequest, HttpResponseBase
from django.urls import URLPattern, path, register_converter
from django.urls.converters import StringConverter
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from common.fediverse.handles import HANDLE_PATTERN
from grpc_services.domain.constants import USERNAME_PATTERN
from web.views import (
    chats,
    composing,
    drafting,
    drafts,
    explore,
    fills,
    interactions,
    lists,
    live,
    members,
    messages,
    moderation,
    notification_requests,
    notifications,
    people,
    polls,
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

# The views are grouped by the methods that they accept. `PAGES` accept only GET and HEAD.
PAGES: Mapping[str, Callable[..., HttpResponseBase]] = {
    "": timelines.index,
    "home": timelines.home,
    "sidebar": timelines.sidebar,
    "login/sso": single_sign_on.begin,
    "login/sso/back": single_sign_on.callback,
    "login/sso/out": single_sign_on.log_out_at_provider,
    "complete": composing.autocomplete,
    "compose/media/<int:media_id>": uploads.state,
    "members": members.members,
    "bookmarks": timelines.bookmarks,
    "likes": people.likes,
    "l/<int:list_id>": lists.list_feed,
    "l/<int:list_id>/members": lists.members,
    "tags": timelines.tags,
    "notifications": notifications.notifications,
    "messages": chats.chats,
    "messages/new": chats.choose_members,
    "messages/unread": chats.unread,
    "notifications/unread": notifications.unread,
    "notifications/requests": notification_requests.overview,
    "notifications/requests/<int:request_id>": notification_requests.held_notifications,
    "settings": account.overview,
    "settings/apps": apps.overview,
    "settings/security": security.overview,
    "settings/data/export": own_data.download,
    "report": moderation.choose_reported_user,
    "moderate": moderation.queue,
    "moderate/count": moderation.queue_count,
    "settings/reports": moderation.own_reports,
    "welcome/people": welcome.people,
    "about": about.about,
    "about/design": design.design,
    "about/manifest.json": installing.manifest,
    "about/offline": installing.offline,
    "about/site.css": appearance.stylesheet,
    "about/images/<slug:kind>-<slug:digest>.png": appearance.image,
    "help": help.index,
    "help/<slug:topic>": help.topic,
    "favicon.ico": appearance.favicon,
    "robots.txt": about.robots,
    "sw.js": installing.service_worker,
    "jsi18n/<slug:code>.js": catalogues.catalogue,
    "avatars/me": people.own_avatar,
    "avatars/<int:user_id>.svg": people.avatar,
    "t/<tweet:tweet_id>": threads.by_id,
    _PROFILE: people.profile,
    f"{_PROFILE}/replies": people.replies,
    f"{_PROFILE}/private": people.private,
    f"{_PROFILE}/media": people.media,
    f"{_PROFILE}/rss": about.rss,
    "tags/<str:tag>/rss": about.hashtag_rss,
    _TWEET: threads.thread,
    f"{_TWEET}/quotes": tweets.quotes,
    f"{_TWEET}/history": tweets.history,
    f"{_TWEET}/voters": polls.voters,
}
PAGES_WITH_KIND: Mapping[str, tuple[Callable[..., HttpResponseBase], str]] = {
    "drafts": (drafts.overview, "drafts"),
    "drafts/scheduled": (drafts.overview, "scheduled"),
    "about/rules": (site_pages.site_page, "rules"),
    "about/privacy": (site_pages.site_page, "privacy"),
    "about/contact": (site_pages.site_page, "contact"),
    "avatars/<int:user_id>.png": (people.drawn_png, "avatar"),
    "avatars/<int:user_id>/banner.png": (people.drawn_png, "banner"),
    "requests": (people.own_list, "follow_requests"),
    "blocks": (people.own_list, "blocks"),
    "mutes": (people.own_list, "mutes"),
    f"{_PROFILE}/followers": (people.follow_list, "followers"),
    f"{_PROFILE}/following": (people.follow_list, "following"),
    f"{_TWEET}/likes": (people.reaction_list, "likes"),
    f"{_TWEET}/reposts": (people.reaction_list, "reposts"),
    **{route: (app_links.forward, route) for route in app_links.PAGES},
}
FORMS = {
    "explore": explore.explore,
    "tags/<str:tag>": timelines.hashtag,
    "signup": sessions.sign_up,
    "welcome": welcome.profile,
    "login": sessions.log_in,
    "login/code": sessions.second_step,
    "login/confirm": security.confirm,
    "login/sso/account": single_sign_on.choose_account,
    "login/sso/link": single_sign_on.link_by_mail,
    "oauth/authorize": apps.authorize,
    "oauth/authorize/": apps.authorize,
    "forgot": sessions.forgot,
    "reclaim": emails.reclaim,
    "release": emails.release,
    "your-data": mailed_export.export,
    "unsubscribe": unread_mail.unsubscribe,
    "settings/email": emails.email,
    "settings/email/confirm": emails.confirm,
    "compose": composing.compose,
    "drafts/<draft:draft_id>": drafting.edit,
    "drafts/<draft:draft_id>/schedule": drafts.schedule,
    "drafts/<draft:draft_id>/delete": drafts.delete,
    "messages/<int:chat_id>": messages.chat,
    "messages/@<str:names>": messages.chat_by_usernames,
    "t/<tweet:tweet_id>/folder": tweets.folder,
    "t/<tweet:tweet_id>/policy": tweets.policy,
    "t/<tweet:tweet_id>/detach": tweets.detach,
    "lists": lists.overview,
    "l/<int:list_id>/edit": lists.edit,
    "l/<int:list_id>/delete": lists.delete,
    "settings/profile": account.profile,
    "settings/privacy": account.privacy,
    "settings/notifications": push.push_settings,
    "settings/notifications/filter": notification_requests.policy,
    "notifications/requests/<int:request_id>/dismiss-all": notification_requests.dismiss_all,
    "settings/moderation": moderation.decisions,
    "suspended": moderation.suspended,
    "settings/filters": filters.overview,
    "settings/filters/<int:filter_id>": filters.edit,
    "settings/password": account.password,
    "settings/username": account.username,
    "settings/sessions": account.sessions,
    "settings/security/app": security.add_authenticator,
    "settings/security/app/remove": security.remove_authenticator,
    "settings/security/passkeys": security.add_passkey,
    "settings/security/passkeys/<int:passkey_id>/remove": security.remove_passkey,
    "settings/security/codes": security.replace_codes,
    "settings/security/on": security.turn_on,
    "settings/security/off": security.turn_off,
    "settings/delete": account.delete,
    "settings/auto-deletion": auto_deletion.overview,
    "settings/data": own_data.overview,
    "settings/data/import": own_data.upload,
    "settings/data/<int:job_id>": own_data.job,
    f"{_PROFILE}/block": people.block,
    f"{_PROFILE}/report": moderation.report,
    f"{_PROFILE}/unfollow": people.unfollow,
    f"{_PROFILE}/mute": people.mute,
    f"{_PROFILE}/lists": lists.choose_for_user,
    f"{_PROFILE}/note": people.note,
    f"{_TWEET}/edit": tweets.edit,
    f"{_TWEET}/delete": tweets.delete,
}
# These pages and forms exist only on a site that federates.
FEDERATING_FORMS = {
    "fills/<int:subject_id>": fills.state,
    "settings/servers": domain_blocks.overview,
    "settings/servers/of/<int:user_id>": domain_blocks.of_person,
    "settings/move": moving.overview,
}
ACTIONS = {
    "announcements/<int:announcement_id>/dismiss": announcements.dismiss,
    "setup/dismiss": setup.dismiss,
    "compose/lengths": composing.lengths,
    "compose/preview": composing.preview_link,
    "compose/recipients": composing.resolve_recipients,
    "compose/media": uploads.upload,
    "drafts/<draft:draft_id>/publish": drafts.post_now,
    "messages/send": messages.send,
    "messages/<int:chat_id>/<str:action>": chats.change,
    "ticket": live.ticket,
    "logout": sessions.log_out,
    "settings/email/pending": emails.pending,
    "settings/notifications/renew": push.renew,
    "settings/notifications/mail": unread_mail.save,
    "settings/notifications/broadcasts": unread_mail.save_for_broadcasts,
    "notifications/requests/<int:request_id>/<str:action>": notification_requests.decide,
    "settings/sessions/<int:session_id>/end": account.end_session,
    "settings/security/passkeys/options": security.passkey_options,
    "login/passkey": sessions.passkey_options,
    "settings/apps/<int:app_id>/remove": apps.remove,
    "settings/language": language.choose,
    "settings/theme": account.theme,
    "settings/filters/<int:filter_id>/delete": filters.delete,
    "l/<int:list_id>/members/<username:name>": lists.change_member,
    "t/<tweet:tweet_id>/vote": polls.vote,
    "t/<tweet:tweet_id>/withdraw": polls.withdraw,
    "t/<tweet:tweet_id>/<str:action>": tweets.perform_action,
    f"{_PROFILE}/<str:action>": people.change_relation,
}


def _routes(
    decorator: Callable[[Any], Any], views: Mapping[str, Callable[..., HttpResponseBase]]
) -> list[URLPattern]:
    return [path(route, decorator(view)) for route, view in views.items()]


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
    *_routes(require_safe, PAGES),
    *(
        path(route, require_safe(view), {"kind": kind})
        for route, (view, kind) in PAGES_WITH_KIND.items()
    ),
    *_routes(require_http_methods(["GET", "HEAD", "POST"]), FORMS),
    *_routes(_require_form_post, ACTIONS),
]
federating_patterns = [
    *_routes(require_http_methods(["GET", "HEAD", "POST"]), FEDERATING_FORMS),
    path("authorize_interaction", require_safe(interactions.authorize)),
]
