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
_KEEP = "keep"  # in place of a duration: the filter ends when it would have


@form_page
def overview(request: Request) -> HttpResponse:
    """From a tweet's menu, it shows that tweet, offers its first hashtag, and leads back."""

    def save() -> HttpResponse:
        made = accounts.create_filter(**_read_fields(request))["filter"]
        messages.success(request, f"You muted “{made['phrase']}”.")
        return back(request, _PAGE)

    tweet = _find_tweet(request)
    tags = [f"#{one['tag']}" for one in tweet["entities"]["hashtags"]] if tweet else []
    origin = find_origin(request) if tweet or request.POST else ""
    found = accounts.list_filters(cursor=request.GET.get("cursor"), limit=MAX_LIMIT)
    return submit(
        request,
        "filters.html",
        save,
        filters=found["filters"],
        cursor=found["next"],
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
    """The context of `filter_fields.html`."""
    kept = {_KEEP: "As before"} if stored.get("until") else {}
    return {
        "form": _read_typed(request) if request.POST or request.unsent else stored,
        "places": _PLACES,
        "durations": (kept | DURATIONS).items(),
    }


def _read_typed(request: Request) -> Json:
    typed = request.POST or request.unsent
    return {
        "phrase": typed.get("phrase", ""),
        "whole_word": "whole_word" in typed,
        "contexts": typed.getlist("contexts"),
        "action": typed.get("effect"),  # a field named `action` would hide the form's attribute
        "duration": typed.get("duration", ""),
    }


def _read_fields(request: Request) -> Json:
    fields = _read_typed(request)
    duration = fields.pop("duration")
    if duration == _KEEP:
        return fields
    if duration not in DURATIONS:
        raise Malformed.of_field("duration", "is not one of the choices")
    return fields | {"duration": int(duration or 0)}
