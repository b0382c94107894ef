"""The visitor's muted words."""

from contextlib import suppress

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts import operations as accounts
from common.errors import Malformed, NotFound
from common.http.pagination import MAX_LIMIT
from common.idempotency import derive_form_key
from hydration.shapes import Json
from operations.json_types import Tweet
from tweets import operations as tweets
from web.forms.unsent import form_page, submitted_or_saved_form
from web.pages.decorators import signed_in
from web.pages.redirects import find_return_url, redirect_back
from web.pages.submitting import handle_form
from web.views.people import MUTE_DURATIONS
from web.visitors import Request

_PAGE_URL = "/settings/filters"
_CONTEXT_LABELS = {
    "home": gettext_lazy("Home and lists"),
    "notifications": gettext_lazy("Notifications"),
    "threads": gettext_lazy("Threads"),
    "public": gettext_lazy("Explore, hashtags and search"),
}
_DEFAULTS: Json = {"whole_word": True, "contexts": list(_CONTEXT_LABELS), "action": "hide"}
_KEEP_DURATION = "keep"  # this choice leaves the filter's expiry time unchanged


@form_page
def overview(request: Request) -> HttpResponse:
    """Lists the muted words. If opened from a tweet, it suggests that tweet's first hashtag."""

    def save() -> HttpResponse:
        key = derive_form_key(request.POST)
        phrase = accounts.create_filter(key, **_read_fields(request))["filter"]["phrase"]
        messages.success(request, _("You muted “%(phrase)s”.") % {"phrase": phrase})
        return redirect_back(request, _PAGE_URL)

    tweet = _find_tweet(request)
    tags = [f"#{hashtag['tag']}" for hashtag in tweet["entities"]["hashtags"]] if tweet else []
    origin = find_return_url(request) if tweet or request.POST else ""
    page = accounts.list_filters(cursor=request.GET.get("cursor"), limit=MAX_LIMIT)
    return handle_form(
        request,
        "filters.html",
        save,
        filters=page["filters"],
        cursor=page["next"],
        tweet=tweet,
        next=origin,
        back=origin,
        **_form_context(request, _DEFAULTS | {"phrase": tags[0] if tags else ""}),
    )


@form_page
def edit(request: Request, filter_id: int) -> HttpResponse:
    def save() -> HttpResponse:
        accounts.update_filter(str(filter_id), **_read_fields(request))
        messages.success(request, _("Your change is saved."))
        return redirect(_PAGE_URL)

    stored_filter = accounts.get_filter(str(filter_id))["filter"]
    return handle_form(
        request, "filter_edit.html", save, back=_PAGE_URL, **_form_context(request, stored_filter)
    )


@signed_in
def delete(request: Request, filter_id: int) -> HttpResponse:
    with suppress(NotFound):  # the filter has already been deleted
        phrase = accounts.get_filter(str(filter_id))["filter"]["phrase"]
        accounts.delete_filter(str(filter_id))
        messages.success(request, _("You unmuted “%(phrase)s”.") % {"phrase": phrase})
    return redirect(_PAGE_URL)


def _find_tweet(request: Request) -> Tweet | None:
    tweet: Tweet | None = None
    if tweet_id := request.GET.get("tweet"):
        with suppress(NotFound):
            tweet = tweets.get_thread(tweet_id, limit=1)["tweet"]
    return tweet


def _form_context(request: Request, stored_filter: Json) -> Json:
    """Returns the context of `filter_fields.html`."""
    keep_option = {_KEEP_DURATION: _("As before")} if stored_filter.get("until") else {}
    return {
        "form": _read_form(request) if submitted_or_saved_form(request) else stored_filter,
        "places": _CONTEXT_LABELS,
        "durations": (keep_option | MUTE_DURATIONS).items(),
    }


def _read_form(request: Request) -> Json:
    form = submitted_or_saved_form(request)
    return {
        "phrase": form.get("phrase", ""),
        "whole_word": "whole_word" in form,
        "contexts": form.getlist("contexts"),
        # The field is named `effect`, because a field named `action` would shadow `form.action` in
        # the DOM.
        "action": form.get("effect"),
        "duration": form.get("duration", ""),
    }


def _read_fields(request: Request) -> Json:
    fields = _read_form(request)
    duration = fields.pop("duration")
    if duration == _KEEP_DURATION:
        return fields
    if duration not in MUTE_DURATIONS:
        raise Malformed.of_field("duration", _("is not one of the choices"))
    return fields | {"duration": int(duration or 0)}
