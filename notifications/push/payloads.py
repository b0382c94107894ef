"""The text that a device shows for a notification, in the active language.

A payload has less than 2,500 bytes.
"""

import orjson
from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop, ngettext

from common.decision_titles import DECISION_TITLES
from common.default_avatars import default_avatar_path
from common.fediverse.handles import is_handle, shorten_handle
from common.languages import current_language
from common.limits.counts import MAX_PUSH_BODY_LENGTH
from grpc_services.domain.constants import KINDS_WITHOUT_SENDER, mastodon_type_of
from hydration.shapes import Json
from notifications.models import ADDRESSED_KINDS, Subscription

_TITLES = {
    "mention": gettext_noop("%(name)s mentioned you"),
    "reply": gettext_noop("%(name)s replied to you"),
    "quote": gettext_noop("%(name)s quoted you"),
    "message": gettext_noop("%(name)s sent you a message"),
    "post": gettext_noop("%(name)s posted"),
    "like": gettext_noop("%(name)s liked your post"),
    "repost": gettext_noop("%(name)s reposted your post"),
    "follow": gettext_noop("%(name)s followed you"),
    "follow_request": gettext_noop("%(name)s asks to follow you"),
    "follow_accepted": gettext_noop("%(name)s accepted your request to follow"),
    "edited": gettext_noop("%(name)s edited a post"),
    "poll": gettext_noop("A poll has ended"),
    "draft_failed": gettext_noop("Your scheduled post was not published"),
    "moderation": gettext_noop("Moderators made a decision that concerns you"),
    "report": gettext_noop("Moderators have handled your report"),
}
_GROUP_MESSAGE_TITLE = gettext_noop("%(name)s wrote to your group")
_GROUP_POST_TITLE = gettext_noop("%(name)s posted in %(group)s")
_ATTACHMENTS = {
    "image": gettext_noop("An image"),
    "video": gettext_noop("A video"),
    "gif": gettext_noop("A GIF"),
    "audio": gettext_noop("A sound"),
    "file": gettext_noop("A document"),
}
_PAGES = {
    "follow_request": "/requests",
    "draft_failed": "/drafts",
    "moderation": "/settings/moderation",
    "report": "/settings/reports",
}


def kind_of(notification: Json) -> str:
    """Returns one of `PUSH_KINDS`, for a notification as the API shows it."""
    if notification["kind"] in ADDRESSED_KINDS and notification["tweet"].get("conversation_id"):
        return "message"
    return str(notification.get("about") or notification["kind"])


def find_sender_id(notification: Json) -> int | None:
    if kind_of(notification) in KINDS_WITHOUT_SENDER:  # such a push never replaces another
        return None
    return int(notification["actors"][0]["id"])


def tag_of(notification: Json) -> str:
    """Returns a tag per chat or sender. A device shows only the newest notification of a tag."""
    if kind_of(notification) == "message":
        return f"chat-{notification['tweet']['conversation_id']}"
    sender_id = find_sender_id(notification)
    return f"sender-{sender_id}" if sender_id else str(notification["id"])


def site_of(subscription: Subscription) -> str:
    return settings.SITE_URL or subscription.site


def for_browser(notification: Json, subscription: Subscription) -> bytes:
    """Builds the payload that `web/service_worker.js` reads."""
    fields = {
        "id": notification["id"],
        "tag": tag_of(notification),
        "url": _find_page(notification),
    }
    return orjson.dumps(fields | _describe(notification, subscription))


def for_app(notification: Json, subscription: Subscription, token: str) -> bytes:
    fields = {
        "access_token": token,
        "notification_id": int(notification["app_id"]),
        "notification_type": mastodon_type_of(notification),
        "preferred_locale": current_language(),
    }
    return orjson.dumps(fields | _describe(notification, subscription))


def _describe(notification: Json, subscription: Subscription) -> Json:
    actor = notification["actors"][0]
    name = actor["display_name"] or actor["username"]
    if is_handle(actor["username"]):  # a remote person could take a member's display name
        name = f"@{shorten_handle(actor['username'])}"
    body = _preview(notification["tweet"]) if notification["tweet"] else ""
    if len(body) > MAX_PUSH_BODY_LENGTH:
        body = f"{body[: MAX_PUSH_BODY_LENGTH - 1]}…"
    return {
        "icon": site_of(subscription)
        + (actor["avatar_url"] or default_avatar_path(actor["id"], actor["display_name"])),
        "title": _format_title(notification, name),
        "body": body,
    }


def _format_title(notification: Json, name: str) -> str:
    kind = kind_of(notification)
    if kind == "post" and (group := notification["tweet"].get("group")):
        return _(_GROUP_POST_TITLE) % {"name": name, "group": group["name"]}
    if kind == "message" and len(notification["tweet"]["recipient_ids"]) > 1:
        return _(_GROUP_MESSAGE_TITLE) % {"name": name}
    title = DECISION_TITLES.get(notification.get("decision", "")) or _(_TITLES[kind])
    return str(title) % {"name": name}


def _preview(tweet: Json) -> str:
    """Returns a tweet's text for a push, omitting anything that is behind a warning.

    A lock screen cannot hide text until the reader asks for it.
    """
    if tweet.get("filtered"):
        return ""
    if tweet["content_warning"]:
        return _("Content warning: %(warning)s") % {"warning": tweet["content_warning"]}
    if tweet["sensitive"] and not tweet["media"]:
        return _("Content warning: Sensitive")
    return str(tweet["content"]) or _name_attachments(tweet["media"])


def _name_attachments(media: list[Json]) -> str:
    """Describes attachments without their alt texts, which may describe a sensitive image."""
    count = len(media)
    if count > 1:
        return ngettext("%(num)s attachment", "%(num)s attachments", count) % {"num": count}
    kind = media[0]["kind"] if media else ""
    return _(_ATTACHMENTS[kind]) if kind else ""


def _find_page(notification: Json) -> str:
    if tweet := notification["tweet"]:
        chat_id = tweet.get("conversation_id")
        return f"/messages/{chat_id}" if chat_id else f"/t/{tweet['id']}"
    return _PAGES.get(kind_of(notification)) or f"/@{notification['actors'][0]['username']}"
