"""Operations on muted words, which the API calls filters."""

from typing import Any, Unpack

from accounts import selectors, serializers, services
from accounts.models import Filter
from accounts.services.filters import FilterFields
from common.http.pagination import DEFAULT_LIMIT, PageQuery, format_cursor, read_cursor
from common.idempotency import key_header
from common.ids import require_id
from common.times import format_time
from hydration.fields import example, serialize_shape
from hydration.shapes import Json
from operations.declaring import SignedIn, operation

_FILTER_EXAMPLE = example(serializers.FILTER)


@operation(
    "GET /users/me/filters",
    scope="read",
    query=PageQuery,
    response=serializers.FiltersAnswer,
    response_example={"filters": [_FILTER_EXAMPLE], "next": None},
)
def list_filters(caller: SignedIn, cursor: str | None = None, limit: int = DEFAULT_LIMIT) -> Json:
    """List my muted words.

    The newest comes first. Expired words are left out.
    """
    page = selectors.list_filters(caller.viewer_id, cursor=read_cursor(cursor), limit=limit)
    filters = [serialize_shape(serializers.FILTER, muted_word) for muted_word in page.items]
    return {"filters": filters, "next": format_cursor(page.next)}


@operation(
    "POST /users/me/filters",
    scope="write",
    body=serializers.FilterBody,
    headers=[
        key_header(
            "A request repeated with the same key answers with the same filter, as long as "
            "that exists."
        )
    ],
    response=serializers.FilterAnswer,
    errors=[409],
    request_example={"phrase": "world cup", "action": "warn"},
    response_example={"filter": _FILTER_EXAMPLE},
)
def create_filter(
    caller: SignedIn, idempotency_key: str | None = None, **fields: Unpack[FilterFields]
) -> Json:
    """Mute a word or phrase.

    The phrase is matched against the text, the content warning, the alt texts and the poll of a
    tweet and of the tweet that it quotes. Your own tweets are never filtered. You can mute up to
    200 words or phrases.
    """
    return _filter_response(
        services.create_filter(user_id=caller.viewer_id, key=idempotency_key, **fields)
    )


@operation(
    "GET /users/me/filters/{filter_id}",
    scope="read",
    response=serializers.FilterAnswer,
    response_example={"filter": _FILTER_EXAMPLE},
)
def get_filter(caller: SignedIn, filter_id: str) -> Json:
    """One of my muted words."""
    return _filter_response(
        selectors.get_filter(require_id(filter_id, "filter"), user_id=caller.viewer_id)
    )


@operation(
    "PATCH /users/me/filters/{filter_id}",
    scope="write",
    body=serializers.FilterChangesBody,
    response=serializers.FilterAnswer,
    errors=[409],
    request_example={"duration": 0},
    response_example={"filter": _FILTER_EXAMPLE},
)
def update_filter(caller: SignedIn, filter_id: str, **fields: Unpack[FilterFields]) -> Json:
    """Change a muted word.

    Fields that are left out keep their values.
    """
    id = require_id(filter_id, "filter")
    return _filter_response(
        services.update_filter(user_id=caller.viewer_id, filter_id=id, **fields)
    )


@operation("DELETE /users/me/filters/{filter_id}", scope="write")
def delete_filter(caller: SignedIn, filter_id: str) -> None:
    """Unmute a word.

    The tweets and notifications that it hid are shown again.
    """
    services.delete_filter(user_id=caller.viewer_id, filter_id=require_id(filter_id, "filter"))


@operation("GET", internal=True, scope="read")
def list_filter_groups(caller: SignedIn) -> Json:
    return {"groups": list(map(_serialize_group, selectors.list_filter_groups(caller.viewer_id)))}


@operation("POST", internal=True, scope="write", body=serializers.FilterGroupBody)
def save_filter_group(caller: SignedIn, /, group_id: str | None = None, **fields: Any) -> Json:
    """Updates a group, or creates one without `group_id`. Omitted fields and phrases are kept."""
    id = None if group_id is None else require_id(group_id, "filter")
    return {
        "group": _serialize_group(
            services.save_filter_group(user_id=caller.viewer_id, group_id=id, **fields)
        )
    }


@operation("POST", internal=True, scope="write", body=serializers.FilterGroupIdBody)
def delete_filter_group(caller: SignedIn, group_id: str) -> None:
    services.delete_filter_group(user_id=caller.viewer_id, group_id=require_id(group_id, "filter"))


def _serialize_group(group: selectors.Group) -> Json:
    row = group.row
    return {
        "id": str(row.id),
        "title": row.title,
        "contexts": row.contexts.split(),
        "action": row.action,
        "until": row.until and format_time(row.until),
        "filters": [_filter_response(muted_word)["filter"] for muted_word in group.filters],
    }


def _filter_response(row: Filter) -> Json:
    return {"filter": serialize_shape(serializers.FILTER, selectors.as_filter(row))}
