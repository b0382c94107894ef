"""The user's own account."""

import re
from base64 import b64decode
from contextlib import suppress
from typing import TypedDict

from django.core.files.base import ContentFile

from accounts import operations as accounts
from common.errors import Malformed
from hydration.shapes import Json
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import (
    OUR_VISIBILITIES,
    VISIBILITIES,
    CredentialAccount,
    Visibility,
    serialize_own_account,
)
from mastodon_api.names import OUR_QUOTE_POLICIES, QUOTE_POLICIES
from mastodon_api.params import Params, without_none
from mastodon_api.presentation import add_moved
from mastodon_api.views.media import store
from operations.json_types import Upload

_DATA_URI_PATTERN = re.compile(r"data:[^,]*;base64,(.+)", re.DOTALL)
# Web apps send these for an image that the user has not changed.
_UNCHANGED_IMAGE_VALUES = ("undefined", "null")

Preferences = TypedDict(
    "Preferences",
    {
        "posting:default:visibility": Visibility,
        "posting:default:sensitive": bool,
        "posting:default:language": str | None,
        "posting:default:quote_policy": str,
        "reading:expand:media": str,
        "reading:expand:spoilers": bool,
        "reading:autoplay:gifs": bool,
    },
)


@endpoint("GET /api/v1/accounts/verify_credentials", scope="profile")
def get(call: Call) -> CredentialAccount:
    return _get_own_account(call)


@endpoint("PATCH /api/v1/accounts/update_credentials", scope="write:accounts", takes_files=True)
def update(call: Call) -> CredentialAccount:
    """Updates the profile and preferences, except website and location, which apps do not know."""
    call.require_user()
    params = call.params
    preferences = _read_preferences(params)
    is_indexable = params.flag("indexable")
    changes = without_none(
        display_name=params.clearable("display_name"),
        bio=params.clearable("note"),
        locked=params.flag("locked"),
        hides_follows=params.flag("hide_collections"),
        hides_from_search=None if is_indexable is None else not is_indexable,
        bot=params.flag("bot"),
        quote_policy=params.nested("source").option("quote_policy", OUR_QUOTE_POLICIES),
        fields=_read_fields(params),
    )
    for purpose in ("avatar", "header"):
        if uploaded := _upload_image(call, purpose):
            changes[f"{purpose}_id"] = uploaded["id"]
    accounts.update_profile(**changes)
    if preferences:
        accounts.update_preferences(**preferences)
    return _get_own_account(call)


@endpoint("DELETE /api/v1/profile/avatar", scope="write:accounts")
def remove_avatar(call: Call) -> CredentialAccount:
    accounts.update_profile(avatar_id="")
    return _get_own_account(call)


@endpoint("DELETE /api/v1/profile/header", scope="write:accounts")
def remove_header(call: Call) -> CredentialAccount:
    accounts.update_profile(header_id="")
    return _get_own_account(call)


@endpoint("GET /api/v1/preferences", scope="read:accounts")
def get_preferences(call: Call) -> Preferences:
    preferences = accounts.get_preferences()
    return {
        "posting:default:visibility": VISIBILITIES[preferences["visibility"]],
        "posting:default:sensitive": preferences["sensitive"],
        "posting:default:language": preferences["language"] or None,
        "posting:default:quote_policy": QUOTE_POLICIES[preferences["quote_policy"]],
        "reading:expand:media": "default",
        "reading:expand:spoilers": False,
        "reading:autoplay:gifs": False,
    }


def _read_preferences(params: Params) -> Json:
    """Validates the preferences before the profile changes, so that a refusal changes nothing."""
    source = params.nested("source")
    language = "" if source.is_null("language") else source.language("language")
    if source.text("language") and not re.fullmatch("[a-z]{2,3}", language or ""):
        raise source.error("language", "must be an ISO 639 code, such as en")
    visibility = source.option("privacy", OUR_VISIBILITIES)
    return without_none(
        visibility=visibility,
        sensitive=source.flag("sensitive"),
        language=language,
        discoverable=params.flag("discoverable"),
    )


def _upload_image(call: Call, purpose: str) -> Upload | None:
    if purpose in call.request.FILES:
        return store(call.request.FILES.getlist(purpose)[-1], purpose, purpose=purpose)
    content = _read_data_uri(call, purpose)
    return None if content is None else store(ContentFile(content), purpose, purpose=purpose)


def _read_data_uri(call: Call, name: str) -> bytes | None:
    """Decodes an image that is sent as a `data:` URI.

    Returns None if the image is unchanged, as when an app sends its URL back.

    An image in a multipart field without a file name is refused, because Django reads such a field
    as text and so corrupts it.
    """
    with suppress(Malformed, ValueError):
        text = call.params.text(name)
        if text is None or text in _UNCHANGED_IMAGE_VALUES or text.startswith(f"{call.site}/"):
            return None
        if match := _DATA_URI_PATTERN.fullmatch(text):
            return b64decode(match[1])
    raise call.params.error(name, "must be a file with a file name, or a data: URI in Base64")


def _read_fields(params: Params) -> list[Json] | None:
    """Reads the profile's custom fields. It drops the empty rows that apps send with them."""
    if not params.has_list("fields_attributes"):
        return None
    rows = [
        {name: (row.text(name) or "").strip() for name in ("name", "value")}
        for row in params.nested_list("fields_attributes")
    ]
    if any(row["value"] and not row["name"] for row in rows):
        raise params.error("fields_attributes", "give each field a name, or clear its value")
    return [row for row in rows if row["name"]]


def _get_own_account(call: Call) -> CredentialAccount:
    response = accounts.get_account_with_preferences()
    account = serialize_own_account(
        response["user"], response["preferences"], response["num_requests"], call.site
    )
    add_moved([response["user"]], [account], call.site)
    return account
