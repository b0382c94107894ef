"""The visitor's muted words."""

from contextlib import suppress

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.errors import Malformed, NotFound
from common.http.pagination import MAX_LIMIT
from hydration.shapes import Json
from tweets import operations as tweets
from web.pages import back, find_origin, signed_in, submit
from web.unsent import form_page
from web.views.people import DURATIONS
from web.visitors import Request

_PAGE = "/settings/filters"
_PLACES = {
    "home": "Home and lists",
    "notifications": "Notifications",
    "threads": "Threads",
    "public": "Explore, hashtags and search",
}
_NEW: Json = {"whole_word": True, "contexts": list(_PLACES), "action": "hide"}
_KEEP = "keep"  # this choice leaves the filter's end unchanged


@form_page
def overview(request: Request) -> HttpResponse:
    """Lists the muted words. If opened from a tweet, it offers that tweet's first hashtag."""

    def save() -> HttpResponse:
        new_filter = accounts.create_filter(**_read_fields(request))["filter"]
        messages.success(request, f"You muted “{new_filter['phrase']}”.")
        return back(request, _PAGE)

    tweet = _find_tweet(request)
    tags = [f"#{hashtag['tag']}" for hashtag in tweet["entities"]["hashtags"]] if tweet else []
    origin = find_origin(request) if tweet or request.POST else ""
    page = accounts.list_filters(cursor=request.GET.get("cursor"), limit=MAX_LIMIT)
    return submit(
        request,
        "filters.html",
        save,
        filters=page["filters"],
        cursor=page["next"],
        tweet=tweet,
        next=origin,
        back=origin,
        **_form(request, _NEW | {"phrase": tags[0] if tags else ""}),
    )


@form_page
def edit(request: Request, filter_id: int) -> HttpResponse:
    def save() -> HttpResponse:
        accounts.update_filter(str(filter_id), **_read_fields(request))
        messages.success(request, "Your change is saved.")
        return redirect(_PAGE)

    stored = accounts.get_filter(str(filter_id))["filter"]
    return submit(request, "filter_edit.html", save, back=_PAGE, **_form(request, stored))


@signed_in
def delete(request: Request, filter_id: int) -> HttpResponse:
    with suppress(NotFound):  # the page was old
        phrase = accounts.get_filter(str(filter_id))["filter"]["phrase"]
        accounts.delete_filter(str(filter_id))
        messages.success(request, f"You unmuted “{phrase}”.")
    return redirect(_PAGE)


def _find_tweet(request: Request) -> Json | None:
    tweet: Json | None = None
    if tweet_id := request.GET.get("tweet"):
        with suppress(NotFound):
            tweet = tweets.get_thread(tweet_id, limit=1)["tweet"]
    return tweet


def _form(request: Request, stored: Json) -> Json:
    """Returns the context of `filter_fields.html`."""
    keep_option = {_KEEP: "As before"} if stored.get("until") else {}
    return {
        "form": _read_typed(request) if request.POST or request.unsent else stored,
        "places": _PLACES,
        "durations": (keep_option | DURATIONS).items(),
    }


def _read_typed(request: Request) -> Json:
    form = request.POST or request.unsent
    return {
        "phrase": form.get("phrase", ""),
        "whole_word": "whole_word" in form,
        "contexts": form.getlist("contexts"),
        "action": form.get("effect"),  # a field named `action` would hide the form's attribute
        "duration": form.get("duration", ""),
    }


def _read_fields(request: Request) -> Json:
    fields = _read_typed(request)
    duration = fields.pop("duration")
    if duration == _KEEP:
        return fields
    if duration not in DURATIONS:
        raise Malformed.of_field("duration", "is not one of the choices")
    return fields | {"duration": int(duration or 0)}
