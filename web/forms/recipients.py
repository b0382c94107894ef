"""The To line of a direct message in the composer.

The form submits the recipients' ids, so that neither the text nor a changed username affects who
can read a direct message. A typed name must match a username exactly. It is never truncated to
match a shorter username.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import NamedTuple

from django.http import QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from common.errors import Invalid
from common.fediverse.handles import drop_own_host, find_mentioned_names, normalize_handle
from grpc_services.domain.constants import MAX_RECIPIENTS
from operations.json_types import Tweet, UserSummary
from web.lookups import fetch_remote_people, get_users_named

CHECKBOX_FIELD = "to"  # a checkbox for each recipient
NAMES_FIELD = "to_names"  # a text field for additional usernames

_AT_SIGNS = "@＠"  # noqa: RUF001 East Asian keyboards type the full-width sign
_LEADING_NAMES_PATTERN = re.compile(rf"\s*(?:[{_AT_SIGNS}][^\s,]+[\s,]*)*")
_RECIPIENT_FIELD_PATTERN = re.compile(r"recipient_ids\[(\d+)\]")


class Recipient(NamedTuple):
    id: str
    username: str = ""  # empty if the visitor may not see the account

    @property
    def value(self) -> str:
        """The value of the recipient's checkbox.

        It includes the username, so that an error can show it even if the account becomes hidden.
        """
        return f"{self.id}:{self.username}"

    @property
    def name(self) -> str:
        return f"@{self.username}" if self.username else _("Unavailable account")


def from_ids(ids: Iterable[str], users: Mapping[str, UserSummary]) -> list[Recipient]:
    return [Recipient(id, users[id]["username"] if id in users else "") for id in ids]


def from_parent(parent: Tweet, viewer_id: int | None) -> list[Recipient]:
    """Returns the author of the parent, followed by its recipients or mentions."""
    mentioned = {mention["user_id"]: mention for mention in parent["entities"]["mentions"]}
    users = {user["id"]: user for user in (parent["author"], *parent.get("recipients", ())) if user}
    ids = [parent["user_id"], *parent.get("recipient_ids", mentioned)]
    return _without_viewer(from_ids(ids, mentioned | users), viewer_id)


def from_texts(
    texts: Sequence[str], parent: Tweet | None, viewer_id: int | None
) -> list[Recipient]:
    """Infers a draft's recipients from its parent's author and its first post's mentions.

    If a later post has mentions, it narrows the recipients to the users that it mentions.
    """
    names_by_post = [find_mentioned_names(text)[:MAX_RECIPIENTS] for text in texts]
    users = get_users_named({name for names in names_by_post for name in names})
    first_post_names, *later_posts_names = names_by_post
    candidates = [parent and parent["author"], *map(users.get, first_post_names)]
    people = [Recipient(user["id"], user["username"]) for user in candidates if user]
    for names in filter(None, later_posts_names):
        ids = {users[name]["id"] for name in names if name in users}
        people = [recipient for recipient in people if recipient.id in ids]
    return _without_viewer(people, viewer_id)


def thread_mentions_non_recipient(texts: Sequence[str], people: Sequence[Recipient]) -> bool:
    """Returns whether a post of the thread mentions somebody who is not among `people`."""
    mentioned_names = {name for text in texts for name in find_mentioned_names(text)}
    if len(texts) == 1:
        return False
    other_names = mentioned_names - {recipient.username.lower() for recipient in people}
    users = get_users_named(list(other_names)[:MAX_RECIPIENTS])  # these may be former names
    ids = {recipient.id for recipient in people}
    return any(name not in users or users[name]["id"] not in ids for name in other_names)


def read_ticked(form: QueryDict) -> list[Recipient]:
    return [Recipient(*value.split(":", 1)) for value in form.getlist(CHECKBOX_FIELD)]


def read_to_line(form: QueryDict, viewer_id: int | None) -> list[Recipient]:
    """Returns the ticked and typed recipients. Raises `Invalid` if a name or the count is bad."""
    people = _without_viewer(
        [*read_ticked(form), *resolve_usernames(form.get(NAMES_FIELD, ""), viewer_id)], viewer_id
    )
    _check_recipient_count(len(people))
    return people


def resolve_usernames(
    text: str, viewer_id: int | None, *, may_fetch: bool = True
) -> list[Recipient]:
    """Resolves a list of usernames. Raises the same `Invalid` for hidden and unknown users.

    `may_fetch` looks up unknown handles on their servers.
    """
    names = [word.lstrip(_AT_SIGNS).rstrip(".:;!?") for word in text.replace(",", " ").split()]
    names = list(dict.fromkeys(filter(None, names)))
    _check_recipient_count(len(names))
    names = [normalize_handle(name) or drop_own_host(f"@{name}")[1:] for name in names]
    if may_fetch:
        fetch_remote_people(names)
    users = get_users_named(names)
    if unknown := [f"@{name}" for name in names if name.lower() not in users]:
        raise Invalid.of_field(
            CHECKBOX_FIELD,
            _("nobody you can write to has the name %(handle)s") % {"handle": unknown[0][:50]},
        )
    people = _without_viewer(
        (Recipient(user["id"], user["username"]) for user in users.values()), viewer_id
    )
    if names and not people:
        raise Invalid.of_field(CHECKBOX_FIELD, _("a message must be for somebody else"))
    return people


def split_leading_names(
    content: str, viewer_id: int | None, *, may_fetch: bool = True
) -> tuple[list[Recipient], str]:
    """Returns the users who are mentioned at the start of the text, and the remaining text.

    Raises `Invalid` if the text does not start with a valid recipient.
    """
    leading = _LEADING_NAMES_PATTERN.match(content)
    assert leading  # the pattern also matches the empty string
    if not (people := resolve_usernames(leading[0], viewer_id, may_fetch=may_fetch)):
        raise Invalid.of_field(CHECKBOX_FIELD, _("add a name to the To line"))
    return people, content[leading.end() :]


@contextmanager
def explaining_rejected_recipients(people: Sequence[Recipient]) -> Iterator[None]:
    """Re-raises an API error about `recipient_ids[i]` with that recipient's username."""
    try:
        yield
    except Invalid as error:
        if problem := explain_refusal(" ".join(error.fields), people):
            raise Invalid.of_field(CHECKBOX_FIELD, problem) from error
        raise


def explain_refusal(fields: str, people: Sequence[Recipient]) -> str | None:
    """Returns an error message that lists the rejected recipients, or None if there are none.

    Each `recipient_ids[i]` in `fields` refers to `people[i]`.
    """
    indexes = set(map(int, _RECIPIENT_FIELD_PATTERN.findall(fields)))
    refused = (recipient for index, recipient in enumerate(people) if index in indexes)
    names = ", ".join(
        recipient.name if recipient.username else _("an unavailable account")
        for recipient in refused
    )
    if not names:
        return None
    # Translators: The value names one person or several.
    text = _(
        "%(names)s cannot get this message. To go on without them, remove them from the To line"
    )
    return text % {"names": names}


def _without_viewer(people: Iterable[Recipient], viewer_id: int | None) -> list[Recipient]:
    return list(
        {recipient.id: recipient for recipient in people if recipient.id != str(viewer_id)}.values()
    )


def _check_recipient_count(number: int) -> None:
    if number > MAX_RECIPIENTS:
        problem = ngettext(
            "a message can have at most %(num)s recipient",
            "a message can have at most %(num)s recipients",
            MAX_RECIPIENTS,
        )
        raise Invalid.of_field(CHECKBOX_FIELD, problem % {"num": MAX_RECIPIENTS})
