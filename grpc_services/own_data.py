"""The servers' side of `GetOwnData`. Each service lists its sections of an export."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import orjson
from django.db.models import QuerySet

from common.http.pagination import cut_page, format_cursor
from common.ids import parse_id
from grpc_services.clients.own_data import Row
from grpc_services.generated.own_data_pb2 import OwnDataReq, OwnDataRes
from grpc_services.requests import read_cursor, read_option

# Counting stops here so that the call meets its deadline. The count is only for a progress bar.
_MAX_COUNT = 100_000
# Rows have no fixed size, because a tweet comes with all its earlier versions.
MAX_PAGE_BYTES = 15 * 1024 * 1024


@dataclass(frozen=True)
class Source:
    # Returns the rows for a user id. If the queryset is ordered, it must be by primary key.
    select: Callable[[int], QuerySet[Any]]
    serialize: Callable[[Sequence[Any]], Iterable[Row]]  # serializes a page of rows
    page_size: int = 500


def per_row(serialize_row: Callable[[Any], Row]) -> Callable[[Sequence[Any]], Iterable[Row]]:
    """Turns a row's serializer into a page's serializer, for rows that need no further query."""
    return lambda rows: map(serialize_row, rows)


def serve_own_data(request: OwnDataReq, sources: Mapping[str, Source]) -> OwnDataRes:
    source = sources[read_option("part", request.part, sources)]
    rows = source.select(parse_id(request.user_id) or 0)
    if request.count_only:
        return OwnDataRes(count=rows.values("pk")[:_MAX_COUNT].count())
    rows = rows.filter(pk__gt=read_cursor("after_id", request.after_id) or 0)
    rows = rows if rows.ordered else rows.order_by("pk")
    return _serialize_page(list(rows[: source.page_size + 1]), source.page_size, source)


def _serialize_page(rows: Sequence[Any], size: int, source: Source) -> OwnDataRes:
    """Serializes the first `size` rows, or fewer if they exceed `MAX_PAGE_BYTES`."""
    page = cut_page(rows, size, lambda row: row.pk)
    rows_json = orjson.dumps(list(source.serialize(page.items)), option=orjson.OPT_UTC_Z)
    if len(rows_json) > MAX_PAGE_BYTES and len(page.items) > 1:
        fitting_size = len(page.items) * MAX_PAGE_BYTES // len(rows_json)
        return _serialize_page(rows, max(min(fitting_size, len(page.items) // 2), 1), source)
    return OwnDataRes(rows=rows_json, next=format_cursor(page.next) or "")
