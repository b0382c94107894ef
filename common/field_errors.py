"""Names the subject of an error that has none, such as "must not be empty".

English puts the subject before the problem. That would not agree in number and gender in other
languages, so they show "Subject: problem".
"""

import re

from django.utils.translation import gettext as _
from django.utils.translation import pgettext_lazy

from common.languages import ENGLISH, current_language

_LABELS = {
    "Idempotency-Key": pgettext_lazy("field", "Form"),
    "account": pgettext_lazy("field", "Account"),
    "action": pgettext_lazy("field", "Action"),
    "after_days": pgettext_lazy("field", "Number of days"),
    "alt": pgettext_lazy("field", "Description"),
    "avatar_id": pgettext_lazy("field", "Profile picture"),
    "bio": pgettext_lazy("field", "Bio"),
    "choices": pgettext_lazy("field", "Your choice"),
    "claim": pgettext_lazy("field", "Claim"),
    "code": pgettext_lazy("field", "Code"),
    "content": pgettext_lazy("field", "Text"),
    "content_warning": pgettext_lazy("field", "Content warning"),
    "contexts": pgettext_lazy("field", "Places"),
    "crop": pgettext_lazy("field", "Part of the picture"),
    "cursor": pgettext_lazy("field", "Link"),
    "description": pgettext_lazy("field", "Description"),
    "display_name": pgettext_lazy("field", "Name"),
    "domain": pgettext_lazy("field", "Domain"),
    "duration": pgettext_lazy("field", "Duration"),
    "email": pgettext_lazy("field", "E-mail address"),
    "endpoint": pgettext_lazy("field", "Push service"),
    "fields": pgettext_lazy("field", "List of facts"),
    "file": pgettext_lazy("field", "File"),
    "focus": pgettext_lazy("field", "Focal point"),
    "folder": pgettext_lazy("field", "Folder"),
    "following_id": pgettext_lazy("field", "Account"),
    "group_id": pgettext_lazy("field", "Group"),
    "header_id": pgettext_lazy("field", "Header picture"),
    "ids": pgettext_lazy("field", "Selection"),
    "invitation": pgettext_lazy("field", "Invitation"),
    "is_closed": pgettext_lazy("field", "Who can read it"),
    "keep_from_likes": pgettext_lazy("field", "Number of likes"),
    "keep_recipients": pgettext_lazy("field", "Recipients"),
    "kind": pgettext_lazy("field", "Kind of file"),
    "language": pgettext_lazy("field", "Language"),
    "link": pgettext_lazy("field", "Link"),
    "location": pgettext_lazy("field", "Location"),
    "logo": pgettext_lazy("field", "Logo"),
    "media_ids": pgettext_lazy("field", "Attachments"),
    "name": pgettext_lazy("field", "Name"),
    "new_account": pgettext_lazy("field", "New account"),
    "new_email": pgettext_lazy("field", "New e-mail address"),
    "new_password": pgettext_lazy("field", "New password"),
    "note": pgettext_lazy("field", "Note"),
    "notifies": pgettext_lazy("field", "Notifications"),
    "old_account": pgettext_lazy("field", "Old account"),
    "parts": pgettext_lazy("field", "Thread"),
    "passkey": pgettext_lazy("field", "Passkey"),
    "password": pgettext_lazy("field", "Password"),
    "phrase": pgettext_lazy("field", "Word or phrase"),
    "poll": pgettext_lazy("field", "Poll"),
    "poll.expires_in": pgettext_lazy("field", "Duration of the poll"),
    "poll.options": pgettext_lazy("field", "Options of the poll"),
    "q": pgettext_lazy("field", "Search"),
    "query": pgettext_lazy("field", "Search"),
    "quote_of": pgettext_lazy("field", "Quoted post"),
    "quote_policy": pgettext_lazy("field", "Who can quote"),
    "reason": pgettext_lazy("field", "Reason"),
    "recipient_ids": pgettext_lazy("field", "Recipients"),
    "reply_policy": pgettext_lazy("field", "Who can reply"),
    "reply_to": pgettext_lazy("field", "Post that you reply to"),
    "role": pgettext_lazy("field", "Role"),
    "scheduled_at": pgettext_lazy("field", "Time"),
    "secret": pgettext_lazy("field", "Log-in"),
    "sensitive": pgettext_lazy("field", "Mark as sensitive"),
    "session": pgettext_lazy("field", "Session"),
    "shows_reposts": pgettext_lazy("field", "Reposts"),
    "slug": pgettext_lazy("field", "Short name"),
    "tag": pgettext_lazy("field", "Hashtag"),
    "text": pgettext_lazy("field", "Text"),
    "time_zone": pgettext_lazy("field", "Time zone"),
    "title": pgettext_lazy("field", "Title"),
    "to": pgettext_lazy("field", "Recipients"),
    "tweet_ids": pgettext_lazy("field", "Posts"),
    "user_id": pgettext_lazy("field", "Account"),
    "username": pgettext_lazy("field", "Username"),
    "usernames": pgettext_lazy("field", "Usernames"),
    "visibility": pgettext_lazy("field", "Audience"),
    "website": pgettext_lazy("field", "Website"),
}
# A field of one post of a thread begins with that post, as in `parts[1].content`.
_POST_PATTERN = re.compile(r"^parts\[\d+\]\.")
# A nested serializer's error begins with untranslated keys, as in "options: 1: must not be empty".
_KEYS_PATTERN = re.compile(r"(?:(?P<part>options|expires_in): )?(?:\d+: (?:name: |value: )?)?")


def base_name(field: str) -> str:
    """Returns the field without its index or part: `poll` for `poll.options[1]`."""
    return re.split(r"[^\w-]", field, maxsplit=1, flags=re.ASCII)[0]


def name_problem(subject: str, problem: str) -> str:
    """Joins a translated subject, such as "the file", and a problem, such as "is empty"."""
    if current_language() == ENGLISH:
        return f"{subject} {problem}"
    # Translators: Names the field of an error, as in "Password: is wrong". Most errors have no
    # subject of their own. Translate them so that they fit a subject of any gender and number.
    return _("%(subject)s: %(problem)s") % {"subject": subject, "problem": problem}


def name_field(field: str, problem: str) -> str:
    """Returns the message of an error about a field.

    English has the API's name of the field. Other languages have its label, or else the problem
    alone.
    """
    if current_language() == ENGLISH:
        return f"{field}: {problem}"
    name = base_name(_POST_PATTERN.sub("", field))
    if keys := _KEYS_PATTERN.match(problem):
        name = f"{name}.{keys['part']}" if keys["part"] else name
        problem = problem[keys.end() :]
    return name_problem(str(_LABELS[name]), problem) if name in _LABELS else problem
