"""The Explore page: trends and new or trending tweets, or the results of a search."""

from typing import Any

from django.conf import settings
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext_lazy, pgettext_lazy

from accounts import operations as accounts
from common.errors import Invalid
from common.fediverse.handles import drop_own_host
from common.text.tweet_urls import parse_profile_url, parse_tweet_url
from federation import operations as federation
from operations.json_types import User
from operations.responses import TweetPage
from search import operations as search
from tweets import operations as tweets
from web import federating, recent_searches, zones
from web.pages.decorators import page
from web.pages.errors import errors_by_field, redirect_to_login
from web.pages.rendering import is_partial, render_page
from web.views.timelines import render_tweets
from web.visitors import Request

_TABS = {
    "top": pgettext_lazy("search results", "Top"),
    "newest": gettext_lazy("Newest"),
    "people": gettext_lazy("People"),
}
_MAX_NAME_LENGTH = 50
# `times.js` stores the browser's time zone in this cookie, so that dates in a search match the
# dates shown on tweets.
_ZONE_COOKIE = "browser_zone"
_NUM_SUGGESTIONS = 5
_NUM_PEOPLE_ABOVE_TWEETS = 3
_NUM_PEOPLE_IN_TAB = 50


@page
def explore(request: Request) -> HttpResponse:
    """Shows the Explore page or search results. A POST removes one or all recent searches."""
    if settings.MEMBERS_ONLY and not request.visitor:  # an anonymous search calls no operation
        return redirect_to_login(request)
    if request.method == "POST":
        return _remove_recent_searches(request)
    query = " ".join(request.GET.get("q", "").split())
    if not query:
        return _render_overview(request)
    if (url := parse_tweet_url(query)) and url.host == request.get_host().lower():
        return redirect(f"/t/{url.tweet_id}")  # works even for a tweet that is not indexed
    if (profile := parse_profile_url(query)) and profile.host == request.get_host().lower():
        return redirect(f"/@{profile.username}")
    if request.visitor is None:
        return render_page(request, "search.html", words=query)
    response = _render_results(request, query)
    if not is_partial(request):
        recent_searches.add(request, response, query)
    return response


def _render_overview(request: Request) -> HttpResponse:
    is_trending = request.GET.get("tab") == "trending"
    read = tweets.list_trending_tweets if is_trending else tweets.list_public
    tweet_page = read(cursor=request.GET.get("cursor"))
    context: dict[str, Any] = {"is_trending": is_trending}
    if is_partial(request):
        return render_tweets(request, "explore.html", tweet_page, **context)
    context |= {
        "trends": tweets.list_trends()["trends"][:8],
        "recent": recent_searches.read(request),
    }
    if request.visitor:
        context["suggestions"] = accounts.suggest(limit=_NUM_SUGGESTIONS)["suggestions"]
    return render_tweets(request, "explore.html", tweet_page, **context)


def _render_results(request: Request, query: str) -> HttpResponse:
    tab, cursor = request.GET.get("tab", ""), request.GET.get("cursor")
    if tab not in _TABS:
        tab = "top"
    context: dict[str, Any] = {
        "words": query,
        "tab": tab,
        "tabs": _TABS,
        "zone": _find_zone(request),
        "recent": recent_searches.read(request),
    }
    people: list[User] = []
    if (
        tab in ("top", "people")
        and not cursor
        and (remote_query := federation.find_remote_query(query))
    ):
        people, lookup = federating.find_remote(remote_query)
        if lookup.tweet_id:
            return redirect(f"/t/{lookup.tweet_id}")
        context |= {"is_lookup_pending": lookup.is_pending, "is_lookup_empty": not people}
    if people or tab == "people":
        context |= {"tab": "people", "people": people or _find_people(query, _NUM_PEOPLE_IN_TAB)}
        return render_page(request, "search.html", **context)
    try:
        results = search.search(
            query, cursor=cursor, sort=tab, partial=True, time_zone=context["zone"]
        )
    except Invalid as error:
        if is_partial(request):
            raise
        return render_page(
            request, "search.html", status=422, errors=errors_by_field(error, "q"), **context
        )
    context |= {
        name: results.get(name) for name in ("partial", "unknown_operators", "has_muted_hits")
    }
    if tab == "top" and not cursor:
        context["people"] = _find_people(query, _NUM_PEOPLE_ABOVE_TWEETS)
    tweet_page: TweetPage = {"tweets": results["results"], "next": results["next"]}
    return render_tweets(request, "search.html", tweet_page, total=results["total"], **context)


def _find_zone(request: Request) -> str:
    name = request.COOKIES.get(_ZONE_COOKIE, "")
    return name if name in zones.list_names() else "UTC"


def _find_people(query: str, limit: int) -> list[User]:
    """Returns the users who match the query.

    Hashtags and excluded words are skipped, because fuzzy search would treat them as misspelt
    names.
    """
    if settings.FEDERATES:
        query = drop_own_host(query)
    if len(query) > _MAX_NAME_LENGTH or query.startswith(("#", "-")):
        return []
    has_operator = ":" in query  # `from:bob` must not find a bio with "from" and "Bob"
    return list(accounts.search_people(query, limit=limit, profiles=not has_operator)["users"])


def _remove_recent_searches(request: Request) -> HttpResponse:
    response = redirect("/explore")
    if text := request.POST.get("forget"):
        recent_searches.remove(request, response, text)
    else:
        recent_searches.clear(response)
    return response
