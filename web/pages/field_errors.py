"""Turns the API's errors about a field into sentences that name the field."""

import re

from common.field_errors import base_name, name_field
from common.languages import ENGLISH, current_language

# Most of these errors have no subject, as in "must not be empty". Others are whole sentences.
_PREDICATE_PATTERN = re.compile(
    r"(must|is|are|has|can|cannot|may|needs|contains|takes|does|was|exceeds)\b"
)
# These subjects are English only. Other fields are called by their names.
_SUBJECTS = {
    "Idempotency-Key": "this form",
    "account": "the name",
    "after_days": "the number of days",
    "alt": "a description",
    "choices": "your choice",
    "content": "the text",
    "content_warning": "the warning",
    "cursor": "this link",
    "email": "the address",
    "fields": "the list of facts",
    "following_id": "that account",
    "is_closed": "a closed group",
    "keep_from_likes": "the number of likes",
    "media_ids": "the list of attachments",
    "parts": "the thread",
    "q": "a search",
    "quote_of": "the quoted post",
    "recipient_ids": "the To line",
    "reply_to": "the post that you reply to",
    "scheduled_at": "the time",
    "slug": "the short name",
    "to": "the To line",
    "usernames": "the list",
    "visibility": "the audience",
}
# An error about a part of a field begins with that part, as in "options: must differ".
_PART_PATTERN = re.compile(r"(options|expires_in)\S* (?:\d+: )?")


def describe_problem(field: str, problem: str) -> str:
    if current_language() != ENGLISH:
        # The pattern cannot tell a translated sentence from a predicate, and a label fits both.
        return name_field(field, problem)
    name = base_name(field)
    if name == "poll" and (part := _PART_PATTERN.match(problem)):
        subject = "options" if part[1] == "options" else "duration"
        return f"the poll's {subject} {problem[part.end() :]}"
    if not (name and _PREDICATE_PATTERN.match(problem)):
        return problem
    subject = _SUBJECTS.get(name) or "the " + name.removesuffix("_id").replace("_", " ")
    return f"{subject} {problem}"
