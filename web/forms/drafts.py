"""Prepares drafts and their error messages for the templates."""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from django.utils.translation import gettext as _

from common.errors import ServiceError
from common.times import parse_time
from hydration.shapes import Json
from operations.json_types import UserSummary
from web.forms import recipients
from web.lookups import find_own_groups, find_users
from web.pages.field_errors import describe_problem
from web.wording import reword

_LATEST_TIME = datetime(9999, 12, 31, tzinfo=UTC)  # an app's later time overflows in some zones
_FIELD_PATTERN = re.compile(r"(?:parts\[(?P<index>\d+)\]\.?)?(?P<name>[a-z_]*): ")


def present(draft: Json, zone: ZoneInfo) -> Json:
    """Adds the draft's URL, local time, recipients and group, and the attachments of each post."""
    return present_all([draft], zone)[0]


def present_all(drafts: Sequence[Json], zone: ZoneInfo) -> list[Json]:
    users = find_users({id for draft in drafts for id in draft["recipient_ids"] or ()})
    has_groups = any(draft["group_id"] for draft in drafts)
    groups = {group["id"]: group for group in find_own_groups()} if has_groups else {}
    return [
        _present(draft, zone, users) | {"group": groups.get(draft["group_id"])} for draft in drafts
    ]


def lacks_recipients(draft: Json) -> bool:
    """Returns whether the draft is a direct message without explicit recipients."""
    is_message = "mentioned" in (draft["visibility"], draft["widest_visibility"])
    return is_message and not draft["recipient_ids"]


def _present(draft: Json, zone: ZoneInfo, users: Mapping[str, UserSummary]) -> Json:
    media = {attachment["id"]: attachment for attachment in draft["media"]}
    posts = [
        post | {"attachments": [media.get(id, {"id": id}) for id in post.get("media_ids", ())]}
        for post in draft["parts"]
    ]
    time, failure = draft["scheduled_at"], draft["failure"]
    to = recipients.from_ids(draft["recipient_ids"] or (), users)
    if failure:
        failure = recipients.explain_refusal(failure, to) or _explain(
            _translate_failure(failure), is_thread=len(posts) > 1
        )
    return draft | {
        "page": draft_url(draft),
        "parts": posts,
        "local_time": time and min(parse_time(time), _LATEST_TIME).astimezone(zone),
        "failure": failure,
        "to": to,
    }


def _translate_failure(failure: str) -> str:
    """Translates a stored failure, which is English, but keeps the field's name before it."""
    field = _FIELD_PATTERN.match(failure)
    prefix = field[0] if field else ""
    return prefix + _(failure.removeprefix(prefix))


def draft_url(draft: Json) -> str:
    return f"/drafts/{draft['id']}"


def draft_list_url(draft: Json) -> str:
    return "/drafts/scheduled" if draft["scheduled_at"] else "/drafts"


def explain(error: ServiceError, *, is_thread: bool) -> str:
    return _explain(_first_error_message(error), is_thread=is_thread)


def find_post_index(error: ServiceError) -> int:
    """Returns the index of the post that the error refers to, or 0."""
    field = _FIELD_PATTERN.match(_first_error_message(error))
    return int(field["index"] or 0) if field else 0


@contextmanager
def explaining_errors(*, is_thread: bool) -> Iterator[None]:
    """Re-raises the API's field errors with messages that are worded for end users."""
    try:
        yield
    except ServiceError as error:
        if not error.fields:
            raise
        raise type(error)(explain(error, is_thread=is_thread)) from error


def _first_error_message(error: ServiceError) -> str:
    return next(
        (f"{name}: {problems[0]}" for name, problems in error.fields.items()), error.message
    )


def _explain(problem: str, *, is_thread: bool) -> str:
    """Turns `parts[1].content: must not be empty` into `in part 2, the text must not be empty`."""
    field = _FIELD_PATTERN.match(problem)
    if field is None:
        return reword(problem)
    sentence = reword(describe_problem(field["name"], problem[field.end() :]))
    if not (is_thread and field["index"]):
        return sentence
    values = {"number": int(field["index"]) + 1, "problem": sentence}
    # Translators: The problem is a sentence about this post of a thread.
    return _("in part %(number)s, %(problem)s") % values
