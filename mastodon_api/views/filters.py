"""Muted words. Version 1 of the API has single phrases, and version 2 has groups."""

from accounts import operations as accounts
from common.errors import no_such
from common.http.pagination import MAX_LIMIT
from hydration.shapes import Json
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.filters import (
    Filter,
    FilterV1,
    Keyword,
    serialize_filter,
    serialize_filter_v1,
    serialize_keyword,
)
from mastodon_api.params import Params, without_none
from mastodon_api.presentation import list_filters

# Muted words do not apply on profiles here, so `account` has no meaning.
_CONTEXTS = {
    "home": "home",
    "notifications": "notifications",
    "public": "public",
    "thread": "threads",
    "account": None,
}
_ACTIONS = {"warn": "warn", "hide": "hide", "blur": "warn"}


@endpoint("GET /api/v1/filters", scope="read:filters")
def list_phrases(call: Call) -> list[FilterV1]:
    pages = [accounts.list_filters(limit=MAX_LIMIT)]  # a user has 200 at most
    while pages[-1]["next"]:
        pages.append(accounts.list_filters(cursor=pages[-1]["next"], limit=MAX_LIMIT))
    return [serialize_filter_v1(muted_word) for page in pages for muted_word in page["filters"]]


@endpoint("POST /api/v1/filters", scope="write:filters")
def create_phrase(call: Call) -> FilterV1:
    fields: Json = {"action": "warn", "whole_word": False} | _read_phrase(call.params)
    return serialize_filter_v1(accounts.create_filter(call.idempotency_key, **fields)["filter"])


@endpoint("GET /api/v1/filters/<id:id>", scope="read:filters")
def get_phrase(call: Call, id: str) -> FilterV1:
    return serialize_filter_v1(accounts.get_filter(id)["filter"])


@endpoint("PUT /api/v1/filters/<id:id>", scope="write:filters")
def update_phrase(call: Call, id: str) -> FilterV1:
    return serialize_filter_v1(accounts.update_filter(id, **_read_phrase(call.params))["filter"])


@endpoint("DELETE /api/v1/filters/<id:id>", scope="write:filters")
@endpoint("DELETE /api/v2/filters/keywords/<id:id>", scope="write:filters")
def delete_phrase(call: Call, id: str) -> None:
    accounts.delete_filter(id)


@endpoint("GET /api/v2/filters", scope="read:filters")
def list_groups(call: Call) -> list[Filter]:
    return list_filters()


@endpoint("POST /api/v2/filters", scope="write:filters")
def create_group(call: Call) -> Filter:
    return serialize_filter(
        accounts.save_filter_group(**{"action": "warn"} | _read_group(call.params))["group"]
    )


@endpoint("GET /api/v2/filters/<id:id>", scope="read:filters")
def get_group(call: Call, id: str) -> Filter:
    if (group := next((group for group in list_filters() if group["id"] == id), None)) is None:
        raise no_such("filter")
    return group


@endpoint("PUT /api/v2/filters/<id:id>", scope="write:filters")
def update_group(call: Call, id: str) -> Filter:
    return serialize_filter(accounts.save_filter_group(id, **_read_group(call.params))["group"])


@endpoint("DELETE /api/v2/filters/<id:id>", scope="write:filters")
def delete_group(call: Call, id: str) -> None:
    accounts.delete_filter_group(id)


@endpoint("GET /api/v2/filters/<id:id>/keywords", scope="read:filters")
def list_keywords(call: Call, id: str) -> list[Keyword]:
    return get_group(call, id)["keywords"]


@endpoint("POST /api/v2/filters/<id:id>/keywords", scope="write:filters")
def add_keyword(call: Call, id: str) -> Keyword:
    keyword = without_none(
        phrase=call.params.required("keyword"), whole_word=call.params.flag("whole_word")
    )
    return serialize_keyword(
        accounts.save_filter_group(id, phrases=[keyword])["group"]["filters"][-1]
    )


@endpoint("GET /api/v2/filters/keywords/<id:id>", scope="read:filters")
def get_keyword(call: Call, id: str) -> Keyword:
    return serialize_keyword(accounts.get_filter(id)["filter"])


@endpoint("PUT /api/v2/filters/keywords/<id:id>", scope="write:filters")
def update_keyword(call: Call, id: str) -> Keyword:
    changes = without_none(
        phrase=call.params.text("keyword"), whole_word=call.params.flag("whole_word")
    )
    return serialize_keyword(accounts.update_filter(id, **changes)["filter"])


def _read_phrase(params: Params) -> Json:
    is_hidden = params.flag("irreversible")
    return _read_contexts_and_duration(params) | without_none(
        phrase=params.text("phrase"),
        whole_word=params.flag("whole_word"),
        action=None if is_hidden is None else "hide" if is_hidden else "warn",
    )


def _read_group(params: Params) -> Json:
    phrases = [
        without_none(
            id=keyword.id("id"),
            phrase=keyword.text("keyword"),
            whole_word=keyword.flag("whole_word"),
            delete=keyword.flag("_destroy"),
        )
        for keyword in params.nested_list("keywords_attributes")
    ]
    return _read_contexts_and_duration(params) | without_none(
        title=params.text("title"), action=params.option("filter_action", _ACTIONS), phrases=phrases
    )


def _read_contexts_and_duration(params: Params) -> Json:
    """Reads where and how long a filter applies. An empty or null `expires_in` means for ever."""
    names = params.texts("context")
    if not _CONTEXTS.keys() >= set(names):
        raise params.error("context", f"must be some of {', '.join(_CONTEXTS)}")
    contexts = [context for name, context in _CONTEXTS.items() if context and name in names]
    if names and not contexts:
        raise params.error("context", "filters do not apply on profiles here: add another place")
    sets_end = params.is_null("expires_in") or params.clearable("expires_in") is not None
    return without_none(
        contexts=contexts if names else None,
        duration=params.number("expires_in") or 0 if sets_end else None,
    )
