"""Votes in polls, and the tables of who has and has not voted."""

from collections import Counter
from collections.abc import Callable

from django.http import HttpResponse
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import Conflict, Forbidden, Invalid, NotFound
from common.http.pagination import MAX_LIMIT
from operations.responses import TweetResponse, UnansweredPage, VoterPage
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
    cursor, shows_missing = request.GET.get("cursor"), "missing" in request.GET
    listing: UnansweredPage | VoterPage
    missing: UnansweredPage | None
    if shows_missing:
        listing = missing = accounts.list_unanswered(tweet_id, cursor=cursor, limit=MAX_LIMIT)
    else:
        listing = tweets.list_voters(tweet_id, cursor=cursor, limit=MAX_LIMIT)
        missing = _find_missing(tweet_id)
    tweet = tweets.get_thread(tweet_id, limit=1)["tweet"]
    return render_list(
        request,
        "voters.html",
        "voters.html",
        cursor=listing["next"],
        users=listing["users"],
        missing=missing,
        shows_missing=shows_missing,
        tweet=tweet,
        poll=tweet["poll"],
        question=tweet.get("content_warning") or tweet["content"],
        back=chat_or_tweet_url(tweet),
    )


@signed_in
def download_votes(request: Request, name: str, tweet_id: str) -> HttpResponse:
    # Excel needs the byte order mark to read the file as UTF-8.
    content = accounts.get_vote_table(tweet_id)["csv"].encode("utf-8-sig")
    headers = {"Content-Disposition": f'attachment; filename="answers-{tweet_id}.csv"'}
    headers["Cache-Control"] = "no-store"
    return HttpResponse(content, content_type="text/csv; charset=utf-8", headers=headers)


def _find_missing(tweet_id: str) -> UnansweredPage | None:
    """Returns None unless the visitor organizes the poll."""
    try:
        return accounts.list_unanswered(tweet_id, limit=1)
    except Forbidden, NotFound:
        return None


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
