"""Reads whose tweets a search may match."""

from collections.abc import Collection

from accounts.models import Block, User

# Elasticsearch takes 65,536 values in one condition. Beyond this limit for each of three lists, the
# hits are still left out of the results, but `total` counts them.
MAX_IDS = 20_000


def find_indexable(user_ids: Collection[int]) -> set[int]:
    people = User.objects.filter(id__in=user_ids, handle__isnull=False, hides_from_search=False)
    return set(people.values_list("id", flat=True))


def list_hiding_ids() -> list[int]:
    """Leaves out remote people, because the index lacks the posts of those who hide."""
    users = User.objects.local().filter(hides_from_search=True)
    return list(users.order_by("id").values_list("id", flat=True)[:MAX_IDS])


def list_block_party_ids(user_id: int) -> list[int]:
    """Returns the users who block the user, and those whom the user blocks."""
    blockers = Block.objects.filter(target_id=user_id)
    blocked = Block.objects.filter(user_id=user_id)
    return [
        *blockers.values_list("user_id", flat=True)[:MAX_IDS],
        *blocked.values_list("target_id", flat=True)[:MAX_IDS],
    ]
