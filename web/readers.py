"""Asks before a name in a private text lets one more person read it.

The question is an error of the field `readers`. The form answers yes by sending the question back
in that field, so the answer does not cover a name that is typed afterwards.
"""

import re
from collections.abc import Collection

from common.errors import Invalid
from common.text.mentions import find_mentions
from hydration.shapes import Json
from web.lookups import get_users_named
from web.visitors import Request

FIELD = "readers"

_NAME_END = re.compile(r"[.-]+|$")


def readers_of(tweet: Json) -> set[str]:
    """The ids of those who take part in it."""
    mentioned = (one["user_id"] for one in tweet["entities"]["mentions"])
    return {tweet["user_id"], tweet["parent_user_id"] or tweet["user_id"], *mentioned}


def find_addressed(content: str) -> set[str]:
    """The ids of those whom a new message is for: its first name, and those right after it."""
    spans = find_mentions(content)
    end = spans[0][0] if spans else 0
    for start, stop in spans:
        if content[end:start].strip(", \r\n"):
            break
        end = stop
    return set(_find_named(content[:end]))


def check_readers(request: Request, content: str, known_ids: Collection[str]) -> None:
    """Raises the question as `Invalid`, unless the text names nobody new or it is answered."""
    known = {*known_ids, str(request.viewer_id)}
    added = [f"@{name}" for id, name in _find_named(content).items() if id not in known]
    question = f"{', '.join(added)} will be able to read this, too"
    if added and question not in request.POST.getlist(FIELD):
        raise Invalid.of_field(FIELD, question)


def _find_named(text: str) -> dict[str, str]:
    """Usernames by id. As in a tweet, `@dr.no` names `dr` if only that account exists."""
    runs = [text[start + 1 : end].lower() for start, end in find_mentions(text)]
    meanings = [[run[: end.start()] for end in _NAME_END.finditer(run)] for run in runs]
    users = get_users_named({name for names in meanings for name in names})
    existing = ([users[name] for name in names if name in users] for names in meanings)
    return {found[-1]["id"]: found[-1]["username"] for found in existing if found}
