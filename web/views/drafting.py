"""The views for editing a draft in the composer.

A thread is stored as a draft while it is being written, and the form edits one post at a time. Each
submit button saves that post, and then performs the action in the form field `do`.
"""

import re
from contextlib import suppress

from django.contrib import messages
from django.http import HttpResponse, QueryDict
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, gettext_noop

from common.errors import Invalid, NotFound, ServiceError, Unauthenticated
from common.http.multipart import takes_files
from common.text.length import MAX_THREAD_POSTS
from hydration.shapes import Json
from media import operations as media
from tweets import operations as tweets
from web import zones
from web.forms import draft_parts, recipients, uploading
from web.forms.composer_form import (
    Destination,
    dump_hidden_attributes,
    fetch_defaults,
    form_context,
    make_idempotency_key,
    read_destination,
    read_post,
    resubmission_context,
)
from web.forms.drafts import draft_list_url, draft_url, explaining_errors, present
from web.forms.unsent import LOST_FILES_FIELD, form_page, submitted_or_saved_form
from web.lookups import fetch_mentioned, find_users
from web.pages.errors import sentences_by_field
from web.pages.rendering import is_partial, render_page
from web.views.drafts import publish
from web.visitors import Request

# A new post copies these fields from the previous post.
_INHERITED_FIELDS = ("content_warning", "language", "quote_policy")
_EMPTY_MESSAGE = gettext_noop("write something first")
_GONE_MESSAGE = gettext_lazy(
    "That draft has been posted or deleted meanwhile. Your text is kept in this new one."
)
_CONFLICT_MESSAGE = gettext_lazy(
    "This draft was changed elsewhere. Both versions are kept: remove the one you don't want."
)
_AUDIENCE_MESSAGE = gettext_lazy(
    "This draft's audience was changed elsewhere, and stays as it was chosen there. Check it."
)


@takes_files
@form_page
def edit(request: Request, draft_id: str) -> HttpResponse:
    form = submitted_or_saved_form(request)
    if not form:
        return _open(request, tweets.get_draft(draft_id)["draft"])
    draft, attachments = _find_draft(draft_id), uploading.list_attachments(form)
    if request.method != "POST" or LOST_FILES_FIELD in form:
        return _render_draft(
            request, draft, form, resubmission_context(request, form, attachments, draft=draft)
        )
    try:
        if form.get("do") == "remove":
            post: Json = {"content": ""}
        else:
            uploaded = uploading.upload_files(request)
            attachments += uploaded.attachments
            uploaded.raise_first_error()
            post = read_post(request, attachments)
        destination = read_destination(request)
        if destination.may_leave_site:
            fetch_mentioned(post["content"])
        if draft is None:
            return _handle_missing_draft(request, draft_id, post, destination)
        return _save(request, draft, post, destination)
    except Unauthenticated:
        raise
    except ServiceError as error:
        if is_partial(request):
            raise
        context = resubmission_context(request, form, attachments, draft=draft) | {
            "errors": sentences_by_field(error)
        }
        return _render_draft(request, draft, form, context, status=422)


def start_draft(request: Request, post: Json, destination: Destination) -> HttpResponse:
    """Saves the form of a new tweet as a draft, and redirects according to the clicked button."""
    return _redirect_after_save(
        _create(request.POST, post, destination), request.POST.get("do", ""), next_index=1
    )


def _create(form: QueryDict, post: Json, destination: Destination) -> Json:
    if _is_blank(post):
        raise Invalid(_(_EMPTY_MESSAGE))
    with explaining_errors(is_thread=False):
        draft: Json = tweets.save_draft(
            parts=[post],
            reply_to=destination.reply_to or None,
            visibility=destination.visibility or None,
            recipient_ids=destination.recipient_ids or None,
            group_id=destination.group_id or None,
            idempotency_key=make_idempotency_key(form, post, destination),
        )["draft"]
    return draft


def _save(request: Request, draft: Json, post: Json, destination: Destination) -> HttpResponse:
    """Saves the edited post in the draft, and performs the action of the clicked button.

    The stored post is replaced only if no other form has changed it since it was opened. Otherwise
    both versions are kept, so that an outdated page cannot overwrite newer text. Nor can it widen
    a newer audience.
    """
    form, posts = request.POST, draft["parts"]
    index, replaces, has_conflict, key = draft_parts.find_place(posts, post, form)
    submitted_posts = [] if _is_blank(post) else [post | {"key": key}]
    before, after = posts[:index], posts[index + replaces :]
    new_posts = [
        *before,
        *(_without_uploads_of(before + after, version) for version in submitted_posts),
        *after,
    ]
    if not new_posts:
        raise Invalid(_(_EMPTY_MESSAGE))

    # The form of each post shows the thread's reply policy, which only the first post stores.
    new_posts = list(map(draft_parts.without_reply_policy, new_posts))
    reply_policy = form.get("reply_policy", posts[0].get("reply_policy"))
    if reply_policy and not destination.reply_to:
        new_posts[0]["reply_policy"] = reply_policy
    keeps_audience = draft_parts.undoes_narrowing(draft, destination, form)
    audience: Json = {
        "reply_to": destination.reply_to,
        "visibility": destination.visibility or "usual",
        "recipient_ids": destination.recipient_ids,
        "group_id": destination.group_id,
    }
    with (
        explaining_errors(is_thread=len(new_posts) > 1),
        recipients.explaining_rejected_recipients(destination.to),
    ):
        tweets.change_draft(draft["id"], parts=new_posts, **({} if keeps_audience else audience))

    if keeps_audience:
        messages.error(request, str(_AUDIENCE_MESSAGE))
    if has_conflict and submitted_posts:
        messages.error(request, str(_CONFLICT_MESSAGE))
    if has_conflict or keeps_audience:
        return redirect(f"{draft_url(draft)}?part={index}")
    action = form.get("do") or form.get("usual", "")
    if action == "post":
        return publish(
            request,
            draft["id"],
            key=make_idempotency_key(form, post, destination),
            form_recipients=destination.to,
        )
    return _redirect_after_save(draft, action, next_index=index + len(submitted_posts))


def _redirect_after_save(draft: Json, action: str, *, next_index: int) -> HttpResponse:
    """Redirects to the page for `action`. `next_index` is the index after the saved post."""
    url = draft_url(draft)
    if match := re.fullmatch(r"(before|after)-([0-9]{1,2})", action):
        return redirect(f"{url}?part={int(match[2]) + (next_index if match[1] == 'after' else 0)}")
    targets = {
        "add": f"{url}?part={next_index}&opened={draft_parts.name_new_post()}",
        "remove": f"{url}?part={max(next_index - 1, 0)}",
        "schedule": f"{url}/schedule",
    }
    return redirect(targets.get(action, draft_list_url(draft)))


def _handle_missing_draft(
    request: Request, draft_id: str, post: Json, destination: Destination
) -> HttpResponse:
    """Handles the form of a draft that has been posted or deleted.

    If this same form posted the draft, the idempotent retry redirects to the tweet. Otherwise the
    form's text is saved in a new draft.
    """
    with suppress(NotFound, Invalid):
        return publish(request, draft_id, key=make_idempotency_key(request.POST, post, destination))
    if _is_blank(post):
        return redirect("/drafts")
    draft = _create(request.POST, post, destination)
    messages.error(request, str(_GONE_MESSAGE))
    return redirect(draft_url(draft))


def _open(request: Request, draft: Json) -> HttpResponse:
    posts, opened = draft["parts"], request.GET.get("opened", "")
    opened = opened if draft_parts.OPENED_PATTERN.fullmatch(opened) else ""
    index = draft_parts.find_saved(posts, opened)
    is_new = index is None and draft_parts.is_new(opened)
    if index is None:
        index = draft_parts.read_index(request.GET, len(posts) if is_new else len(posts) - 1)
    previous = posts[max(index - 1, 0)]
    post = {name: previous.get(name, "") for name in _INHERITED_FIELDS} if is_new else posts[index]
    form = {"language": "", **post, "quote": post.get("quote_of")}
    form |= {"reply": draft["reply_to"], "visibility": draft_parts.get_choice(draft) or None}
    form["reply_policy"] = posts[0].get("reply_policy", "")
    context = form_context(request, form, defaults=fetch_defaults(request), draft=draft)
    if ids := draft["recipient_ids"]:
        context["to"] = recipients.from_ids(ids, find_users(ids))
    elif context["chosen_audience"].value == "mentioned":
        texts = [other["content"] for other in posts]
        context["to"] = recipients.from_texts(texts, context["reply_to"], request.viewer_id)
        context["has_mixed_parts"] = recipients.thread_mentions_non_recipient(texts, context["to"])
    context |= {
        "attachments": [_find_attachment(draft, id) for id in post.get("media_ids", ())],
        "poll": post.get("poll"),
        "unshown": dump_hidden_attributes(request, post),
        "initial_mentions": "",
        "lost_quote": form["quote"] and not context["quoted"],
        "is_stored": True,
    }
    position = {"part": str(index), "opened": opened if is_new else draft_parts.digest(post)}
    position["opened_audience"] = draft_parts.digest_audience(draft)
    # The URL may name an autosave that is older than the draft's current posts.
    autosave = _name_autosave(draft, request.GET) if opened else ""
    response = _render_draft(request, draft, position, context, autosave=autosave)
    response["Cache-Control"] = "no-store"  # Back must not show an earlier version
    return response


def _render_draft(
    request: Request,
    draft: Json | None,
    form: Json,
    context: Json,
    status: int = 200,
    autosave: str = "",
) -> HttpResponse:
    if draft is None:
        return render_page(request, "compose.html", status=status, **context)
    presented_draft = present(draft, zones.choose(request))
    index, opened = draft_parts.read_index(form, len(draft["parts"])), form.get("opened", "")
    before, after = (
        presented_draft["parts"][:index],
        presented_draft["parts"][index + (not draft_parts.is_new(opened)) :],
    )
    context |= {
        "draft": presented_draft,
        "back": draft_list_url(draft),
        "opened": opened,
        "opened_audience": form.get("opened_audience", ""),
        "before": before,
        "after": after,
        "is_full": len(before + after) + 1 >= MAX_THREAD_POSTS,
        "autosave": autosave or _name_autosave(draft, form),
    }
    if index:
        context["label"] = _("Continue your thread")
    return render_page(request, "draft.html", status=status, **context)


def _find_draft(draft_id: str) -> Json | None:
    try:
        draft: Json = tweets.get_draft(draft_id)["draft"]
    except NotFound:
        return None
    return draft


def _find_attachment(draft: Json, media_id: str) -> Json:
    """Returns the attachment's metadata, or only its id if the upload does not exist.

    It raises `Unavailable` while the media service is down. Otherwise the form would show an empty
    alt text, and saving the form would erase the stored alt text.
    """
    media_by_id = {attachment["id"]: attachment for attachment in draft["media"]}
    try:
        attachment: Json = media_by_id.get(media_id) or dict(media.get_media(media_id)["media"])
    except NotFound:
        return {"id": media_id}
    return attachment


def _without_uploads_of(others: list[Json], post: Json) -> Json:
    """Removes the attachments that other posts have, because an upload can be used only once."""
    if "media_ids" not in post:
        return post
    used_ids = {id for other in others for id in other.get("media_ids", ())}
    return post | {"media_ids": [id for id in post["media_ids"] if id not in used_ids]}


def _name_autosave(draft: Json, form: Json) -> str:
    index = draft_parts.read_index(form, MAX_THREAD_POSTS)
    return f"{draft['id']}-{index}-{form.get('opened', '')}"


def _is_blank(post: Json) -> bool:
    return not any(post.get(name) for name in ("content", "media_ids", "poll", "quote_of"))
