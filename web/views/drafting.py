"""The composer on a draft. A thread is a draft while it is written, with one part open at a time.

Each button saves the open part, and then does what its field `do` says.
"""

import re
from contextlib import suppress
from hashlib import sha256

import orjson
from django.contrib import messages
from django.http import HttpResponse, QueryDict
from django.shortcuts import redirect

from common.errors import Invalid, NotFound, ServiceError, Unauthenticated
from common.http.multipart import takes_files
from common.text.length import MAX_PARTS
from hydration.shapes import Json
from media import operations as media
from tweets import operations as tweets
from web import recipients, uploading, zones
from web.composer_form import (
    Address,
    ask_locked,
    dump_unshown,
    fill,
    fill_again,
    find_key,
    read_address,
    read_part,
)
from web.drafts import explaining, list_of, page_of, present
from web.lookups import find_users
from web.pages import is_part, problems, show
from web.unsent import LOST_FILES, form_page
from web.views.drafts import post
from web.visitors import Request

_NEW = "new"  # the field `opened` of a part that is not stored yet; others have their digest
_OPENED = re.compile(_NEW + "|[0-9a-f]{12}")
_INHERITED = ("content_warning", "language")  # by a new part
_EMPTY = "write something first"
_GONE = "That draft has been posted or deleted meanwhile. Your text is kept in this new one."
_CHANGED = (
    "This draft was changed elsewhere. Both versions are kept: remove the one you don't want."
)


@takes_files
@form_page
def edit(request: Request, draft_id: str) -> HttpResponse:
    said = request.POST or request.unsent
    if not said:
        return _open(request, tweets.get_draft(draft_id)["draft"])
    draft, attached = _find(draft_id), uploading.list_attached(said)
    if request.method != "POST" or LOST_FILES in said:
        return _show(request, draft, said, fill_again(request, said, attached, draft=draft))
    try:
        is_removed = said.get("do") == "remove"
        part = {"content": ""} if is_removed else read_part(request, attached)
        address = read_address(request)
        if draft is None:
            return _rescue(request, draft_id, part, address)
        return _save(request, draft, part, address)
    except Unauthenticated:
        raise
    except ServiceError as error:
        if is_part(request):
            raise
        context = fill_again(request, said, attached, draft=draft) | {"errors": problems(error)}
        return _show(request, draft, said, context, status=422)


def begin(request: Request, part: Json, address: Address) -> HttpResponse:
    """Makes a draft of a new tweet's form."""
    return _go_on(_create(request.POST, part, address), request.POST.get("do", ""), following=1)


def _create(said: QueryDict, part: Json, address: Address) -> Json:
    if _is_blank(part):
        raise Invalid(_EMPTY)
    with explaining(is_thread=False):
        draft: Json = tweets.save_draft(
            parts=[part],
            reply_to=address.reply_to or None,
            visibility=address.visibility or None,
            recipient_ids=address.recipient_ids or None,
            idempotency_key=find_key(said, part, address),
        )["draft"]
    return draft


def _save(request: Request, draft: Json, part: Json, address: Address) -> HttpResponse:
    """Replaces only the part that was opened, so an outdated page overwrites no newer text."""
    said, parts = request.POST, draft["parts"]
    place, is_new = _read_place(said, len(parts)), said.get("opened") == _NEW
    typed = [] if _is_blank(part) else [part]
    stored = parts[place] if place < len(parts) else None
    replaces = stored == part or _digest(stored) == said.get("opened")
    before, after = parts[:place], parts[place + replaces :]
    changed = [*before, *(_without_uploads_of(before + after, one) for one in typed), *after]
    if not changed:
        raise Invalid(_EMPTY)

    with explaining(is_thread=len(changed) > 1), recipients.naming_refused(address.to):
        tweets.change_draft(
            draft["id"],
            parts=changed,
            reply_to=address.reply_to,
            visibility=address.visibility or "usual",
            recipient_ids=address.recipient_ids,
        )

    if not (replaces or is_new):
        if typed:
            messages.error(request, _CHANGED)
        return redirect(f"{page_of(draft)}?part={place}")
    action = said.get("do") or said.get("usual", "")
    if action == "post":
        return post(request, draft["id"], key=find_key(said, part, address), known=address.to)
    return _go_on(draft, action, following=place + len(typed))


def _go_on(draft: Json, action: str, *, following: int) -> HttpResponse:
    """`following` is the index behind the saved part."""
    page = page_of(draft)
    if other := re.fullmatch(r"(before|after)-([0-9]{1,2})", action):
        return redirect(f"{page}?part={int(other[2]) + (following if other[1] == 'after' else 0)}")
    targets = {
        "add": f"{page}?part={following}&opened={_NEW}",
        "remove": f"{page}?part={max(following - 1, 0)}",
        "schedule": f"{page}/schedule",
    }
    return redirect(targets.get(action, list_of(draft)))


def _rescue(request: Request, draft_id: str, part: Json, address: Address) -> HttpResponse:
    """The draft is gone: this form has posted it before, or its text needs a new draft."""
    with suppress(NotFound, Invalid):
        return post(request, draft_id, key=find_key(request.POST, part, address))
    if _is_blank(part):
        return redirect("/drafts")
    draft = _create(request.POST, part, address)
    messages.error(request, _GONE)
    return redirect(page_of(draft))


def _open(request: Request, draft: Json) -> HttpResponse:
    parts, is_new = draft["parts"], request.GET.get("opened") == _NEW
    place = _read_place(request.GET, len(parts) if is_new else len(parts) - 1)
    previous = parts[max(place - 1, 0)]
    part = {name: previous.get(name, "") for name in _INHERITED} if is_new else parts[place]
    said = {"language": "", **part, "quote": part.get("quote_of")}
    chosen = None if draft["widest_visibility"] else draft["visibility"]
    said |= {"reply": draft["reply_to"], "visibility": chosen}
    context = fill(request, said, is_locked=ask_locked(request), draft=draft)
    if ids := draft["recipient_ids"]:
        context["to"] = recipients.of_ids(ids, find_users(ids))
    elif context["chosen_audience"].value == "mentioned":
        texts = [one["content"] for one in parts]
        context["to"] = recipients.of_texts(texts, context["reply_to"], request.viewer_id)
        context["has_mixed_parts"] = recipients.are_mixed(texts, context["to"])
    context |= {
        "attached": [_find_picture(draft, id) for id in part.get("media_ids", ())],
        "poll": part.get("poll"),
        "unshown": dump_unshown(request, part),
        "opening": "",
        "lost_quote": said["quote"] and not context["quoted"],
        "is_stored": True,
    }
    if _OPENED.fullmatch(request.GET.get("opened", "")):
        # The address names an autosave, which may be older than the draft's present parts.
        return _show(request, draft, request.GET, context)
    return _show(request, draft, {"part": str(place), "opened": _digest(part)}, context)


def _show(
    request: Request, draft: Json | None, said: Json, context: Json, status: int = 200
) -> HttpResponse:
    if draft is None:
        return show(request, "compose.html", status=status, **context)
    shown = present(draft, zones.choose(request))
    place, opened = _read_place(said, len(draft["parts"])), said.get("opened", "")
    before, after = shown["parts"][:place], shown["parts"][place + (opened != _NEW) :]
    context |= {
        "draft": shown,
        "back": list_of(draft),
        "opened": opened,
        "before": before,
        "after": after,
        "is_full": len(before + after) + 1 >= MAX_PARTS,
        "autosave": f"{draft['id']}-{_read_place(said, MAX_PARTS)}-{opened}",
    }
    if place:
        context["label"] = "Continue your thread"
    return show(request, "draft.html", status=status, **context)


def _find(draft_id: str) -> Json | None:
    try:
        draft: Json = tweets.get_draft(draft_id)["draft"]
    except NotFound:
        return None
    return draft


def _find_picture(draft: Json, media_id: str) -> Json:
    """Raises `Unavailable` while media is down: saving the form would erase the description."""
    known = {one["id"]: one for one in draft["media"]}
    try:
        picture: Json = known.get(media_id) or media.get_media(media_id)["media"]
    except NotFound:
        return {"id": media_id}
    return picture


def _without_uploads_of(others: list[Json], part: Json) -> Json:
    """Two versions of a part can't both have a picture."""
    if "media_ids" not in part:
        return part
    taken = {id for other in others for id in other.get("media_ids", ())}
    return part | {"media_ids": [id for id in part["media_ids"] if id not in taken]}


def _read_place(said: Json, most: int) -> int:
    text = said.get("part", "")
    return min(int(text), most) if re.fullmatch("[0-9]{1,2}", text) else 0


def _is_blank(part: Json) -> bool:
    return not any(part.get(name) for name in ("content", "media_ids", "poll", "quote_of"))


def _digest(part: Json | None) -> str:
    return sha256(orjson.dumps(part, option=orjson.OPT_SORT_KEYS)).hexdigest()[:12]
