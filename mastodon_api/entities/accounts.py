"""Accounts and relationships."""

from typing import Literal, NotRequired, TypedDict

from django.conf import settings

from common.default_avatars import default_avatar_path
from common.fediverse.ids import user_uri
from common.text import html
from hydration.shapes import Json
from mastodon_api.entities.emojis import CustomEmoji, serialize_emojis
from mastodon_api.names import QUOTE_POLICIES
from operations.json_types import User

# An empty list, for features that this server lacks, such as roles.
EmptyList = list[None]
Visibility = Literal["public", "unlisted", "private", "direct"]

# Maps our visibilities to Mastodon's.
VISIBILITIES: dict[str, Visibility] = {
    "public": "public",
    "unlisted": "unlisted",
    "followers": "private",
    "mentioned": "direct",
}
OUR_VISIBILITIES: dict[str, str] = {theirs: ours for ours, theirs in VISIBILITIES.items()}
VISIBILITIES["group"] = "private"  # see `mastodon_api.groups`


class Field(TypedDict):
    name: str
    value: str
    verified_at: None


class BareAccount(TypedDict):
    id: str
    username: str
    acct: str
    display_name: str
    locked: bool
    bot: bool
    discoverable: bool | None  # null for everybody but the owner
    indexable: bool
    group: bool
    created_at: str
    note: str
    url: str
    uri: str
    avatar: str
    avatar_static: str
    header: str
    header_static: str
    followers_count: int
    following_count: int
    statuses_count: int
    last_status_at: str | None  # a date
    hide_collections: bool
    noindex: bool
    emojis: list[CustomEmoji]
    roles: EmptyList
    fields: list[Field]


class Account(BareAccount):
    moved: NotRequired[BareAccount]


class MutedAccount(Account):
    mute_expires_at: str | None


class Source(TypedDict):
    privacy: Visibility
    sensitive: bool
    language: str | None
    note: str
    fields: list[Field]
    follow_requests_count: int
    hide_collections: bool
    discoverable: bool
    indexable: bool
    attribution_domains: EmptyList
    quote_policy: str


class Role(TypedDict):
    id: str
    name: str
    permissions: str
    color: str
    highlighted: bool


class CredentialAccount(Account):
    source: Source
    role: Role


class Relationship(TypedDict):
    id: str
    following: bool
    showing_reblogs: bool
    notifying: bool
    languages: None
    followed_by: bool
    blocking: bool
    blocked_by: bool
    muting: bool
    muting_notifications: bool
    muting_expires_at: str | None
    requested: bool
    requested_by: bool
    domain_blocking: bool
    endorsed: bool
    note: str


def serialize_account(user: User, site: str) -> Account:
    id, name = user["id"], user["username"]
    avatar = site + (user["avatar_url"] or default_avatar_path(id, user["display_name"]))
    header = site + (user["header_url"] or f"/avatars/{id}/banner.png")
    url = user.get("url") or html.profile_url(name, site)
    return {
        "id": id,
        "username": name.partition("@")[0],
        "acct": name,
        "display_name": "" if user["display_name"] == name else user["display_name"],
        "locked": user["locked"],
        "bot": user["bot"],
        "discoverable": None,
        "indexable": not user["hides_from_search"],
        "group": False,
        "created_at": user["created_at"],
        "note": html.render_paragraphs(user["bio"], site),
        "url": url,
        "uri": user_uri(id) if settings.FEDERATES and "@" not in name else url,
        "avatar": avatar,
        "avatar_static": avatar,
        "header": header,
        "header_static": header,
        "followers_count": user["num_followers"],
        "following_count": user["num_following"],
        "statuses_count": user["num_tweets"],
        "last_status_at": user["last_tweeted_on"],
        "hide_collections": user["hides_follows"],
        "noindex": False,
        "emojis": serialize_emojis(user, site),
        "roles": [],
        "fields": [
            Field(
                name=field["name"], value=html.render_line(field["value"], site), verified_at=None
            )
            for field in user["fields"]
        ],
    }


def serialize_muted_account(user: User, site: str) -> MutedAccount:
    return {**serialize_account(user, site), "mute_expires_at": user["relation"]["muted_until"]}


def serialize_own_account(
    user: User, preferences: Json, num_requests: int, site: str
) -> CredentialAccount:
    """Serializes the viewer's own account, without the e-mail address, which no app needs."""
    account = serialize_account(user, site)
    source: Source = {
        "privacy": VISIBILITIES[preferences["visibility"]],
        "sensitive": preferences["sensitive"],
        "language": preferences["language"] or None,
        "note": user["bio"],
        "fields": [
            Field(name=field["name"], value=field["value"], verified_at=None)
            for field in user["fields"]
        ],
        "follow_requests_count": num_requests,
        "hide_collections": account["hide_collections"],
        "discoverable": preferences["discoverable"],
        "indexable": account["indexable"],
        "attribution_domains": [],
        "quote_policy": QUOTE_POLICIES[preferences["quote_policy"]],
    }
    account["discoverable"] = preferences["discoverable"]
    # This is Mastodon's default role.
    role = Role(id="-99", name="", permissions="0", color="", highlighted=False)
    return {**account, "source": source, "role": role}


def serialize_relationship(user: User) -> Relationship:
    """Serializes the viewer's relation to the user.

    `blocked_by` is always false, because users must not learn who blocks them.
    """
    relation = user["relation"]
    has_follow = relation["following"] or relation["requested"]
    return {
        "id": user["id"],
        "following": relation["following"],
        "showing_reblogs": has_follow and relation["shows_reposts"],
        "notifying": relation["notifies"],
        "languages": None,
        "followed_by": relation["followed_by"],
        "blocking": relation["blocking"],
        "blocked_by": False,
        "muting": relation["muting"],
        "muting_notifications": relation.get("hides_notifications", False),
        "muting_expires_at": relation["muted_until"],
        "requested": relation["requested"],
        "requested_by": relation["requested_by"],
        "domain_blocking": relation.get("domain_blocking", False),
        "endorsed": False,
        "note": relation["note"],
    }
