"""Moderators' removals. The owner of a removed upload cannot upload the same file again.

A ban identifies a file by its digest, so it does not recognize a copy that was changed in any way.
"""

from collections.abc import Collection, Sequence
from contextlib import suppress
from itertools import batched

from django.db.models import Q, QuerySet

from common.database.transactions import atomic
from common.storage.checksums import hash_file
from grpc_services.domain.link_previews import key_of
from media import files, permissions
from media.models import LINK_PURPOSE, Ban, LinkBan, Media
from media.services.changes import BATCH_SIZE, remove
from messaging.staff import RemovedItem, publish_removals


def remove_and_ban(media_ids: Collection[int]) -> None:
    """Removes and bans the uploads, and their owners' copies of the same files. It is idempotent.

    It ignores the images of link previews, because other users' tweets share them.
    """
    for batch in batched(media_ids, BATCH_SIZE):
        uploads = list(Media.objects.filter(id__in=batch).exclude(purpose=LINK_PURPOSE))
        ids = [upload.id for upload in uploads]
        Ban.objects.bulk_create(
            (
                Ban(id=upload.id, user_id=upload.user_id, upload_digest=upload.upload_digest)
                for upload in uploads
            ),
            ignore_conflicts=True,
        )
        lifted_ids = set(
            Ban.objects.filter(id__in=ids, is_lifted=True).values_list("id", flat=True)
        )
        is_same_file = Q(id__in=ids)
        for upload in uploads:
            if upload.upload_digest and upload.id not in lifted_ids:
                is_same_file |= Q(user_id=upload.user_id, upload_digest=upload.upload_digest)
        copies = Media.objects.filter(is_same_file)
        if any(upload.is_remote for upload in uploads):  # their posts ask `find_banned`
            rows = copies.filter(is_remote=True).values_list("id", "user_id")
            Ban.objects.bulk_create(
                (Ban(id=id, user_id=user_id) for id, user_id in rows), ignore_conflicts=True
            )
        remove(copies)


def find_banned(media_ids: Collection[int]) -> set[int]:
    """Includes lifted bans, because their uploads stay removed."""
    return set(Ban.objects.filter(id__in=media_ids).values_list("id", flat=True))


def remove_as_staff(rows: QuerySet[Media], *, moderator: str) -> None:
    """Removes uploads from the admin. The moderation service logs it and notifies the owners."""
    with atomic("media"):
        removed_items = [RemovedItem(*row) for row in rows.values_list("id", "user_id")]
        publish_removals("remove_media", removed_items, moderator=moderator, service="media")
        remove_and_ban([upload.id for upload in removed_items])


def lift(media_ids: Collection[int]) -> None:
    """Lifts the bans. The uploads stay removed, but their owners may upload the files again."""
    Ban.objects.bulk_create(
        (Ban(id=id, user_id=0, is_lifted=True) for id in media_ids), ignore_conflicts=True
    )
    Ban.objects.filter(id__in=media_ids).update(is_lifted=True)


def ban_links(keys: Collection[str], *, action_id: int, is_lifted: bool) -> None:
    """Bans these links' previews, or lifts the ban: see `grpc_services.clients.enforcement`."""
    bans = (LinkBan(key=key, action_id=action_id, is_lifted=is_lifted) for key in keys)
    LinkBan.objects.bulk_create(bans, ignore_conflicts=True)
    if is_lifted:
        LinkBan.objects.filter(key__in=keys, action_id=action_id).update(is_lifted=True)


def without_banned(urls: Sequence[str]) -> list[str]:
    bans = LinkBan.objects.filter(key__in=[key_of(url) for url in urls], is_lifted=False)
    banned_keys = set(bans.values_list("key", flat=True))
    return [url for url in urls if key_of(url) not in banned_keys]


def check_file(digest: str, *, user_id: int) -> None:
    permissions.upload_file.check(is_banned=is_banned(digest, user_id=user_id))


def is_banned(digest: str, *, user_id: int) -> bool:
    bans = Ban.objects.filter(Q(upload_digest=digest) | Q(file_digest=digest), user_id=user_id)
    return bans.filter(is_lifted=False).exists()


def add_file_digests(media_ids: Collection[int]) -> None:
    """Adds the digest of each banned upload's processed file to its ban.

    The worker calls this before it deletes the files.
    """
    incomplete_bans = Ban.objects.filter(id__in=media_ids, file_digest="", is_lifted=False)
    for media in Media.objects.filter(id__in=incomplete_bans.values("id")).exclude(file_key=""):
        with suppress(FileNotFoundError), files.work_folder() as folder:
            digest = hash_file(files.fetch(media.file_key, folder))
            # Removes the copies that were uploaded since the ban.
            remove(Media.objects.filter(user_id=media.user_id, upload_digest=digest))
            incomplete_bans.filter(id=media.id).update(file_digest=digest)
