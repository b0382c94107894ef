"""The HTML of the home feed, in which the tweets of a conversation are grouped."""

from collections.abc import Callable, Mapping
from functools import partial

from django.utils.translation import gettext as _
from markupsafe import Markup, escape

from common.languages import current_language
from operations.json_types import FeedConversation, Tweet
from operations.responses import FeedPage, GroupFeedPage
from web.display.cards import find_parent_authors, render_card
from web.display.linked_tweets import add_linked_tweets

_READ_LINE = Markup('<p class="read-line">{}</p>')
_THREAD_LINK = Markup('<a class="rest" href="/t/{}">{}</a>')


def entry_id_of(tweet: Tweet) -> int:
    return int(tweet.get("entry_id", tweet["id"]))


def count_unread(feed: FeedPage, read_id: int) -> int:
    """Counts the leading conversations that have an entry newer than `read_id`."""
    entry_ids = {tweet["id"]: entry_id_of(tweet) for tweet in feed["tweets"]}
    for index, conversation in enumerate(feed["conversations"]):
        if max(entry_ids[id] for id in conversation["tweet_ids"]) <= read_id:
            return index
    return len(feed["conversations"])


def render_conversations(
    feed: FeedPage | GroupFeedPage, *, viewer_id: int | None, read_line_index: int | None = None
) -> Markup:
    """Renders a response of `GET /feed?view=conversations`.

    `read_line_index` is the first conversation that the viewer has read before.
    """
    tweets = {tweet["id"]: tweet for tweet in feed["tweets"]}
    add_linked_tweets(feed["tweets"])
    names = find_parent_authors(feed["tweets"])
    card = partial(render_card, viewer_id=viewer_id, language=current_language())
    label = escape(_("Conversation"))
    blocks = [
        _render_conversation(conversation, tweets, names, card, label)
        for conversation in feed["conversations"]
    ]
    if read_line_index is not None:
        blocks.insert(read_line_index, _READ_LINE.format(_("You stopped here last time")))
    return Markup("".join(blocks))  # noqa: S704 the cards are already escaped


def _render_conversation(
    conversation: FeedConversation,
    tweets_by_id: Mapping[str, Tweet],
    names: Mapping[str, str],
    card: Callable[..., Markup],
    label: Markup,
) -> str:
    """Renders a conversation as chains of consecutive replies, each joined by a vertical line.

    If a chain begins with a reply, that reply shows the username of its parent's author.
    """
    tweets = [tweets_by_id[id] for id in conversation["tweet_ids"]]
    gaps_after = conversation["gaps_after"]
    chains: list[list[str]] = []
    previous_id = ""
    for tweet in tweets:
        if tweet["parent_id"] == previous_id or previous_id in gaps_after:
            chains[-1].append(card(tweet, placement="thread"))
        else:
            parent_username = names.get(tweet["parent_user_id"] or "", "")
            chains.append([card(tweet, parent_username=parent_username)])
        previous_id = tweet["id"]
        if previous_id in gaps_after:
            chains[-1].append(_THREAD_LINK.format(previous_id, _("Show this thread")))
    if root_id := conversation["more_replies_to"]:
        chains.append([_THREAD_LINK.format(root_id, _("Show more replies"))])
    elif len(tweets) == 1:
        return chains[0][0]
    joined = "".join(f"<div>{''.join(chain)}</div>" for chain in chains)
    return f'<div class="story" role="group" aria-label="{label}">{joined}</div>'
