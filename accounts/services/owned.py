"""Locking and idempotent creation, shared by the code that writes muted words and lists."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from hashlib import sha256

import orjson

from accounts import permissions
from accounts.models import User
from accounts.models.owned import Owned
from common.database.transactions import atomic, with_new_id
from common.idempotency import check_key, reused_key


@contextmanager
def locked_owner(user_id: int) -> Iterator[None]:
    """Opens a transaction and locks the user, so concurrent writes cannot exceed a quota."""
    with atomic("accounts"):
        permissions.use_account.check(User.objects.lock(user_id).get(user_id))
        yield


def create_once[Row: Owned](
    row: Row, *, key: str | None, request: object, admit: Callable[[Row], None]
) -> Row:
    """Inserts the row, or returns the row already created with the same idempotency key.

    `admit` runs in the transaction before a row is inserted, and may refuse it.
    """
    model = type(row)
    if key is not None:
        check_key(key)
        row.idempotency_key = key
        row.request_digest = sha256(orjson.dumps(request)).hexdigest()

    def write(id: int) -> Row:
        with locked_owner(row.user_id):
            user_rows = model._base_manager.filter(user_id=row.user_id)
            if key and (existing_row := user_rows.filter(idempotency_key=key).first()):
                if existing_row.request_digest != row.request_digest:
                    raise reused_key()
                return existing_row
            row.id = id
            admit(row)
            row.save(force_insert=True)
            return row

    return with_new_id(write, model=model)
