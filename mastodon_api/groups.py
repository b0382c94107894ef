"""Groups for apps, which do not know them: a group post's text begins with `!slug`.

Without that word, *Delete and redraft* would send the post to its author's followers.
"""

import re

from accounts import operations as accounts
from common.errors import Invalid, NotFound
from operations.json_types import Group, Tweet

# It matches more than slugs, so that a typing error publishes nothing.
_WORD_PATTERN = re.compile(r"\s*[!\uff01](\w[\w-]*)[,.:]?\s*")


def add_word(text: str, slug: str) -> str:
    return f"!{slug} {text}"


def slug_of(tweet: Tweet) -> str:
    """Returns a group post's slug. The group's id stands in for it during an outage."""
    return group["slug"] if (group := tweet.get("group")) else tweet.get("group_id", "")


def source_of(tweet: Tweet) -> str:
    """Returns the text from which an app edits or redrafts the tweet."""
    return add_word(tweet["content"], slug) if (slug := slug_of(tweet)) else tweet["content"]


def split_group(text: str) -> tuple[str | None, str]:
    """Returns the id of the group that the first word names, and the text without that word.

    Raises `Invalid` if the site has groups, and the word names none of the user's.
    """
    match = _WORD_PATTERN.match(text)
    if not match or not (groups := accounts.list_groups()["groups"]):
        return None, text
    own_ids = {group["slug"]: group["id"] for group in groups if group["role"]}
    if (group_id := own_ids.get(match[1].lower())) is None:
        problem = f"!{match[1]} is none of your groups; correct it, or begin with another word"
        raise Invalid.of_field("status", problem)
    return group_id, text[match.end() :]


def strip_from_edit(text: str, tweet: Tweet) -> str:
    """Returns the new text without the word of the tweet's group. An edit cannot move a tweet."""
    old_word, new_word = _WORD_PATTERN.match(tweet["content"]), _WORD_PATTERN.match(text)
    if old_word and new_word and old_word[1] == new_word[1] != slug_of(tweet):
        return text  # the word is part of the stored text
    group_id, rest = split_group(text)
    if group_id not in (None, tweet.get("group_id")):
        raise Invalid.of_field("status", "cannot move to another group; delete and redraft it")
    return rest


def find_group(list_id: str) -> Group | None:
    """Returns the user's group that apps know as this list."""
    try:
        group = accounts.get_group(list_id)["group"]
    except NotFound:
        return None
    return group if group["role"] else None
