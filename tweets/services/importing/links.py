"""Links an imported tweet to the tweet that it replies to, and to the one that it quotes."""

import re

from common.text.storable import storable
from grpc_services.clients.imports import ImportedTweet
from tweets.models import Tweet

# The parent's URL comes unchecked from the archive and is rendered as a link, so it is validated
# here.
_URL_PATTERN = re.compile(r"https?://[\w.-]+(:\d+)?(/[!#-;=?-~]*)?")
_MAX_URL_LENGTH = 500
_NAME_PATTERN = re.compile(r"[\w.-]{1,64}(@[\w.:-]{1,100})?")


def link_parent(row: Tweet, parent: Tweet) -> None:
    """Makes the row a reply to the parent, and updates the parent's counter. Saves neither."""
    row.parent_id, row.parent_user_id = parent.id, parent.user_id
    row.root_id = parent.root_id or parent.id
    row.parent_url = row.parent_name = None
    parent.num_replies += 1
    parent.last_reply_id = max(parent.last_reply_id or 0, row.id)


def mark_as_reply(row: Tweet, tweet: ImportedTweet) -> None:
    """Records the URL and the author of a parent that is not on this site, if there is one."""
    if (url := tweet.parent_url) is not None:
        row.parent_url = url if len(url) <= _MAX_URL_LENGTH and _URL_PATTERN.fullmatch(url) else ""
        row.parent_name = tweet.parent_name if _NAME_PATTERN.fullmatch(tweet.parent_name) else ""


def link_quote(row: Tweet, quoted: Tweet) -> None:
    """Makes the row a quote of the other tweet, and updates that tweet's counter. Saves neither."""
    row.quote_of, row.quote_user_id = quoted.id, quoted.user_id
    quoted.num_quotes += 1


def content_of(tweet: ImportedTweet, *, is_quote: bool) -> str:
    """Returns the text to store.

    For a quote, the link to the quoted tweet is removed, unless it is the whole text. It stands at
    the end, or in a paragraph of its own.
    """
    content = storable(tweet.content)
    if not is_quote:
        return content
    paragraphs = (text for text in content.split("\n\n") if not text or text != tweet.quote_url)
    return "\n\n".join(paragraphs).removesuffix(tweet.quote_url).rstrip() or content
