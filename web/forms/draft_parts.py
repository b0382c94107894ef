"""Finds the post of a draft that a form edits, so that saving it twice cannot add it twice.

A stored post's `key` is `identity.writer`. The identity is in the URL of a new post's form, so that
Back finds the post once it is stored. The writer stands for the form that saved the post last,
which may replace it even if the response to that save was lost.
"""

import re
import secrets
from hashlib import sha256
from typing import NamedTuple

import orjson
from django.http import QueryDict

from grpc_services.domain.constants import MENTIONED, VISIBILITIES, narrowest
from hydration.shapes import Json
from web.forms.audiences import format_group
from web.forms.composer_form import Destination

# The form field `opened` holds the digest of the post as it was when it was opened. If the post was
# not stored yet, it holds this prefix and the post's identity, which old autosaves lack.
_NEW_PREFIX = "new"
OPENED_PATTERN = re.compile(_NEW_PREFIX + "([0-9a-f]{12})?|[0-9a-f]{12}")


class Place(NamedTuple):
    """Where in its draft a form's post is saved."""

    position: int
    replaces: bool
    has_conflict: bool  # the stored post was changed elsewhere, so both versions are kept
    key: str


def name_new_post() -> str:
    """Returns the value of `opened` for a post that is not stored yet."""
    return _NEW_PREFIX + secrets.token_hex(6)


def is_new(opened: str) -> bool:
    return opened.startswith(_NEW_PREFIX)


def find_saved(posts: list[Json], opened: str) -> int | None:
    """Returns the index of the post that was new in this form, if it has been stored since."""
    identity = _read_identity(opened)
    identities = [_split_key(post)[0] for post in posts]
    return identities.index(identity) if identity and identity in identities else None


def find_place(posts: list[Json], post: Json, form: QueryDict) -> Place:
    opened, form_key = form.get("opened", ""), form.get("key", "")
    writer = form_key and sha256(form_key.encode()).hexdigest()[:12]
    writers = [_split_key(stored_post)[1] for stored_post in posts]
    is_own = bool(writer) and writer in writers
    position = writers.index(writer) if is_own else find_saved(posts, opened)
    is_unsaved = position is None and is_new(opened)
    if position is None:
        position = read_index(form, len(posts))
    if is_unsaved and (identity := _read_identity(opened)):
        return Place(position, replaces=False, has_conflict=False, key=f"{identity}.{writer}")

    stored_post = posts[position] if position < len(posts) else {}
    is_same = without_reply_policy(_without_key(stored_post)) == without_reply_policy(post)
    replaces = is_own or is_same or digest(stored_post) == opened
    identity = _split_key(stored_post)[0] if replaces else ""
    return Place(position, replaces, not (replaces or is_unsaved), f"{identity}.{writer}")


def digest_audience(draft: Json) -> str:
    """Returns the value of the form field `opened_audience`."""
    return digest({"visibility": get_choice(draft), "to": draft["recipient_ids"]})


def undoes_narrowing(draft: Json, destination: Destination, form: QueryDict) -> bool:
    """Returns whether the form adds readers to an audience that was chosen after it was opened."""
    if form.get("opened_audience") in (None, "", digest_audience(draft)):
        return False
    if destination.group_id or draft["group_id"]:
        return destination.group_id != str(draft["group_id"])
    if destination.visibility == MENTIONED == draft["visibility"]:
        return not set(destination.recipient_ids) <= set(draft["recipient_ids"] or ())
    if destination.visibility == get_choice(draft):
        return False
    if destination.visibility not in ("", *VISIBILITIES):
        return True
    stored = draft["visibility"] or draft["widest_visibility"] or ""
    return narrowest(stored, destination.visibility) != narrowest(destination.visibility)


def get_choice(draft: Json) -> str:
    """Returns the audience that the author has chosen as a form's value, or "" for the default."""
    if draft["group_id"]:
        return format_group(draft["group_id"])
    return "" if draft["widest_visibility"] else draft["visibility"] or ""


def read_index(form: Json, max_index: int) -> int:
    text = form.get("part", "")
    return min(int(text), max_index) if re.fullmatch("[0-9]{1,2}", text) else 0


def digest(post: Json) -> str:
    return sha256(orjson.dumps(_without_key(post), option=orjson.OPT_SORT_KEYS)).hexdigest()[:12]


def without_reply_policy(post: Json) -> Json:
    return {name: value for name, value in post.items() if name != "reply_policy"}


def _without_key(post: Json) -> Json:
    return {name: value for name, value in post.items() if name != "key"}


def _read_identity(opened: str) -> str:
    match = OPENED_PATTERN.fullmatch(opened)
    return (match and match[1]) or ""


def _split_key(post: Json) -> tuple[str, str]:
    identity, _dot, writer = post.get("key", "").partition(".")
    return identity, writer
