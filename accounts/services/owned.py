"""Locking and idempotent creation, shared by muted words, lists and the admin's forms."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from hashlib import sha256

import orjson
from django.db.models import QuerySet

from accounts import permissions
from accounts.models import User
from accounts.models.owned import Keyed, Owned
from common.database.transactions import atomic, with_new_id
from common.idempotency import check_key, reused_key


@contextmanager
def locked_owner(user_id: int) -> Iterator[None]:
    """Opens a transaction and locks the user, so concurrent writes cannot exceed a quota."""
    with atomic("accounts"):
        permissions.use_account.check(User.objects.lock(user_id).get(user_id))
        yield


def identify_request[Row: Keyed](row: Row, *, key: str | None, request: object) -> Row:
    """Notes in the unsaved row which request creates it."""
    if key is not None:
        check_key(key)
        row.idempotency_key = key
        row.request_digest = sha256(orjson.dumps(request)).hexdigest()
    return row


def find_earlier[Row: Keyed](row: Row, *, among: QuerySet[Row]) -> Row | None:
    """Returns the row that the same request has created. The caller holds `locked_owner`."""
    if not row.idempotency_key:
        return None
    earlier_row = among.filter(idempotency_key=row.idempotency_key).first()
    if earlier_row and earlier_row.request_digest != row.request_digest:
        raise reused_key()
    return earlier_row


def create_once[Row: Owned](
    row: Row, *, key: str | None, request: object, admit: Callable[[Row], None]
) -> Row:
    """Inserts the row, or returns the row already created with the same idempotency key.

    `admit` runs in the transaction before a row is inserted, and may refuse it.
    """
    model = type(row)
    identify_request(row, key=key, request=request)

    def write(id: int) -> Row:
        with locked_owner(row.user_id):
            user_rows = model._base_manager.filter(user_id=row.user_id)
            if earlier_row := find_earlier(row, among=user_rows):
                return earlier_row
            row.id = id
            admit(row)
            row.save(force_insert=True)
            return row

    return with_new_id(write, model=model)
