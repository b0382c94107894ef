"""The text that a device shows for a notification. A payload has less than 2,500 bytes."""

import orjson
from django.conf import settings

from common.fediverse.handles import is_handle, shorten_handle
from common.limits.counts import MAX_PUSH_BODY_LENGTH
from grpc_services.domain.constants import KINDS_WITHOUT_SENDER, mastodon_type_of
from hydration.shapes import Json
from notifications.models import ADDRESSED_KINDS, Subscription

_TITLES = {
    "mention": "{name} mentioned you",
    "reply": "{name} replied to you",
    "quote": "{name} quoted you",
    "message": "{name} sent you a message",
    "post": "{name} posted",
    "like": "{name} liked your post",
    "repost": "{name} reposted your post",
    "follow": "{name} followed you",
    "follow_request": "{name} asks to follow you",
    "follow_accepted": "{name} accepted your request to follow",
    "edited": "{name} edited a post",
    "poll": "A poll has ended",
    "draft_failed": "Your scheduled post was not published",
    "moderation": "Moderators made a decision that concerns you",
    "report": "Moderators have handled your report",
}
_GROUP_MESSAGE_TITLE = "{name} wrote to your group"
_ATTACHMENTS = {"image": "An image", "video": "A video", "gif": "A GIF"}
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
        "preferred_locale": "en",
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
        "icon": site_of(subscription) + (actor["avatar_url"] or f"/avatars/{actor['id']}.png"),
        "title": _find_title(notification).format(name=name),
        "body": body,
    }


def _find_title(notification: Json) -> str:
    kind = kind_of(notification)
    if kind == "message" and len(notification["tweet"]["recipient_ids"]) > 1:
        return _GROUP_MESSAGE_TITLE
    return _TITLES[kind]


def _preview(tweet: Json) -> str:
    """Returns a tweet's text for a push, omitting anything that is behind a warning.

    A lock screen cannot hide text until the reader asks for it.
    """
    if tweet.get("filtered"):
        return ""
    if tweet["content_warning"]:
        return f"Content warning: {tweet['content_warning']}"
    if tweet["sensitive"] and not tweet["media"]:
        return "Content warning: Sensitive"
    return str(tweet["content"]) or _name_attachments(tweet["media"])


def _name_attachments(media: list[Json]) -> str:
    """Describes attachments without their alt texts, which may describe a sensitive image."""
    if len(media) > 1:
        return f"{len(media)} attachments"
    return _ATTACHMENTS[media[0]["kind"]] if media else ""


def _find_page(notification: Json) -> str:
    if tweet := notification["tweet"]:
        chat_id = tweet.get("conversation_id")
        return f"/messages/{chat_id}" if chat_id else f"/t/{tweet['id']}"
    return _PAGES.get(kind_of(notification)) or f"/@{notification['actors'][0]['username']}"
