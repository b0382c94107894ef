"""Groups for apps, which do not know them: a group post's text begins with `!slug`.

Without that word, *Delete and redraft* would send the post to its author's followers.
"""

import re

from accounts import operations as accounts
from common.errors import Invalid, NotFound
from hydration.shapes import Json
from operations.json_types import Group, Tweet

# It matches more than slugs, so that a typing error publishes nothing.
# Keyboards may put an invisible mark of direction before it.
_WORD_PATTERN = re.compile(
    r"[\s\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]*[!\uff01](\w[\w-]*)[,.:]?\s*"
)
_MISPLACED_PATTERN = re.compile(r"(?:^\W*[!\uff01]\s+|(?<!\w)[!\uff01])(\w[\w-]*)")


def add_word(text: str, slug: str) -> str:
    return f"!{slug} {text}"


def slug_of(tweet: Tweet) -> str:
    """Returns a group post's slug. The group's id stands in for it during an outage."""
    return group["slug"] if (group := tweet.get("group")) else tweet.get("group_id", "")


def source_of(tweet: Tweet) -> str:
    """Returns the text from which an app edits or redrafts the tweet."""
    return add_word(tweet["content"], slug) if (slug := slug_of(tweet)) else tweet["content"]


def choose_group(post: Json, parent: Tweet | None, *, is_direct: bool) -> tuple[str | None, str]:
    """Returns the id of a new post's group, and its text without the group's word."""
    group_id, text = _split_group(post["content"])
    if group_id and is_direct:
        raise Invalid.of_field("visibility", "cannot be direct in a status for a group")
    if parent and group_id not in (None, parent.get("group_id")):
        raise Invalid.of_field("status", "cannot name a group that the answered status is not in")
    group_id = parent.get("group_id") if parent else group_id
    if not (group_id or is_direct):
        _refuse_misplaced_word(text, post.get("content_warning", ""))
    return group_id, text


def _split_group(text: str) -> tuple[str | None, str]:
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


def _refuse_misplaced_word(*texts: str) -> None:
    """Raises `Invalid` if a status outside any group names one of the user's groups."""
    words = {word.lower() for text in texts for word in _MISPLACED_PATTERN.findall(text)}
    if not (words and accounts.get_cached_site_profile().has_groups):
        return
    for group in accounts.list_own_groups()["groups"]:
        if group["slug"] in words:
            problem = (
                f"must begin with !{group['slug']} to reach that group; otherwise remove the !"
            )
            raise Invalid.of_field("status", problem)


def strip_from_edit(text: str, tweet: Tweet) -> str:
    """Returns the new text without the word of the tweet's group. An edit cannot move a tweet."""
    old_word, new_word = _WORD_PATTERN.match(tweet["content"]), _WORD_PATTERN.match(text)
    if old_word and new_word and old_word[1] == new_word[1] != slug_of(tweet):
        return text  # the word is part of the stored text
    group_id, rest = _split_group(text)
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
