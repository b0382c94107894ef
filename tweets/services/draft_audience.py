"""The audience of a draft, which never widens by itself.

A visibility that the author chose is used as it is. Otherwise each saving narrows the draft's
`widest` to the default of that moment, and posting narrows it once more. A private ceiling is also
stored as `visibility`, because processes of format 3 read only that column.
"""

from common.errors import Invalid, NotFound, Unavailable
from grpc_services.clients.tweets import FOLLOWERS, MENTIONED, PUBLIC, Visibility
from grpc_services.words import narrowest
from tweets import selectors
from tweets.audience import usual_visibility
from tweets.models import Draft


def set_audience(draft: Draft, *, visibility: str | None, reply_to: int | None) -> None:
    """Gives the draft this parent, and the visibility. Empty is the usual one; None keeps it."""
    earlier_parent, draft.reply_to = draft.reply_to, reply_to
    if chosen := visibility or (visibility is None and not draft.widest and draft.visibility):
        draft.visibility, draft.widest = chosen, ""
        return
    ceiling = draft.ceiling
    if earlier_parent and earlier_parent != reply_to and not (ceiling or draft.visibility):
        ceiling = _find_visibility(earlier_parent, draft.user_id)
        if ceiling is None:
            raise Invalid.of_field(
                "visibility", "must be chosen, because the answered tweet is gone"
            )
    of_parent = _find_visibility(reply_to, draft.user_id) if reply_to else PUBLIC
    if of_parent is None and not (ceiling and earlier_parent == reply_to):
        draft.visibility = draft.widest = ""  # the author must choose, as above
        return
    try:
        own = usual_visibility(draft.user_id)
    except Unavailable:  # people can write while accounts is down
        own = ceiling or FOLLOWERS
    draft.widest = narrowest(own, ceiling or "", of_parent or "")
    draft.visibility = draft.widest if draft.widest in (FOLLOWERS, MENTIONED) else ""


def _find_visibility(tweet_id: int, viewer_id: int) -> Visibility | None:
    try:
        return selectors.get_visible_tweet(tweet_id, viewer_id=viewer_id).visibility
    except NotFound:
        return None
