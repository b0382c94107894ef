"""Keeps a draft from reaching somebody who has taken over a remote handle in its text.

Another server can give a handle to a new account at any time. So `Draft.meanings` records the first
known owner of each handle, for as long as the handle stays in the text.
"""

from collections.abc import Sequence
from contextlib import suppress

from django.utils.translation import gettext as _

from common.errors import Invalid, Unavailable
from common.fediverse.handles import find_handles
from grpc_services.clients.enforcement import find_user_ids
from grpc_services.clients.tweets import Tweet
from tweets.models import Draft
from tweets.text.entities import MAX_MENTIONS

# No @name has a space, so these keys never collide with the other keys of `meanings`.
_KEY_PREFIX = "owner of "


def get_owners(draft: Draft) -> dict[str, int]:
    """Returns the entries of `meanings` for the handles that are still in the text."""
    meanings = draft.meanings or {}
    keys = (_KEY_PREFIX + handle for handle in _find_handles(draft))
    return {key: meanings[key] for key in keys if key in meanings}


def record_owners(draft: Draft) -> None:
    """Adds the owners of new handles to `meanings`, even if they are suspended."""
    if not (handles := _find_handles(draft)):
        return
    with suppress(Unavailable):  # saving a draft must work while the accounts service is down
        owners = {_KEY_PREFIX + handle: id for handle, id in find_user_ids(handles).items()}
        draft.meanings = owners | (draft.meanings or {})


def check_owners(draft: Draft, tweets: Sequence[Tweet]) -> None:
    """Refuses the draft's tweets if one of their recipients is the new owner of a handle."""
    if not (owners := get_owners(draft)):
        return
    recipient_ids = {id for tweet in tweets for id in tweet.recipient_ids}
    current_ids = find_user_ids([key.removeprefix(_KEY_PREFIX) for key in owners])
    for handle, id in current_ids.items():
        if id in recipient_ids and id != owners[_KEY_PREFIX + handle]:
            raise Invalid(
                _(
                    "@%(name)s has passed to another account since you wrote this; "
                    "remove the handle, or write a new tweet"
                )
                % {"name": handle}
            )


def _find_handles(draft: Draft) -> list[str]:
    return [
        handle for post in draft.parts for handle in find_handles(post["content"])[:MAX_MENTIONS]
    ]
