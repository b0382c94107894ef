"""The rules for moving accounts. `accounts.permissions` exports them."""

from django.template.defaultfilters import pluralize

from common.errors import Conflict, Invalid
from common.permissions import Decision, Rule


@Rule
def use_moving(*, federates: bool) -> Decision:
    return federates or Invalid('to move, turn on "Share with other servers" in the settings')


@Rule
def add_one_more_alias(*, num_aliases: int, limit: int) -> Decision:
    message = f"exceeds the limit of {limit} old accounts; remove one first"
    return num_aliases < limit or Invalid.of_field("user_id", message)


@Rule
def move_again(*, days_to_wait: int) -> Decision:
    wait = f"{days_to_wait} day{pluralize(days_to_wait)}"
    return days_to_wait <= 0 or Conflict(f"this account has moved, and can move again in {wait}")


@Rule
def receive_followers(*, is_available: bool, has_moved: bool) -> Decision:
    """Decides whether an account can be the target of a move."""
    if not is_available:
        return Invalid.of_field("user_id", "is suspended or cannot be reached; choose another")
    message = "has moved itself; remove its notice of that move first, or choose another"
    return not has_moved or Invalid.of_field("user_id", message)


@Rule
def move_to(*, is_fresh: bool, has_alias: bool) -> Decision:
    """Requires the target's recent consent to a local user's move."""
    if not is_fresh:
        return Invalid.of_field("user_id", "was not read recently; look it up again first")
    message = "does not name this account as an alias; add the alias there, and try again"
    return has_alias or Invalid.of_field("user_id", message)


@Rule
def delete_after_move(*, is_moving: bool) -> Decision:
    message = "your followers are still being moved; try again in a few minutes"
    return not is_moving or Conflict(message)


@Rule
def follow_unmoved(*, new_name: str) -> Decision:
    message = f"has moved to @{new_name}; follow the new one"
    return not new_name or Invalid.of_field("following_id", message)
