"""The composer on a draft. A thread is a draft while it is written, with one post open at a time.

Each button saves the open post, and then does what its field `do` says.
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
from common.text.length import MAX_THREAD_POSTS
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
from web.views.drafts import publish
from web.visitors import Request

# The field `opened` has the digest of the open post, or this value if the post is not stored yet.
_NEW = "new"
_OPENED = re.compile(_NEW + "|[0-9a-f]{12}")
_INHERITED = ("content_warning", "language")  # a new post copies these from the previous post
_EMPTY = "write something first"
_GONE = "That draft has been posted or deleted meanwhile. Your text is kept in this new one."
_CHANGED = (
    "This draft was changed elsewhere. Both versions are kept: remove the one you don't want."
)


@takes_files
@form_page
def edit(request: Request, draft_id: str) -> HttpResponse:
    form = request.POST or request.unsent
    if not form:
        return _open(request, tweets.get_draft(draft_id)["draft"])
    draft, attachments = _find(draft_id), uploading.list_attached(form)
    if request.method != "POST" or LOST_FILES in form:
        return _show(request, draft, form, fill_again(request, form, attachments, draft=draft))
    try:
        is_removed = form.get("do") == "remove"
        post = {"content": ""} if is_removed else read_part(request, attachments)
        destination = read_address(request)
        if draft is None:
            return _rescue(request, draft_id, post, destination)
        return _save(request, draft, post, destination)
    except Unauthenticated:
        raise
    except ServiceError as error:
        if is_part(request):
            raise
        context = fill_again(request, form, attachments, draft=draft) | {"errors": problems(error)}
        return _show(request, draft, form, context, status=422)


def begin(request: Request, part: Json, address: Address) -> HttpResponse:
    """Makes a draft of a new tweet's form."""
    return _go_on(_create(request.POST, part, address), request.POST.get("do", ""), following=1)


def _create(form: QueryDict, part: Json, destination: Address) -> Json:
    if _is_blank(part):
        raise Invalid(_EMPTY)
    with explaining(is_thread=False):
        draft: Json = tweets.save_draft(
            parts=[part],
            reply_to=destination.reply_to or None,
            visibility=destination.visibility or None,
            recipient_ids=destination.recipient_ids or None,
            idempotency_key=find_key(form, part, destination),
        )["draft"]
    return draft


def _save(request: Request, draft: Json, part: Json, destination: Address) -> HttpResponse:
    """Replaces only the post that was opened, so an outdated page overwrites no newer text."""
    form, posts = request.POST, draft["parts"]
    index, is_new = _read_place(form, len(posts)), form.get("opened") == _NEW
    submitted_posts = [] if _is_blank(part) else [part]
    stored = posts[index] if index < len(posts) else None
    replaces = stored == part or _digest(stored) == form.get("opened")
    before, after = posts[:index], posts[index + replaces :]
    new_posts = [
        *before,
        *(_without_uploads_of(before + after, version) for version in submitted_posts),
        *after,
    ]
    if not new_posts:
        raise Invalid(_EMPTY)

    with explaining(is_thread=len(new_posts) > 1), recipients.naming_refused(destination.to):
        tweets.change_draft(
            draft["id"],
            parts=new_posts,
            reply_to=destination.reply_to,
            visibility=destination.visibility or "usual",
            recipient_ids=destination.recipient_ids,
        )

    if not (replaces or is_new):
        if submitted_posts:
            messages.error(request, _CHANGED)
        return redirect(f"{page_of(draft)}?part={index}")
    action = form.get("do") or form.get("usual", "")
    if action == "post":
        return publish(
            request, draft["id"], key=find_key(form, part, destination), known=destination.to
        )
    return _go_on(draft, action, following=index + len(submitted_posts))


def _go_on(draft: Json, action: str, *, following: int) -> HttpResponse:
    """`next_index` is the index of the post after the saved post."""
    page = page_of(draft)
    if other := re.fullmatch(r"(before|after)-([0-9]{1,2})", action):
        return redirect(f"{page}?part={int(other[2]) + (following if other[1] == 'after' else 0)}")
    targets = {
        "add": f"{page}?part={following}&opened={_NEW}",
        "remove": f"{page}?part={max(following - 1, 0)}",
        "schedule": f"{page}/schedule",
    }
    return redirect(targets.get(action, list_of(draft)))


def _rescue(request: Request, draft_id: str, part: Json, destination: Address) -> HttpResponse:
    """The draft is gone: this form has posted it before, or its text needs a new draft."""
    with suppress(NotFound, Invalid):
        return publish(request, draft_id, key=find_key(request.POST, part, destination))
    if _is_blank(part):
        return redirect("/drafts")
    draft = _create(request.POST, part, destination)
    messages.error(request, _GONE)
    return redirect(page_of(draft))


def _open(request: Request, draft: Json) -> HttpResponse:
    posts, is_new = draft["parts"], request.GET.get("opened") == _NEW
    index = _read_place(request.GET, len(posts) if is_new else len(posts) - 1)
    previous = posts[max(index - 1, 0)]
    post = {name: previous.get(name, "") for name in _INHERITED} if is_new else posts[index]
    form = {"language": "", **post, "quote": post.get("quote_of")}
    visibility = None if draft["widest_visibility"] else draft["visibility"]
    form |= {"reply": draft["reply_to"], "visibility": visibility}
    context = fill(request, form, is_locked=ask_locked(request), draft=draft)
    if ids := draft["recipient_ids"]:
        context["to"] = recipients.of_ids(ids, find_users(ids))
    elif context["chosen_audience"].value == "mentioned":
        texts = [other["content"] for other in posts]
        context["to"] = recipients.of_texts(texts, context["reply_to"], request.viewer_id)
        context["has_mixed_parts"] = recipients.are_mixed(texts, context["to"])
    context |= {
        "attached": [_find_picture(draft, id) for id in post.get("media_ids", ())],
        "poll": post.get("poll"),
        "unshown": dump_unshown(request, post),
        "opening": "",
        "lost_quote": form["quote"] and not context["quoted"],
        "is_stored": True,
    }
    if _OPENED.fullmatch(request.GET.get("opened", "")):
        # The URL names an autosave, which may be older than the draft's current posts.
        return _show(request, draft, request.GET, context)
    return _show(request, draft, {"part": str(index), "opened": _digest(post)}, context)


def _show(
    request: Request, draft: Json | None, form: Json, context: Json, status: int = 200
) -> HttpResponse:
    if draft is None:
        return show(request, "compose.html", status=status, **context)
    presented_draft = present(draft, zones.choose(request))
    index, opened = _read_place(form, len(draft["parts"])), form.get("opened", "")
    before, after = (
        presented_draft["parts"][:index],
        presented_draft["parts"][index + (opened != _NEW) :],
    )
    context |= {
        "draft": presented_draft,
        "back": list_of(draft),
        "opened": opened,
        "before": before,
        "after": after,
        "is_full": len(before + after) + 1 >= MAX_THREAD_POSTS,
        "autosave": f"{draft['id']}-{_read_place(form, MAX_THREAD_POSTS)}-{opened}",
    }
    if index:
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
    media_by_id = {attachment["id"]: attachment for attachment in draft["media"]}
    try:
        attachment: Json = media_by_id.get(media_id) or media.get_media(media_id)["media"]
    except NotFound:
        return {"id": media_id}
    return attachment


def _without_uploads_of(others: list[Json], part: Json) -> Json:
    """Removes the attachments that other posts have, because an upload can be used only once."""
    if "media_ids" not in part:
        return part
    used_ids = {id for other in others for id in other.get("media_ids", ())}
    return part | {"media_ids": [id for id in part["media_ids"] if id not in used_ids]}


def _read_place(form: Json, max_index: int) -> int:
    text = form.get("part", "")
    return min(int(text), max_index) if re.fullmatch("[0-9]{1,2}", text) else 0


def _is_blank(part: Json) -> bool:
    return not any(part.get(name) for name in ("content", "media_ids", "poll", "quote_of"))


def _digest(part: Json | None) -> str:
    return sha256(orjson.dumps(part, option=orjson.OPT_SORT_KEYS)).hexdigest()[:12]
