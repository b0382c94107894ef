"""Decides a draft's visibility, which never becomes wider unless the author asks for it.

A visibility that the author chose is used as it is. Otherwise each save narrows the draft's
`widest` to the default of that moment, and posting narrows it once more. A private `widest` is also
stored as `visibility`, which is where the API shows it for a scheduled tweet.
"""

from django.utils.translation import gettext as _

from common.errors import Invalid, NotFound, Unavailable
from grpc_services.clients.tweets import FOLLOWERS, MENTIONED, PUBLIC, Tweet
from grpc_services.domain.constants import narrowest
from tweets import selectors
from tweets.models import Draft
from tweets.rules.audience import default_visibility


def set_audience(
    draft: Draft, *, visibility: str | None, reply_to: int | None, parent: Tweet | None
) -> None:
    """Sets the parent and the visibility of a draft that is in no group.

    An empty `visibility` selects the default, and None keeps the current choice. `parent` is the
    tweet `reply_to`, unless that is gone.
    """
    earlier_parent, draft.reply_to = draft.reply_to, reply_to
    if explicit_visibility := visibility or (
        visibility is None and not draft.widest and draft.visibility
    ):
        draft.visibility, draft.widest = explicit_visibility, ""
        return
    widest: str | None = draft.widest_visibility
    if earlier_parent and earlier_parent != reply_to and not (widest or draft.visibility):
        earlier_tweet = find_parent(earlier_parent, draft.user_id)
        widest = earlier_tweet.visibility if earlier_tweet and not earlier_tweet.group_id else None
        if widest is None:
            raise Invalid.of_field(
                "visibility", _("must be chosen, because the answered tweet is gone")
            )
    parent_visibility = parent.visibility if parent else None if reply_to else PUBLIC
    if parent_visibility is None and not (widest and earlier_parent == reply_to):
        draft.visibility = draft.widest = ""  # the author must choose, as above
        return
    try:
        user_default: str = default_visibility(draft.user_id)
    except Unavailable:  # saving a draft must work while the accounts service is down
        user_default = widest or FOLLOWERS
    draft.widest = narrowest(user_default, widest, parent_visibility)
    draft.visibility = draft.widest if draft.widest in (FOLLOWERS, MENTIONED) else ""


def find_parent(tweet_id: int | None, viewer_id: int) -> Tweet | None:
    try:
        return selectors.get_visible_tweet(tweet_id, viewer_id=viewer_id) if tweet_id else None
    except NotFound:
        return None
