"""Folds the display names that an earlier version has written."""

from accounts.models import User
from accounts.models.folded_names import IS_OUTDATED, fold_name
from common.database.transactions import atomic
from messaging import periodic

BATCH_SIZE = 100  # other writes of these users wait for the batch
_MAX_BATCHES = 50


@periodic.when(lambda now: User.objects.filter(IS_OUTDATED).order_by("id"))
def fold_names() -> bool:
    """Returns whether more names may be left. The relay calls it."""
    outdated_ids = User.objects.filter(IS_OUTDATED).order_by("id").values_list("id", flat=True)
    for _ in range(_MAX_BATCHES):
        if not (ids := list(outdated_ids[:BATCH_SIZE])):
            return False
        with atomic("accounts"):
            users = User.objects.lock(*ids).values()
            rows = [User(id=user.id, **fold_name(user.display_name)) for user in users]
            User.objects.bulk_update(rows, ["folded_name", "folded_from"])
    return True
