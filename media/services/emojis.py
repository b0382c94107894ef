"""Keeps the images of other servers' custom emoji: see `grpc_services.clients.emojis`."""

from collections.abc import Collection
from datetime import timedelta

from django.db.models import QuerySet
from django.utils import timezone

from common.errors import Unavailable
from common.ids import new_id
from media import files, processing
from media.models import EMOJI_PURPOSE, NO_OWNER, Media, State
from media.selectors import select_emojis
from media.services.changes import BATCH_SIZE, remove
from media.services.remote_uploads import decoder_slot
from media.services.storing import in_progress, store

# An image counts as unused this long after the last post or profile with it has arrived.
LIFETIME = timedelta(days=365)


def renew(keys: Collection[str]) -> set[str]:
    rows, unused_since = select_emojis(keys), timezone.now() + LIFETIME
    # A popular image is written only once a day. Its host is not suspended, or nobody would ask.
    rows.filter(state=State.READY, unused_since__lt=unused_since - timedelta(days=1)).update(
        unused_since=unused_since, is_hidden=False
    )
    return set(rows.values_list("idempotency_key", flat=True))


def upload(image: bytes, *, key: str, host: str) -> None:
    """Writes the key last, so that an interrupted upload is repeated, and its row is pruned."""
    if select_emojis([key]).exists():
        return
    with files.work_folder() as folder:
        (source := folder / "source").write_bytes(image)
        try:
            with decoder_slot():
                result = processing.process(source, folder, purpose=EMOJI_PURPOSE)
        except processing.Refused:
            result = None
        except processing.Busy as error:
            raise Unavailable(str(error)) from None
        row = Media.objects.create(
            id=new_id(),
            user_id=NO_OWNER,
            purpose=EMOJI_PURPOSE,
            kind="image",
            host=host,
            is_remote=True,
            state=State.PROCESSING,
            unused_since=timezone.now(),
        )
        if isinstance(result, processing.Processed):
            values = store(row, result) | {"unused_since": timezone.now() + LIFETIME}
        else:
            values = {"state": State.FAILED}
    in_progress(row).update(idempotency_key=key, **values)


def set_hidden(hosts: Collection[str], *, is_hidden: bool) -> None:
    _select_of_hosts(hosts).exclude(is_hidden=is_hidden).update(is_hidden=is_hidden)


def evict_some(hosts: Collection[str]) -> list[int]:
    ids = list(_select_of_hosts(hosts).values_list("id", flat=True)[:BATCH_SIZE])
    remove(Media.objects.filter(id__in=ids))
    return ids


def _select_of_hosts(hosts: Collection[str]) -> QuerySet[Media]:
    return Media.objects.filter(purpose=EMOJI_PURPOSE, host__in=hosts).exclude(state=State.REMOVED)
