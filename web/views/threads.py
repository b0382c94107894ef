"""A tweet's page, which shows its ancestors and its replies."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import partial
from itertools import pairwise
from typing import Any, cast

from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext_lazy

from common.errors import NotFound, no_such
from common.ids import possible_tweet_ids
from common.languages import current_language
from operations.json_types import Tweet
from operations.responses import ThreadPage
from tweets import operations as tweets
from web import federating
from web.display.cards import render_card
from web.display.chats import present_chat
from web.display.linked_tweets import add_linked_tweets
from web.display.page_tweets import PageTweet
from web.forms.composer import composer_context
from web.pages.decorators import page
from web.pages.rendering import is_partial, render_list
from web.templating import tweet_url
from web.visitors import Request

_SORT_LABELS = {
    "oldest": gettext_lazy("Oldest"),
    "newest": gettext_lazy("Newest"),
    "top": gettext_lazy("Most liked"),
}
_REPLY_DEPTH = 3
# The number of direct replies on the first page, and after "Show more replies". Expanding a branch
# of nested replies reloads it from its first reply, so the second number must exceed the number of
# replies that a branch shows initially.
_FIRST_PAGE_SIZE, _NEXT_PAGE_SIZE = 12, 40


@page
def by_id(request: Request, tweet_id: str) -> HttpResponse:
    """Redirects to the tweet's page. A script gets the tweet's card instead."""
    if federating.wants_activitypub(request):
        return federating.redirect_to_note(tweet_id)
    tweet = _get_thread(tweet_id, limit=1)["tweet"]
    if is_partial(request):
        add_linked_tweets([tweet])
        placement = "thread" if "thread" in request.GET else ""
        return HttpResponse(render_card(tweet, viewer_id=request.viewer_id, placement=placement))
    if tweet["author"]:
        return redirect(tweet_url(tweet))
    return thread(request, name="", tweet_id=tweet_id)


@page
def thread(request: Request, name: str, tweet_id: str) -> HttpResponse:
    """Renders a tweet with its ancestors and replies.

    A script passes `branch` to get only the replies, which it inserts into an ancestor's page.
    While the accounts service is down, the viewer's own tweet may lack its author, and therefore
    its canonical URL.
    """
    if federating.wants_activitypub(request):
        return federating.redirect_to_note(tweet_id)
    sort: Any = request.GET.get("sort", "oldest")
    cursor = request.GET.get("cursor")
    is_later_page = bool(cursor) or "branch" in request.GET
    limit = _NEXT_PAGE_SIZE if is_later_page else _FIRST_PAGE_SIZE
    response = _get_thread(tweet_id, sort=sort, cursor=cursor, limit=limit, depth=_REPLY_DEPTH)
    tweet, viewer_id = response["tweet"], request.viewer_id
    if tweet["author"] and tweet_url(tweet) != request.path and not is_partial(request):
        return redirect(tweet_url(tweet))
    add_linked_tweets([tweet, *response["ancestors"], *response["replies"]])
    tweet = mark_read_only(tweet)
    continuation, replies = (
        ([], response["replies"])
        if is_later_page
        else _split_continuation(response["replies"], tweet)
    )
    ancestors = response["ancestors"]
    top_ancestor = next(filter(None, ancestors), None)
    return render_list(
        request,
        "thread.html",
        "replies.html",
        cursor=response["next"],
        tweet=tweet,
        ancestors=list(_mark_gaps(ancestors, tweet)),
        earlier_url=tweet_url(top_ancestor) if response["ancestors_more"] and top_ancestor else "",
        card=partial(_render_in_thread, tweet, viewer_id=viewer_id, language=current_language()),
        parts=continuation,
        replies=replies,
        more=response.get("more", 0),
        refusal=response["reply_refusal"],
        is_refused=bool(response["reply_refusal"]),
        filled_id=federating.start_fill(request, tweet, is_post=True),
        pen_group_id=tweet.get("group_id"),
        sort=sort,
        sorts=_SORT_LABELS.items() if len(replies) > 1 and not is_later_page else (),
        **composer_context(request, reply_to=tweet),
    )


def mark_read_only(tweet: Tweet) -> Tweet:
    """Adds `is_read_only` to a direct message that the visitor can neither reply to nor like."""
    if not (chat_id := tweet.get("conversation_id")):
        return tweet
    try:
        chat = tweets.get_conversation(chat_id, limit=1)["conversation"]
    except NotFound:
        return tweet
    is_unreachable = (
        tweet["user_id"] in chat["unreachable_ids"] or not present_chat(chat)["reachable"]
    )
    return _as_read_only(tweet) if is_unreachable else tweet


def _as_read_only(tweet: Tweet) -> PageTweet:
    return cast(PageTweet, tweet) | {"is_read_only": True}


def _get_thread(tweet_id: str, **arguments: Any) -> ThreadPage:
    for id in possible_tweet_ids(int(tweet_id)):
        with suppress(NotFound):
            return tweets.get_thread(str(id), **arguments)
    raise no_such("tweet")


def _render_in_thread(
    main_tweet: Tweet,
    tweet: Tweet,
    *,
    viewer_id: int | None,
    language: str,
    placement: str = "thread",
) -> str:
    """Renders a card. If the main tweet is read-only, so are all messages of the same chat."""
    if (
        main_tweet.get("is_read_only")
        and tweet.get("conversation_id") == main_tweet["conversation_id"]
    ):
        tweet = _as_read_only(tweet)
    return render_card(tweet, viewer_id=viewer_id, placement=placement, language=language)


def _split_continuation(replies: Iterable[Tweet], tweet: Tweet) -> tuple[list[Tweet], list[Tweet]]:
    """Returns the posts in which the author continues the tweet, and the other replies."""
    continuation, others = [], []
    for reply in replies:
        if reply["user_id"] == reply["parent_user_id"] == tweet["user_id"]:
            later_posts, nested_replies = _split_continuation(reply.get("replies", ()), tweet)
            continuation += [reply | {"replies": nested_replies}, *later_posts]
        else:
            others.append(reply)
    return continuation, others


def _mark_gaps(
    ancestors: Iterable[Tweet | None], tweet: Tweet
) -> Iterator[tuple[Tweet | None, bool]]:
    """Yields each ancestor and whether it is deleted. Consecutive Nones are merged into one."""
    for ancestor, child in pairwise([*ancestors, tweet]):
        if ancestor or child:
            yield ancestor, bool(child and child["parent_deleted"])
