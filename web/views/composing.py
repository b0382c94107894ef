"""The views for writing a new tweet."""

from functools import partial
from hashlib import sha256
from typing import Any

from django.conf import settings
from django.http import HttpResponse, JsonResponse, QueryDict
from django.shortcuts import redirect
from django.template.loader import render_to_string
from django.utils.translation import gettext as _

from common.errors import Invalid, NotFound, ServiceError, Unauthenticated
from common.field_errors import name_field
from common.http.multipart import takes_files
from common.limits.media import MAX_PER_TWEET
from common.text.length import MAX_CHARACTERS, measure
from hydration.shapes import Json
from media import operations as media
from operations.json_types import Tweet
from tweets import operations as tweets
from web.display.cards import render_card
from web.display.linked_tweets import add_linked_tweets
from web.emoji_names import COMMON_EMOJI, name_common_emoji, search_emoji
from web.forms import languages, recipients, uploading
from web.forms.composer import FORM_FIELDS
from web.forms.composer_form import (
    Destination,
    fetch_defaults,
    form_context,
    make_idempotency_key,
    read_destination,
    read_post,
    resubmission_context,
)
from web.forms.unsent import LOST_FILES_FIELD, form_page
from web.lookups import fetch_mentioned, search_recipients
from web.pages.decorators import signed_in
from web.pages.errors import sentences_by_field
from web.pages.rendering import is_partial, render_page
from web.templating import chat_or_tweet_url
from web.views import drafting
from web.visitors import Defaults, Request, remember_defaults

_MAX_SUGGESTIONS = 6


@takes_files
@form_page
def compose(request: Request) -> HttpResponse:
    if request.method == "POST":
        return _post(request)
    if form := request.saved_form:
        defaults, attachments = fetch_defaults(request), uploading.list_attachments(form)
        context = resubmission_context(request, form, attachments, defaults=defaults)
        return _render_composer(request, context, defaults)
    return render_prefilled(request, request.GET)


def render_prefilled(request: Request, query: QueryDict) -> HttpResponse:
    """Renders the composer with the values of a link, which may name the visitor's uploads."""
    defaults = fetch_defaults(request)
    context = form_context(request, query, defaults=defaults, may_be_gone=False)
    context["is_refused"] = bool(context["refusal"])
    if ids := query.getlist("media_id")[:MAX_PER_TWEET]:
        context |= uploading.attachments_context(query, [{"id": id, "alt": ""} for id in ids])
    # A form that a link has prefilled gets its own autosave key. Otherwise it would overwrite the
    # text and audience that were autosaved on the home page.
    if ids or query.keys() & FORM_FIELDS:
        digest = sha256(query.urlencode().encode()).hexdigest()[:12]
        context |= {"autosave": f"link-{digest}", "is_stored": True}
    return _render_composer(request, context, defaults)


def _render_composer(request: Request, context: Json, defaults: Defaults) -> HttpResponse:
    template = "compose_dialog.html" if is_partial(request) else "compose.html"
    response = render_page(request, template, **context)
    remember_defaults(response, defaults)
    return response


@signed_in
def lengths(request: Request) -> HttpResponse:
    """Returns the length of each word, for the composer's character counter.

    It uses POST so that the words don't appear in access logs.
    """
    words = request.POST.get("words", "")
    if len(words) > MAX_CHARACTERS:
        problem = _("must be at most %(limit)s characters long") % {"limit": MAX_CHARACTERS}
        raise Invalid(name_field("words", problem))
    return JsonResponse({"lengths": [measure(word) for word in words.split(" ")]})


@signed_in
def preview_link(request: Request) -> HttpResponse:
    """Renders the preview for the "Preview link" button. The script polls while it gets 202."""
    response = media.preview_link(request.POST.get("content", ""))
    if response["state"] != "ready":
        return HttpResponse(status=202 if response["state"] == "waiting" else 204)
    return render_page(request, "link_preview.html", link=response["link_preview"])


@signed_in
def resolve_recipients(request: Request) -> HttpResponse:
    """Renders the To line for `names`, or for the names at the start of `content`."""
    form, rest = request.POST, ""
    if "names" in form:
        to = recipients.resolve_usernames(form["names"], request.viewer_id)
    else:
        to, rest = recipients.split_leading_names(form.get("content", ""), request.viewer_id)
    html = render_to_string(
        "web/recipients.html", {"to": to, "parent_user_id": form.get("answered")}
    )
    return JsonResponse({"html": html, "rest": rest})


@signed_in
def autocomplete(request: Request) -> HttpResponse:
    """Suggests people for `@al`, hashtags for `#sn`, and emoji for `:thumbs`.

    The emoji button asks with `emoji` instead of `text`, and gets more of them.
    """
    if "emoji" in request.GET:
        name = request.GET["emoji"].strip()
        emoji = search_emoji(name, limit=len(COMMON_EMOJI)) if name else name_common_emoji()
        return render_page(request, "options.html", emoji=emoji)
    text = request.GET.get("text", "")
    sign, name = text[:1], text[1:]
    return render_page(
        request,
        "options.html",
        people=search_recipients(name, limit=_MAX_SUGGESTIONS)
        if sign == "@" and name and (settings.FEDERATES or "@" not in name)
        else (),
        tags=tweets.search_tags(name, limit=_MAX_SUGGESTIONS)["names"]
        if sign == "#" and name
        else (),
        emoji=search_emoji(name, limit=_MAX_SUGGESTIONS) if sign == ":" else {},
    )


def _post(request: Request) -> HttpResponse:
    """Posts the submitted tweet, or saves it as a draft. Redisplays the form on an error."""
    form = request.POST
    attachments = uploading.list_attachments(form)
    if LOST_FILES_FIELD in form:
        return render_page(
            request, "compose.html", **resubmission_context(request, form, attachments)
        )
    try:
        uploaded = uploading.upload_files(request)
        attachments += uploaded.attachments
        uploaded.raise_first_error()
        fields = read_post(request, attachments)
        destination = read_destination(request)
        if destination.may_leave_site:
            fetch_mentioned(fields["content"])
        with recipients.explaining_rejected_recipients(destination.to):
            submit = drafting.start_draft if form.get("do") else _post_now
            response = submit(request, fields, destination)
    except Unauthenticated:
        raise
    except ServiceError as error:
        if is_partial(request):
            raise
        context, errors = (
            resubmission_context(request, form, attachments),
            sentences_by_field(error, "content"),
        )
        return render_page(request, "compose.html", status=422, errors=errors, **context)
    languages.remember(response, form.get("language", ""))
    return response


def _post_now(request: Request, fields: Json, destination: Destination) -> HttpResponse:
    post = partial(tweets.reply, destination.reply_to) if destination.reply_to else tweets.post
    visibility: Any = destination.visibility or None  # the operation validates it
    try:
        tweet = post(
            **fields,
            visibility=visibility,
            recipient_ids=destination.recipient_ids or None,
            group_id=destination.group_id or None,
            idempotency_key=make_idempotency_key(request.POST, fields, destination),
        )["tweet"]
    except NotFound:
        if not (destination.to and destination.reply_to):
            raise
        # A block may have hidden the parent. Retry without the parent, so that the error says which
        # recipient cannot receive the direct message.
        return _post_now(request, fields, destination._replace(reply_to=""))
    response = _respond_with_tweet(request, tweet)
    if author := tweet["author"]:
        remember_defaults(response, Defaults.of(author))
    return response


def _respond_with_tweet(request: Request, tweet: Tweet) -> HttpResponse:
    if is_partial(request):
        add_linked_tweets([tweet])
        # Scripts insert a new reply only on a thread's page, so it is rendered for that page.
        placement = "thread" if tweet["parent_id"] else ""
        card = render_card(tweet, viewer_id=request.viewer_id, placement=placement)
        return HttpResponse(card, headers={"X-Posted": chat_or_tweet_url(tweet)})
    return redirect(chat_or_tweet_url(tweet))
