"""The HTML of tweets. A tweet's card depends on its JSON alone, so processes remember it."""

from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import Literal

import orjson
from django.template.loader import get_template
from markupsafe import Markup

from hydration.messages import is_in_chat
from hydration.shapes import Json
from web.linked_tweets import add_linked
from web.lookups import find_users

Undo = Literal["unlike", "undo_repost", "remove_bookmark"]
_UNDO: dict[Undo, str] = {
    "unlike": "Unlike",
    "undo_repost": "Undo repost",
    "remove_bookmark": "Remove bookmark",
}
# Cards that a process remembers, some 6 kB each.
_MEMOIZED = 4096


def show_cards(tweets: Iterable[Json | None], *, viewer_id: int | None, **options: str) -> Markup:
    """With the options of `show_card`."""
    shown = list(tweets)
    add_linked(shown)
    names = {} if options.get("among") else find_parent_authors(shown)
    cards = [
        show_card(
            tweet,
            viewer_id=viewer_id,
            answered=names.get(tweet["parent_user_id"], "") if tweet else "",
            **options,
        )
        for tweet in shown
    ]
    return Markup("".join(cards))  # noqa: S704 cards are HTML


def find_parent_authors(tweets: Sequence[Json | None]) -> dict[str, str]:
    """The usernames of those whom the tweets reply to, by id. Most are authors on the page."""
    shown = list(filter(None, tweets))
    names = {tweet["user_id"]: tweet["author"]["username"] for tweet in shown if tweet["author"]}
    others = {tweet["parent_user_id"] for tweet in shown} - {None, *names}
    return names | {id: user["username"] for id, user in find_users(others).items()}


def show_card(
    tweet: Json | None,
    *,
    viewer_id: int | None,
    among: str = "",
    label: str = "",
    answered: str = "",
) -> Markup:
    """`among` is `thread` for a tweet among others of its thread, and `focus` for the page's own.

    `answered` is the username of the author whom it replies to. None is a tweet that the viewer may
    not see.
    """
    if tweet is None:
        return _render("web/unavailable.html", b"null", is_own=False)
    is_own = tweet["user_id"] == str(viewer_id)
    return _render("web/tweet.html", orjson.dumps(tweet), is_own, among, label, answered)


def show_unavailable(tweet_ids: Iterable[str], undo: Undo) -> Markup:
    """Tweets that the visitor marked and may not see any more, each with a button to undo that."""
    template = get_template("web/unavailable.html")
    label = _UNDO[undo]
    cards = [template.render({"id": id, "undo": undo, "label": label}) for id in tweet_ids]
    return Markup("".join(cards))  # noqa: S704 templates escape


def show_actions(tweet: Json, *, viewer_id: int | None) -> Markup:
    return _render("web/actions.html", orjson.dumps(tweet), tweet["user_id"] == str(viewer_id))


@lru_cache(_MEMOIZED)
def _render(
    template: str,
    json: bytes,
    is_own: bool,
    among: str = "",
    label: str = "",
    answered: str = "",
) -> Markup:
    tweet = orjson.loads(json)
    context = {
        "tweet": tweet,
        "is_message": tweet is not None and is_in_chat(tweet),
        "is_own": is_own,
        "in_thread": bool(among),
        "is_focus": among == "focus",
        "label": label,
        "answered": answered,
    }
    return Markup(get_template(template).render(context))  # noqa: S704 templates escape
