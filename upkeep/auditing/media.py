"""Checks that media rows and files match, and that tweets and profiles have current copies."""

from collections.abc import Collection, Iterator, Sequence
from itertools import batched
from typing import Any

from django.db.models import QuerySet

from accounts.models import User
from accounts.services.profile_images import refresh_profile_images
from common.file_urls import KINDS_WITHOUT_PREVIEW
from common.storage import uploads
from grpc_services.clients import accounts
from grpc_services.clients import media as client
from media import files, selectors
from media.models import NO_OWNER, Media, State
from media.services import changes, claims, pruning, remaking
from media.services.changes import BATCH_SIZE
from tweets.models import Tweet
from tweets.services import refresh_media
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages

_NO_FILE = "has no file"
_NO_PREVIEW = "has no preview"
_ONLY_PREVIEW = "has only its preview"
_DAMAGED = "has a file of the wrong size"
_NO_ROW = "has no row"
_OWNER_DELETED = "belongs to a deleted account"
_WRONG_SUSPENSION = "differs from its owner's suspension"
_WRONG_HOLDER = "has a wrong record of its use"
_UNUSED = "has a wrong record of its use: nothing shows it"
_STALE = "has an outdated copy in"
_GONE = "is gone, and still shown by"

# The content that the repair of each problem deletes. `_UNUSED` is included, because an upload is
# deleted a day after the repair has marked it as unused.
_DELETED_BY_REPAIR = {
    _NO_ROW: "files",
    _NO_FILE: "pictures",
    _OWNER_DELETED: "pictures",
    _UNUSED: "pictures",
}
_FILE_PROBLEMS = (_NO_FILE, _NO_PREVIEW, _ONLY_PREVIEW, _DAMAGED, _NO_ROW)


def find() -> Iterator[CheckedPage]:
    for rows in pages(Media.objects.exclude(state=State.REMOVED), BATCH_SIZE):
        yield CheckedPage(len(rows), _compare_rows(rows))
    for folder in (files.FOLDER, uploads.FOLDER):
        for keys in batched(files.iter_keys(folder), BATCH_SIZE):
            yield CheckedPage(0, _compare_files(keys))
    for holders in _holders():
        for page in pages(holders, BATCH_SIZE):
            yield CheckedPage(0, _compare_holders(page))


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    current_findings: list[Finding] = []
    for batch in batched(findings, BATCH_SIZE):
        rows = Media.objects.filter(id__in=[finding.id for finding in batch]).exclude(
            state=State.REMOVED
        )
        current_findings += _compare_rows(list(rows))
        current_findings += _compare_files(
            [finding.subject for finding in batch if finding.problem == _NO_ROW]
        )
        for holders in _holders():
            current_findings += _compare_holders(
                list(holders.filter(id__in=[finding.item for finding in batch]))
            )
    return current_findings


def repair(findings: Sequence[Finding]) -> None:
    for finding in findings:
        row = Media.objects.filter(id=finding.id)
        if finding.problem == _NO_ROW:
            files.delete([finding.subject])
        elif finding.problem == _WRONG_SUSPENSION:
            changes.apply_suspensions(list(row.values_list("user_id", flat=True)))
        elif finding.problem in (_WRONG_HOLDER, _UNUSED):
            claims.reconcile(row)
        elif finding.problem in (_OWNER_DELETED, _NO_FILE):
            changes.remove(row)
        elif finding.problem in (_NO_PREVIEW, _ONLY_PREVIEW):
            _remake(row.filter(state=State.READY).first(), finding.problem)
    # Copies are refreshed here, so that the repair does not depend on a running worker.
    for batch in batched(findings, BATCH_SIZE):
        ids = [finding.id for finding in batch]
        profile_images = Media.objects.filter(id__in=ids).exclude(purpose="tweet")
        refresh_media(ids)
        refresh_profile_images(
            [
                *(finding.item for finding in batch),
                *profile_images.values_list("user_id", flat=True),
            ]
        )


def _remake(media: Media | None, problem: str) -> None:
    """Recreates a lost preview from its file, or a lost file from a full-size preview.

    A smaller preview does not replace its lost file, because a backup may have the file.
    """
    if media and problem == _NO_PREVIEW:
        remaking.remake_preview(media)
    elif media and remaking.has_full_size_preview(media):
        remaking.remake_file(media)


def _deletes(finding: Finding) -> str:
    """Returns the kind of content that the repair deletes, or "".

    Abandoned uploads are exempt, because the worker deletes them anyway.
    """
    return (
        ""
        if finding.subject.startswith(uploads.FOLDER)
        else _DELETED_BY_REPAIR.get(finding.problem, "")
    )


def _holders() -> list[QuerySet[Any]]:
    return [
        Tweet.objects.exclude(media="").only("media"),
        User.objects.exclude(avatar="", header="").only("avatar", "header"),
    ]


def _compare_rows(rows: Collection[Media]) -> list[Finding]:
    if not rows:
        return []
    owner_ids = {row.user_id for row in rows} - {NO_OWNER}
    deleted_ids, hidden_ids = (
        accounts.find_deleted(owner_ids),
        accounts.find_hidden(owner_ids).user_ids,
    )
    existing_ids, uses = owner_ids - deleted_ids, selectors.find_uses(rows)
    findings = []
    for row in rows:
        use = uses.get(row.id)
        problems = {
            _OWNER_DELETED: row.user_id in deleted_ids,
            _WRONG_SUSPENSION: row.user_id in existing_ids
            and row.is_hidden != (row.user_id in hidden_ids),
            _WRONG_HOLDER if use and (use.holder_id or use.former_holder_id) else _UNUSED: (
                use and not row.claimed_at and not _is_recorded(use, row)
            ),
        }
        findings += [
            Finding(f"picture {row.id}", text, row.id) for text in problems if problems[text]
        ]
        if row.state == State.READY:
            findings += _find_lost_files(row)
    return findings


def _is_recorded(use: selectors.Use, media: Media) -> bool:
    """Returns whether the row records this use.

    A row whose holder was recorded by data format 4 may also have an outdated `former_holder_id`.
    """
    if use.holder_id or media.holder_id:
        return use.holder_id == media.holder_id
    return use.former_holder_id == media.former_holder_id


def _find_lost_files(media: Media) -> list[Finding]:
    subject, size = f"picture {media.id}", files.find_size(media.file_key)
    preview_size = files.find_size(media.preview_key) if media.preview_key else None
    remedy = f"(copy {media.file_key} from a backup, or remove the picture in the admin)"
    if size == media.file_bytes:
        is_whole = media.kind in KINDS_WITHOUT_PREVIEW or preview_size == media.preview_bytes
        return [] if is_whole else [Finding(subject, _NO_PREVIEW, media.id)]
    if size is not None:
        return [Finding(subject, _DAMAGED, media.id, detail=remedy)]
    if preview_size is None:
        detail = f"(copy {media.file_key} from a backup before a repair)" if media.name else ""
        return [Finding(subject, _NO_FILE, media.id, detail=detail)]
    detail = "" if remaking.has_full_size_preview(media) else remedy
    return [Finding(subject, _ONLY_PREVIEW, media.id, detail=detail)]


def _compare_files(keys: Collection[str]) -> list[Finding]:
    """Finds files that no row refers to.

    A row refers to its file from before the file is saved until after it is deleted, so work in
    progress is not reported.
    """
    upload_keys = {key for key in keys if key.startswith(uploads.FOLDER)}
    orphans = filter(files.exists, set(keys) - upload_keys - pruning.find_referenced(keys))
    return [Finding(key, _NO_ROW) for key in (*orphans, *pruning.find_abandoned(upload_keys))]


def _compare_holders(holders: Collection[Tweet | User]) -> list[Finding]:
    copies = [
        (holder.id, copy)
        for holder in holders
        for column in (
            [holder.media] if isinstance(holder, Tweet) else [holder.avatar, holder.header]
        )
        for copy in client.load(column)
    ]
    attachments = {
        attachment.id: attachment
        for attachment in selectors.get_attachments([copy.id for _, copy in copies])
    }
    return [
        Finding(
            f"picture {copy.id}", _STALE if copy.id in attachments else _GONE, copy.id, holder_id
        )
        for holder_id, copy in copies
        if copy != attachments.get(copy.id)
    ]


CHECK = Check(
    name="media",
    unit="pictures",
    count=Media.objects.count,
    find=find,
    recheck=recheck,
    repair=repair,
    waits_for=lambda finding: [] if finding.problem in _FILE_PROBLEMS else ["media", "tweets"],
    deletes=_deletes,
    paired_with="storage",
)
