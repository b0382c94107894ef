"""Reads the members whom a search must not match. Remote posts are not searched anyway."""

from accounts.models import Block, User

# Elasticsearch takes 65,536 values in one condition. Beyond this limit for each of three lists, the
# hits are still left out of the results, but `total` counts them.
MAX_IDS = 20_000


def list_hiding_ids() -> list[int]:
    users = User.objects.local().filter(hides_from_search=True)
    return list(users.order_by("id").values_list("id", flat=True)[:MAX_IDS])


def list_block_party_ids(user_id: int) -> list[int]:
    """Returns the members who block the user, and those whom the user blocks."""
    blockers = Block.objects.filter(target_id=user_id, user__handle=None)
    blocked = Block.objects.filter(user_id=user_id, target__handle=None)
    return [
        *blockers.values_list("user_id", flat=True)[:MAX_IDS],
        *blocked.values_list("target_id", flat=True)[:MAX_IDS],
    ]
