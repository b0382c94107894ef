"""The pictures in the form that edits a tweet."""

from django.http import QueryDict

from hydration.shapes import Json
from media import operations as media
from tweets import operations as tweets
from web import uploading
from web.visitors import Request


def list_rows(tweet: Json, typed: QueryDict) -> list[Json]:
    """The rows of attachments.html. A form without `lists_media` only describes the pictures."""
    present = {one["id"]: one for one in tweet["media"]}
    attached = uploading.list_attached(typed)
    if "lists_media" not in typed:
        alts = {one["id"]: one["alt"] for one in attached}
        return [one | {"alt": alts.get(id, one["alt"])} for id, one in present.items()]
    return [
        (present.get(one["id"]) or {"preview_url": uploading.find_preview(one["id"])}) | one
        for one in _in_chosen_order(attached, typed)
    ]


def prepare(request: Request, tweet: Json, rows: list[Json]) -> Json:
    """Appends the form's files to `rows`. Returns the arguments of the edit that concern media."""
    if "lists_media" not in request.POST:
        return {}
    try:
        uploading.attach_files(request, rows)
    finally:
        for row in rows:
            if "preview_url" not in row:
                row["preview_url"] = uploading.find_preview(row["id"])
    ids, present = [row["id"] for row in rows], [one["id"] for one in tweet["media"]]
    uploading.describe([row for row in rows if row["id"] not in present])
    changes: Json = {"media_ids": ids} if ids != present else {}
    if rows and ("sensitive" in request.POST) != tweet["sensitive"]:
        changes["sensitive"] = not tweet["sensitive"]
    return changes


def describe(tweet: Json, rows: list[Json]) -> None:
    """Saves the changed descriptions. The edit shows them at once, before the worker would."""
    alts = {row["id"]: row["alt"] for row in rows}
    changed = [one["id"] for one in tweet["media"] if alts.get(one["id"], one["alt"]) != one["alt"]]
    for id in changed:
        media.update_media(id, alt=alts[id])
    if changed:
        tweets.edit(tweet["id"], content_warning=tweet["content_warning"])


def _in_chosen_order(attached: list[Json], typed: QueryDict) -> list[Json]:
    """Without scripts, each row has a position. A picture that was moved there pushes the other."""
    pairs = zip(typed.getlist("media_id"), typed.getlist("media_place"), strict=False)
    keys = {id: (place, -index) for index, (id, place) in enumerate(pairs)}
    return sorted(attached, key=lambda one: keys.get(one["id"], ("", 0)))
