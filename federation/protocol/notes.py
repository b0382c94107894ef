"""Writes tweets as `Note` objects."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import asdict
from datetime import datetime
from functools import partial
from typing import NamedTuple

from django.conf import settings

from common import file_urls
from common.fediverse.ids import tweet_uri, user_uri
from common.text import html
from common.times import format_time
from federation import permissions
from federation.models import Actor
from federation.protocol import polls, quotes, uris
from grpc_services.clients.media import Attachment
from grpc_services.clients.tweets import Tweet
from grpc_services.domain.audiences import UNRESTRICTED
from grpc_services.domain.constants import FOLLOWERS, MENTIONED, PUBLIC, UNLISTED
from hydration.shapes import Json

_MEDIA_TYPES = {
    "jpg": "image/jpeg",
    "png": "image/png",
    "webp": "image/webp",
    "mp4": "video/mp4",
    "m4a": "audio/mp4",
}


class SharedEntry(NamedTuple):
    """A tweet or a repost that may leave the site."""

    tweet: Tweet
    # by id: the author, the reposter, and the recipients who are remote or share
    usernames: Mapping[int, str]
    # the tweet's own, or `followers` for the repost of a locked account
    visibility: str
    updated_at: datetime | None
    # by id: the remote recipients and the group, or the remote author of a reposted post
    actors: Mapping[int, Actor]
    # by id: the remote posts that it reposts, quotes or replies to
    remote_uris: Mapping[int, str]
    # the community that passes on the replies in its thread; it is among `actors`, too
    group_id: int | None = None
    # the quoted post, unless it goes out as a link; a remote author is among `actors`, too
    quote: quotes.SharedQuote | None = None

    @property
    def sender_id(self) -> int:
        return self.tweet.reposted_by_id or self.tweet.user_id

    @property
    def is_restricted(self) -> bool:
        return self.visibility not in (PUBLIC, UNLISTED)

    @property
    def is_direct(self) -> bool:
        return self.visibility == MENTIONED

    @property
    def inboxes(self) -> set[str]:
        """The inboxes that get it besides those of followers."""
        return {actor.inbox for actor in self.actors.values()}

    def uri_of_user(self, user_id: int) -> str:
        return self.actors[user_id].uri if user_id in self.actors else user_uri(user_id)

    def uri_of_tweet(self, tweet_id: int) -> str:
        return self.remote_uris.get(tweet_id) or tweet_uri(tweet_id)


def serialize_note(entry: SharedEntry) -> Json:
    tweet, site = entry.tweet, settings.SITE_URL
    uri, content = tweet_uri(tweet.id), _render_content(entry)
    mentioned_ids = [id for id in tweet.recipient_ids if id in entry.usernames]
    addressed_ids = dict.fromkeys(filter(None, (*mentioned_ids, entry.group_id)))
    note = {
        "id": uri,
        "type": "Note",
        "attributedTo": user_uri(tweet.user_id),
        "url": f"{html.profile_url(entry.usernames[tweet.user_id], site)}/{tweet.id}",
        "published": format_time(tweet.created_at),
        **serialize_audience(entry, addressed_ids),
        "inReplyTo": entry.uri_of_tweet(tweet.parent_id) if tweet.parent_id else None,
        "summary": _as_summary(tweet.content_warning) or None,
        "sensitive": tweet.sensitive or bool(tweet.content_warning),
        "content": content,
        "attachment": [
            _serialize_attachment(attachment, is_public=tweet.visibility in UNRESTRICTED)
            for attachment in tweet.media
            if attachment.kind != "file"
        ],
        "tag": [
            *(_serialize_mention(entry, id) for id in mentioned_ids),
            *map(_serialize_hashtag, dict.fromkeys(tag.tag for tag in tweet.entities.hashtags)),
        ],
        "replies": _serialize_replies(f"{uri}/replies"),
    }
    if tweet.poll and permissions.share_poll.allows(tweet.poll):
        note |= polls.serialize_question(tweet.poll)
    if not entry.is_restricted:
        note |= quotes.serialize_properties(tweet, entry.quote)
    if tweet.language:
        note["contentMap"] = {tweet.language: content}
    if entry.updated_at:
        note["updated"] = format_time(entry.updated_at)
    return note


def serialize_audience(entry: SharedEntry, user_ids: Iterable[int]) -> Json:
    followers, users = uris.of_followers(entry.sender_id), map(entry.uri_of_user, user_ids)
    if entry.is_direct:
        return {"to": [*users], "cc": []}
    if entry.visibility == PUBLIC:
        return {"to": [uris.EVERYONE], "cc": [followers, *users]}
    if entry.visibility == UNLISTED:
        return {"to": [followers], "cc": [uris.EVERYONE, *users]}
    if entry.visibility == FOLLOWERS:
        return {"to": [followers], "cc": [*users]}
    raise ValueError(f"unknown visibility: {entry.visibility}")


def serialize_image(path: str) -> Json:
    media_type = _MEDIA_TYPES[path.rpartition(".")[2]]
    return {"type": "Image", "mediaType": media_type, "url": settings.SITE_URL + path}


def _serialize_replies(uri: str) -> Json:
    """Embeds an empty page that leads to the real ones.

    GoToSocial ignores a bare link, and every Mastodon server would request it for each new tweet.
    """
    page = {"type": "OrderedCollectionPage", "partOf": uri, "orderedItems": []}
    return {"id": uri, "type": "OrderedCollection", "first": page | {"next": uris.of_page(uri)}}


def _as_summary(warning: str) -> str:
    """Escapes only the start of a tag: Mastodon reads a summary as text, and others as HTML."""
    return re.sub("<(?=[A-Za-z/!?])", "&lt;", warning)


def _render_content(entry: SharedEntry) -> str:
    """Renders the text. A poll, a quote, further pictures and documents follow it as links."""
    tweet, site = entry.tweet, settings.SITE_URL
    entities = asdict(tweet.entities)
    urls = {id: actor.profile["url"] for id, actor in entry.actors.items()}
    entities["mentions"] = [
        mention | {"url": urls.get(mention["user_id"])}
        for mention in entities["mentions"]
        if mention["user_id"] in entry.usernames
    ]
    content = html.render_content(tweet.content, entities, site)
    if tweet.poll and not permissions.share_poll.allows(tweet.poll):
        options = (f"- {option}" for option in tweet.poll.options)
        content += html.render_labelled_link("Poll", _url_of(entry, tweet.id), options)
    if tweet.quote_of:
        css_class = "quote-inline" if entry.quote else ""  # a server that embeds it hides this
        content += html.render_labelled_link(
            "RE", _url_of(entry, tweet.quote_of), css_class=css_class
        )
    url = _url_of(entry, tweet.id)
    names = [attachment.name for attachment in tweet.media if attachment.kind == "file"]
    content += html.render_album_link(len(tweet.media) - len(names), url)
    return content + html.render_document_links(names, url, is_sensitive=tweet.sensitive)


def _url_of(entry: SharedEntry, tweet_id: int) -> str:
    return entry.remote_uris.get(tweet_id) or f"{settings.SITE_URL}/t/{tweet_id}"


def _serialize_attachment(attachment: Attachment, *, is_public: bool) -> Json:
    url_of = partial(file_urls.for_other_server, is_public=is_public)
    document = serialize_image(url_of(attachment.url)) | {
        "type": "Document",
        "name": attachment.alt or None,
    }
    if attachment.kind == "audio":
        return document
    document |= {
        "blurhash": attachment.blurhash or None,
        "focalPoint": [attachment.focus_x, attachment.focus_y],
        "width": attachment.width,
        "height": attachment.height,
    }
    if attachment.kind != "image":
        document["icon"] = serialize_image(url_of(attachment.preview_url))
    return document


def _serialize_mention(entry: SharedEntry, user_id: int) -> Json:
    name = entry.usernames[user_id]
    handle = name if user_id in entry.actors else f"{name}@{uris.own_host()}"
    return {"type": "Mention", "href": entry.uri_of_user(user_id), "name": f"@{handle}"}


def _serialize_hashtag(tag: str) -> Json:
    return {"type": "Hashtag", "href": html.tag_url(tag, settings.SITE_URL), "name": f"#{tag}"}
