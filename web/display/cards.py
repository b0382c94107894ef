"""Renders cards. A card is the HTML of a tweet, and is memoized by the tweet's JSON."""

from collections.abc import Iterable, Sequence
from typing import Literal, NamedTuple

import orjson
from django.conf import settings
from django.template.loader import get_template
from django.utils.translation import gettext_lazy
from markupsafe import Markup

from common.languages import current_language
from common.memoizing import dump_key, memoize_small
from hydration.messages import is_in_chat
from operations.json_types import Tweet
from web.display.linked_tweets import add_linked_tweets
from web.lookups import find_users

UndoAction = Literal["unlike", "undo_repost", "remove_bookmark", "detach"]
_UNDO_LABELS = {
    "unlike": gettext_lazy("Unlike"),
    "undo_repost": gettext_lazy("Undo repost"),
    "remove_bookmark": gettext_lazy("Remove bookmark"),
    "detach": gettext_lazy("Remove my post from it"),
}
# The number of cards that a process memoizes. Each takes about 6 kB.
_CACHE_SIZE = 2048


class _Role(NamedTuple):
    """The viewer's part in a tweet. Viewers with the same part share a card."""

    is_own: bool = False
    quotes_viewer: bool = False
    members_only: bool = False  # it is part of the key, because it changes the menu


def _role_of(viewer_id: int | None, tweet: Tweet) -> _Role:
    id, quoted = str(viewer_id), tweet.get("quoted")
    quotes_viewer = quoted is not None and quoted["user_id"] == id
    return _Role(tweet["user_id"] == id, quotes_viewer, settings.MEMBERS_ONLY)


def render_cards(
    tweets: Iterable[Tweet | None], *, viewer_id: int | None, **options: str
) -> Markup:
    """Renders a card for each tweet, and passes `options` to `render_card`."""
    page = list(tweets)
    add_linked_tweets(page)
    names = {} if options.get("placement") else find_parent_authors(page)
    language = current_language()
    cards = [
        render_card(
            tweet,
            viewer_id=viewer_id,
            language=language,
            parent_username=names.get(tweet["parent_user_id"] or "", "") if tweet else "",
            **options,
        )
        for tweet in page
    ]
    return Markup("".join(cards))  # noqa: S704 the cards are already escaped


def find_parent_authors(tweets: Sequence[Tweet | None]) -> dict[str, str]:
    """Maps user ids to usernames for the authors whom the tweets reply to.

    Most of these authors have a tweet on the same page, so only the others are looked up.
    """
    visible_tweets = list(filter(None, tweets))
    names = {
        tweet["user_id"]: tweet["author"]["username"] for tweet in visible_tweets if tweet["author"]
    }
    missing_ids = {id for tweet in visible_tweets if (id := tweet["parent_user_id"])} - names.keys()
    return names | {id: user["username"] for id, user in find_users(missing_ids).items()}


def render_card(
    tweet: Tweet | None,
    *,
    viewer_id: int | None,
    placement: str = "",
    label: str = "",
    parent_username: str = "",
    language: str = "",
) -> Markup:
    """Renders one tweet. None means that the viewer may not see it, and gives a placeholder.

    `placement` is `thread` for a tweet that is shown within its thread, and `focus` for the main
    tweet of a thread's page. A caller with many tweets passes the active `language`, which saves
    looking it up for each.
    """
    language = language or current_language()
    if tweet is None:
        return _render(language, "web/unavailable.html", b"null", _Role())
    role = _role_of(viewer_id, tweet)
    return _render(
        language, "web/tweet.html", dump_key(tweet), role, placement, label, parent_username
    )


def render_unavailable(tweet_ids: Iterable[str], undo: UndoAction) -> Markup:
    """Renders a placeholder with an undo button for each of the tweets.

    The viewer liked, reposted or bookmarked these tweets, but cannot see them any more.
    """
    template = get_template("web/unavailable.html")
    label = _UNDO_LABELS[undo]
    cards = [template.render({"id": id, "undo": undo, "label": label}) for id in tweet_ids]
    return Markup("".join(cards))  # noqa: S704 Jinja2 escapes it


def render_actions(tweet: Tweet, *, viewer_id: int | None) -> Markup:
    return _render(
        current_language(), "web/actions.html", dump_key(tweet), _role_of(viewer_id, tweet)
    )


@memoize_small(_CACHE_SIZE)
def _render(
    _language: str,
    template: str,
    json: bytes,
    role: _Role,
    placement: str = "",
    label: str = "",
    parent_username: str = "",
) -> Markup:
    tweet = orjson.loads(json)
    context = {
        "tweet": tweet,
        "is_message": tweet is not None and is_in_chat(tweet),
        **role._asdict(),
        "in_thread": bool(placement),
        "is_focus": placement == "focus",
        "label": label,
        "parent_username": parent_username,
    }
    return Markup(get_template(template).render(context))  # noqa: S704 Jinja2 escapes it
