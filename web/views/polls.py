"""Votes in polls."""

from django.http import HttpResponse

from common.errors import Conflict, Invalid
from tweets import operations as tweets
from web.pages.decorators import signed_in
from web.pages.redirects import redirect_back
from web.pages.rendering import is_partial, render_page
from web.templating import tweet_url
from web.visitors import Request


@signed_in
def vote(request: Request, tweet_id: str) -> HttpResponse:
    """Casts a vote. A script gets the updated poll, and a plain form is redirected back."""
    try:
        # Duplicates are removed, because a page may show the same poll twice.
        choices = sorted(set(map(int, request.POST.getlist(f"choice_{tweet_id}"))))
        round = int(request.GET["round"]) if "round" in request.GET else None
    except ValueError:
        raise Invalid("the vote is unreadable; load the page again") from None
    if not choices:
        raise Invalid("choose at least one option")

    refusal = ""
    try:
        tweet = tweets.vote(tweet_id, choices, round)["tweet"]
    except Conflict as error:  # the page shows an outdated poll
        if not is_partial(request):
            raise
        tweet, refusal = tweets.get_thread(tweet_id, limit=1)["tweet"], error.message
    if is_partial(request):
        return render_page(request, "poll.html", tweet=tweet, refusal=refusal)
    response = redirect_back(request, tweet_url(tweet))
    response["Location"] += f"#t{tweet['id']}"
    return response
