"""The user's own account."""

import re
from typing import TypedDict

from accounts import operations as accounts
from hydration.shapes import Json
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import (
    OUR_VISIBILITIES,
    VISIBILITIES,
    CredentialAccount,
    Visibility,
    show_own_account,
)
from mastodon_api.params import Params, given
from mastodon_api.views.media import store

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
    return _show(call, accounts.get_account())


@endpoint("PATCH /api/v1/accounts/update_credentials", scope="write:accounts", takes_files=True)
def update(call: Call) -> CredentialAccount:
    """The website and the location stay as they are, because apps do not know them."""
    call.require_user()
    params = call.params
    preferences = _read_preferences(params)
    changes = given(
        display_name=params.clearable("display_name"),
        bio=params.clearable("note"),
        locked=params.flag("locked"),
        bot=params.flag("bot"),
        fields=_read_fields(params),
    )
    for purpose in ("avatar", "header"):
        if purpose in call.request.FILES:
            changes[f"{purpose}_id"] = store(call, purpose, purpose=purpose)["id"]
    response = accounts.update_profile(**changes)
    if preferences:
        accounts.update_preferences(**preferences)
    return _show(call, response)


@endpoint("DELETE /api/v1/profile/avatar", scope="write:accounts")
def remove_avatar(call: Call) -> CredentialAccount:
    return _show(call, accounts.update_profile(avatar_id=""))


@endpoint("DELETE /api/v1/profile/header", scope="write:accounts")
def remove_header(call: Call) -> CredentialAccount:
    return _show(call, accounts.update_profile(header_id=""))


@endpoint("GET /api/v1/preferences", scope="read:accounts")
def get_preferences(call: Call) -> Preferences:
    preferences = accounts.get_preferences()
    return {
        "posting:default:visibility": VISIBILITIES[preferences["visibility"]],
        "posting:default:sensitive": preferences["sensitive"],
        "posting:default:language": preferences["language"] or None,
        "posting:default:quote_policy": "public",
        "reading:expand:media": "default",
        "reading:expand:spoilers": False,
        "reading:autoplay:gifs": False,
    }


def _read_preferences(params: Params) -> Json:
    """Checks them before the profile changes, so that a refusal changes nothing."""
    source = params.part("source")
    language = source.clearable("language")
    if language and not re.fullmatch(
        "[a-z]{2,3}", language := re.split("[-_]", language)[0].lower()
    ):
        raise source.refuse("language", "must be an ISO 639 code, such as en")
    if source.text("quote_policy") not in (None, "public"):
        raise source.refuse("quote_policy", "everybody may quote a public status here")
    if params.flag("hide_collections"):
        raise params.refuse("hide_collections", "followers and follows cannot be hidden here")
    if params.flag("indexable") is False:
        raise params.refuse("indexable", "the search finds every public status here")
    return given(
        visibility=source.option("privacy", OUR_VISIBILITIES),
        sensitive=source.flag("sensitive"),
        language=language,
        discoverable=params.flag("discoverable"),
    )


def _read_fields(params: Params) -> list[Json] | None:
    """Apps send all four rows of their form, also the empty ones."""
    if not params.has_list("fields_attributes"):
        return None
    rows = [
        {name: (part.text(name) or "").strip() for name in ("name", "value")}
        for part in params.parts("fields_attributes")
    ]
    return [row for row in rows if row["name"] or row["value"]]


def _show(call: Call, response: Json) -> CredentialAccount:
    num_requests = (
        accounts.count_follow_requests()["num_requests"] if response["user"]["locked"] else 0
    )
    return show_own_account(response["user"], accounts.get_preferences(), num_requests, call.site)
