"""Votes in polls, and the table of who voted."""

from collections import Counter
from collections.abc import Callable

from django.http import HttpResponse
from django.utils.translation import gettext as _

from common.errors import Conflict, Invalid
from common.http.pagination import MAX_LIMIT
from operations.responses import TweetResponse
from tweets import operations as tweets
from web.pages.decorators import signed_in
from web.pages.redirects import redirect_back
from web.pages.rendering import is_partial, render_list, render_page
from web.templating import chat_or_tweet_url, tweet_url
from web.visitors import Request


@signed_in
def vote(request: Request, tweet_id: str) -> HttpResponse:
    try:
        choices = _read_choices(request, tweet_id)
        round = int(request.GET["round"]) if "round" in request.GET else None
    except ValueError:
        raise Invalid(_("the vote is unreadable; load the page again")) from None
    if not choices:
        raise Invalid(_("choose at least one option"))
    was_warned = "named" in request.GET
    return _change_vote(
        request, tweet_id, lambda: tweets.vote(tweet_id, choices, round, shows_voters=was_warned)
    )


@signed_in
def withdraw(request: Request, tweet_id: str) -> HttpResponse:
    return _change_vote(request, tweet_id, lambda: tweets.withdraw_vote(tweet_id))


@signed_in
def voters(request: Request, name: str, tweet_id: str) -> HttpResponse:
    listing = tweets.list_voters(tweet_id, cursor=request.GET.get("cursor"), limit=MAX_LIMIT)
    tweet = tweets.get_thread(tweet_id, limit=1)["tweet"]
    return render_list(
        request,
        "voters.html",
        "voters.html",
        cursor=listing["next"],
        voters=listing["users"],
        poll=tweet["poll"],
        question=tweet.get("content_warning") or tweet["content"],
        back=chat_or_tweet_url(tweet),
    )


def _read_choices(request: Request, tweet_id: str) -> list[int]:
    """Returns the ticked options.

    A page may show a poll twice, and then sends both copies. Each copy also lists the options that
    it began with, so an option is dropped if the visitor unticked it in either copy.
    """
    ticks, earlier_ticks = (
        Counter(map(int, request.POST.getlist(f"{name}_{tweet_id}"))) for name in ("choice", "had")
    )
    return sorted(choice for choice, count in ticks.items() if count >= earlier_ticks[choice])


def _change_vote(
    request: Request, tweet_id: str, change: Callable[[], TweetResponse]
) -> HttpResponse:
    """Makes the change. A script gets the updated poll, and a plain form is redirected back."""
    refusal = ""
    try:
        tweet = change()["tweet"]
    except Conflict as error:  # the page shows an outdated poll
        if not is_partial(request):
            raise
        tweet, refusal = tweets.get_thread(tweet_id, limit=1)["tweet"], error.message
    if is_partial(request):
        return render_page(request, "poll.html", tweet=tweet, refusal=refusal)
    response = redirect_back(request, tweet_url(tweet))
    response["Location"] += f"#t{tweet['id']}"
    return response
