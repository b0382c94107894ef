"""The page that a poll's mail links to. Only a POST votes, because mail scanners open links."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from common.errors import Conflict, Invalid, Malformed
from common.tokens.vote_links import read_vote_link
from tweets import operations as tweets
from web.outdated_pages import takes_any_version
from web.pages.decorators import page
from web.pages.errors import first_message
from web.pages.rendering import render_page
from web.visitors import Request


@takes_any_version
@page
def vote(request: Request) -> HttpResponse:
    link, post_url = request.GET.get("link", ""), "/home"
    render = partial(render_page, request, "answer.html")
    try:
        post_url = f"/t/{read_vote_link(link).tweet_id}"
        if request.visitor:  # they may have got somebody else's mail, and answer as themselves
            return redirect(post_url)
        poll = tweets.read_mailed_poll(link)
    except Invalid, Malformed:
        return render(status=422, post_url=post_url)
    if request.method != "POST":
        return render(poll=poll, post_url=post_url)
    try:
        choices, round = _read_form(request)
        poll = tweets.vote_in_mailed_poll(link, choices, round)
    except (Conflict, Invalid, Malformed) as error:
        return render(status=422, poll=poll, post_url=post_url, problem=first_message(error))
    return render(poll=poll, post_url=post_url, is_saved=True)


def _read_form(request: Request) -> tuple[list[int], int]:
    try:
        choices = list(map(int, request.POST.getlist("choice")))
        round = int(request.POST.get("round", ""))
    except ValueError:
        raise Invalid(_("the vote is unreadable; load the page again")) from None
    if not choices:
        raise Invalid(_("choose at least one option"))
    return choices, round
