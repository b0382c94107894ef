"""A tweet's page, which shows the conversation around it."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import partial
from itertools import pairwise
from typing import Any

from django.http import HttpResponse
from django.shortcuts import redirect

from common.errors import NotFound, no_such
from common.ids import possible_tweet_ids
from hydration.messages import is_in_chat
from hydration.shapes import Json
from tweets import operations as tweets
from web.cards import show_card
from web.chats import present_chat
from web.composer import composer
from web.linked_tweets import add_linked
from web.pages import is_part, page, show_list
from web.templating import address
from web.visitors import Request

_SORTS = {"oldest": "Oldest", "newest": "Newest", "top": "Most liked"}
_DEPTH = 3
# Direct replies at first, and after "Show more replies". A branch is loaded from its beginning, so
# the second number exceeds what a branch can show at first.
_FIRST, _MORE = 12, 40


@page
def by_id(request: Request, tweet_id: str) -> HttpResponse:
    """A script gets the tweet's card."""
    tweet = _get_thread(tweet_id, limit=1)["tweet"]
    if is_part(request):
        add_linked([tweet])
        among = "thread" if "thread" in request.GET else ""
        return HttpResponse(show_card(tweet, viewer_id=request.viewer_id, among=among))
    if tweet["author"]:
        return redirect(address(tweet))
    return thread(request, name="", tweet_id=tweet_id)


@page
def thread(request: Request, name: str, tweet_id: str) -> HttpResponse:
    """With `branch`, a script gets the replies for the page of a tweet further up.

    While accounts is down, the tweet may have no author, whose name the address would have.
    """
    sort: Any = request.GET.get("sort", "oldest")
    cursor = request.GET.get("cursor")
    is_rest = bool(cursor) or "branch" in request.GET
    limit = _MORE if is_rest else _FIRST
    found = _get_thread(tweet_id, sort=sort, cursor=cursor, limit=limit, depth=_DEPTH)
    tweet, viewer_id = found["tweet"], request.viewer_id
    if tweet["author"] and address(tweet) != request.path and not is_part(request):
        return redirect(address(tweet))
    add_linked([tweet, *found["ancestors"], *found["replies"]])
    tweet = mark_read_only(tweet)
    parts, replies = ([], found["replies"]) if is_rest else _split(found["replies"], tweet)
    above = found["ancestors"]
    highest = next(filter(None, above), None)
    return show_list(
        request,
        "thread.html",
        "replies.html",
        cursor=found["next"],
        tweet=tweet,
        above=list(_mark_gaps(above, tweet)),
        earlier=address(highest) if found["ancestors_more"] and highest else "",
        card=partial(_show_beside, tweet, viewer_id=viewer_id),
        parts=parts,
        replies=replies,
        more=found.get("more", 0),
        sort=sort,
        sorts=_SORTS.items() if len(replies) > 1 and not is_rest else (),
        **composer(request, reply_to=tweet),
    )


def mark_read_only(tweet: Json) -> Json:
    """Adds `is_read_only` to a message that the visitor can neither reply to nor like."""
    if not is_in_chat(tweet):
        return tweet
    try:
        chat = tweets.get_conversation(tweet["conversation_id"], limit=1)["conversation"]
    except NotFound:
        return tweet
    is_cut_off = tweet["user_id"] in chat["unreachable_ids"] or not present_chat(chat)["reachable"]
    return tweet | {"is_read_only": True} if is_cut_off else tweet


def _get_thread(tweet_id: str, **arguments: Any) -> Json:
    for id in possible_tweet_ids(int(tweet_id)):
        with suppress(NotFound):
            return tweets.get_thread(str(id), **arguments)
    raise no_such("tweet")


def _show_beside(focus: Json, tweet: Json, *, viewer_id: int | None, among: str = "thread") -> str:
    """The other messages of a read-only message's chat are read-only, too."""
    if focus.get("is_read_only") and tweet.get("conversation_id") == focus["conversation_id"]:
        tweet = tweet | {"is_read_only": True}
    return show_card(tweet, viewer_id=viewer_id, among=among)


def _split(replies: Iterable[Json], tweet: Json) -> tuple[list[Json], list[Json]]:
    """The parts by which the author continues the tweet, in reading order, and other replies."""
    parts, others = [], []
    for reply in replies:
        if reply["user_id"] == reply["parent_user_id"] == tweet["user_id"]:
            later, answers = _split(reply.get("replies", ()), tweet)
            parts += [reply | {"replies": answers}, *later]
        else:
            others.append(reply)
    return parts, others


def _mark_gaps(above: Iterable[Json | None], tweet: Json) -> Iterator[tuple[Json | None, bool]]:
    """Each ancestor, and whether it is deleted. Missing tweets in a row are one gap."""
    for one, below in pairwise([*above, tweet]):
        if one or below:
            yield one, bool(below and below["parent_deleted"])
