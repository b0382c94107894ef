"""Where the visitor stopped reading Home. Apps keep the same position as their marker."""

from accounts import operations as accounts
from common.errors import OUTAGES, Unavailable
from common.ids import parse_id
from web.pages.rendering import pin_to_next_page
from web.visitors import Request

_PARAMETER = "read"


def find(request: Request, *, is_first_page: bool) -> int | None:
    """Returns the id of the newest entry that the visitor has read, or None if it is unknown.

    Later pages take it from their URL, because the first page has saved a new position by then.
    """
    if not is_first_page:
        return parse_id(request.GET.get(_PARAMETER, ""))
    try:
        position = accounts.get_position()["position"]
    except (Unavailable, *OUTAGES):
        return None
    return int(position["entry_id"]) if position else None


def pin(request: Request, entry_id: int | None) -> None:
    """Sets the position in the next page's URL, or with None removes it."""
    pin_to_next_page(request, _PARAMETER, str(entry_id) if entry_id else None)
