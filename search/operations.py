"""The operations of search: see `operations.declaring`."""

from datetime import UTC
from zoneinfo import ZoneInfo

import orjson

from common.errors import Invalid
from common.http.pagination import DEFAULT_LIMIT
from hydration.shapes import Json
from hydration.shapes.tweets import TWEET_EXAMPLE
from operations.declaring import SignedIn, operation
from search import selectors
from search.index import RESULT_WINDOW
from search.resolving import find_unknown_operators
from search.serializers import SearchQuery, SearchSerializer


@operation(
    "GET /search",
    scope="read",
    rate="search",
    query=SearchQuery,
    response=SearchSerializer,
    errors=[422],
    response_examples={
        "a page": {
            "query": "snow",
            "results": [{**TWEET_EXAMPLE, "score": 3.25}],
            "count": 1,
            "total": 1,
            "limit": 20,
            "offset": 0,
            "next": None,
        }
    },
)
def search(
    caller: SignedIn,
    q: str,
    limit: int = DEFAULT_LIMIT,
    offset: int = 0,
    cursor: str | None = None,
    sort: str = "top",
    partial: bool = False,
    time_zone: str | None = None,
) -> bytes:
    """Tweets that contain all the words, best first.

    Results are ordered by relevance and freshness. They are ordered by time with `sort=newest`, or
    if the query has only operators. Paging by `cursor` does not repeat tweets when new tweets
    arrive. When ordering by relevance, a cursor expires after two minutes. Counters are null while
    the tweets service is down. A query beyond the limits on terms and brackets gets a 422.
    """
    if offset + limit > RESULT_WINDOW:
        # Only programs get this error.
        message = f"offset + limit must be {RESULT_WINDOW} at most; use cursor instead"
        raise Invalid.of_field("offset", message)
    page = selectors.search(
        q,
        limit=limit,
        offset=offset,
        cursor=cursor,
        viewer_id=caller.viewer_id,
        newest=sort == "newest",
        partial=partial,
        zone=ZoneInfo(time_zone) if time_zone else UTC,
    )
    metadata: Json = {
        "count": len(page.results),
        "total": page.total,
        "limit": limit,
        "offset": offset,
        "next": page.next,
    }
    if partial:
        metadata["partial"] = page.is_partial
    if page.has_muted_hits:
        metadata["has_muted_hits"] = True
    if unknown_operators := find_unknown_operators(q):
        metadata["unknown_operators"] = unknown_operators
    return b'{"query":%b,"results":[%b],%b' % (
        orjson.dumps(q),
        b",".join(page.results),
        orjson.dumps(metadata)[1:],
    )
