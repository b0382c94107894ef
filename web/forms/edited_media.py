"""The attachments in the form that edits a tweet."""

from django.http import QueryDict

from hydration.shapes import Json
from media import operations as media
from operations.json_types import Tweet
from tweets import operations as tweets
from web.forms import uploading
from web.visitors import Request


def list_rows(tweet: Tweet, form: QueryDict) -> list[Json]:
    """Returns the attachments of the edit form, as rows for attachments.html."""
    if not form:
        return [dict(attachment) for attachment in tweet["media"]]
    current_by_id = {attachment["id"]: attachment for attachment in tweet["media"]}
    return [
        (current_by_id.get(attachment["id"]) or uploading.find_preview_and_name(attachment["id"]))
        | attachment
        for attachment in _in_chosen_order(uploading.list_attachments(form), form)
    ]


def upload_rows(request: Request) -> uploading.UploadedFiles:
    """Uploads the edit form's files. The result's attachments are rows for attachments.html."""
    uploaded = uploading.upload_files(request)
    rows = [
        attachment | uploading.find_preview_and_name(attachment["id"])
        for attachment in uploaded.attachments
    ]
    return uploading.UploadedFiles(rows, uploaded.errors)


def read_changes(request: Request, tweet: Tweet, rows: list[Json]) -> Json:
    """Returns the media arguments for `tweets.edit`, and saves the alt texts of new attachments."""
    ids, current_ids = (
        [row["id"] for row in rows],
        [attachment["id"] for attachment in tweet["media"]],
    )
    uploading.save_alt_texts([row for row in rows if row["id"] not in current_ids])
    changes: Json = {"media_ids": ids} if ids != current_ids else {}
    if rows and ("sensitive" in request.POST) != tweet["sensitive"]:
        changes["sensitive"] = not tweet["sensitive"]
    return changes


def save_alt_texts(tweet: Tweet, rows: list[Json]) -> None:
    """Saves the changed alt texts of the tweet's attachments.

    An otherwise empty edit then copies them into the tweet, without waiting for the worker.
    """
    alts = {row["id"]: row["alt"] for row in rows}
    changed_ids = [
        attachment["id"]
        for attachment in tweet["media"]
        if alts.get(attachment["id"], attachment["alt"]) != attachment["alt"]
    ]
    for id in changed_ids:
        media.update_media(id, alt=alts[id])
    if changed_ids:
        tweets.edit(tweet["id"], content_warning=tweet["content_warning"])


def _in_chosen_order(attachments: list[Json], form: QueryDict) -> list[Json]:
    """Sorts by the positions chosen without JavaScript. In a tie, the later row comes first."""
    pairs = zip(form.getlist("media_id"), form.getlist("media_place"), strict=False)
    # The positions are texts, so they are padded to put "10" after "9".
    keys = {id: (position.zfill(2), -index) for index, (id, position) in enumerate(pairs)}
    return sorted(attachments, key=lambda attachment: keys.get(attachment["id"], ("", 0)))
