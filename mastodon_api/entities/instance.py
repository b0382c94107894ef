"""The description of the server, with the limits that apps enforce in their composers."""

from typing import Literal, TypedDict

from django.conf import settings

from common.limits import media
from grpc_services.domain import constants
from mastodon_api.entities.accounts import EmptyList

FeedAccess = Literal["public", "authenticated", "disabled"]

MIME_TYPES = [
    *(
        "image/jpeg",
        "image/png",
        "image/gif",
        "image/webp",
        "image/heic",
        "image/heif",
        "image/avif",
    ),
    *("video/mp4", "video/quicktime", "video/webm"),
    *("audio/mpeg", "audio/mp3", "audio/mp4", "audio/m4a", "audio/x-m4a", "audio/aac"),
    *("audio/wav", "audio/wave", "audio/x-wav", "audio/ogg", "audio/flac", "audio/webm"),
]


class Rule(TypedDict):
    id: str
    text: str
    hint: str


class Limits(TypedDict):
    accounts: dict[str, int]
    statuses: dict[str, int]
    media_attachments: dict[str, int | list[str]]
    polls: dict[str, int]


class InstanceV1(TypedDict):
    uri: str
    title: str
    short_description: str
    description: str
    email: str
    version: str
    urls: dict[str, str]
    stats: dict[str, int]
    thumbnail: str
    languages: list[str]
    registrations: bool
    approval_required: bool
    invites_enabled: bool
    configuration: Limits
    max_toot_chars: int
    contact_account: None
    rules: list[Rule]


class Configuration(Limits):
    urls: dict[str, str | None]
    vapid: dict[str, str]
    translation: dict[str, bool]
    timelines_access: dict[str, dict[str, FeedAccess]]
    limited_federation: bool


class Registrations(TypedDict):
    enabled: bool
    approval_required: bool
    reason_required: bool
    message: None
    min_age: None
    url: str | None


class Contact(TypedDict):
    email: str
    account: None


class Icon(TypedDict):
    src: str
    size: str


class Instance(TypedDict):
    domain: str
    title: str
    version: str
    source_url: str
    description: str
    usage: dict[str, dict[str, int]]
    thumbnail: dict[str, str]
    icon: list[Icon]
    languages: list[str]
    configuration: Configuration
    registrations: Registrations
    api_versions: dict[str, int]
    contact: Contact
    rules: list[Rule]


class NodeInfo(TypedDict):
    version: str
    software: dict[str, str]
    protocols: list[str]
    services: dict[str, EmptyList]
    usage: dict[str, int | dict[str, int]]
    openRegistrations: bool
    metadata: dict[str, str | dict[str, str]]


# tests/unit/mastodon_api/test_accounts.py checks each length limit against the operations.
LIMITS: Limits = {
    "accounts": {
        "max_display_name_length": 50,
        "max_note_length": 160,
        "max_featured_tags": constants.MAX_FEATURED_TAGS,
        "max_pinned_statuses": 5,
        "max_profile_fields": 4,
        "profile_field_name_limit": 50,
        "profile_field_value_limit": 200,
    },
    "statuses": {
        "max_characters": settings.TWEET_LENGTH,
        "max_media_attachments": media.MAX_PER_TWEET,
        "characters_reserved_per_url": 23,
    },
    "media_attachments": {
        "supported_mime_types": MIME_TYPES,
        "description_limit": media.MAX_ALT_LENGTH,
        "image_size_limit": media.MAX_IMAGE_BYTES,
        "image_matrix_limit": media.MAX_MEGAPIXELS * 1_000_000,
        "video_size_limit": media.MAX_VIDEO_BYTES,
        "video_frame_rate_limit": media.MAX_FRAME_RATE,
        "video_matrix_limit": media.MAX_VIDEO_MEGAPIXELS * 1_000_000,
    },
    "polls": {
        "max_options": constants.MAX_POLL_OPTIONS,
        "max_characters_per_option": constants.MAX_POLL_OPTION_LENGTH,
        "min_expiration": 300,  # apps offer durations from this value up; the API accepts less
        "max_expiration": constants.MAX_POLL_SECONDS,
    },
}
