"""The tweets that Home shows below a short feed."""

from functools import partial

import orjson

from common.http.pagination import DEFAULT_LIMIT
from hydration.filters import apply_filters
from operations import responses
from operations.declaring import SignedIn, operation
from tweets.pages import read_entries, read_page
from tweets.presentation import join_json
from tweets.selectors import listings


@operation("GET", internal=True, scope="read", returns=responses.TweetList)
def list_beyond_feed(caller: SignedIn) -> bytes:
    """Returns the newest public tweets of people whom the caller does not follow.

    It leaves out every tweet with a word that is muted for Home. It reads two pages, because the
    feed may have many of their tweets already.
    """
    viewer_id = caller.viewer_id
    find = partial(listings.public, with_threads=False, only_media=False)
    page = read_page(
        find, viewer_id=viewer_id, is_timeline=True, context="public", limit=2 * DEFAULT_LIMIT
    )
    json_by_id = {int(orjson.loads(json)["id"]): json for json in page.items}
    tweets = [
        tweet for tweet in read_entries(list(json_by_id), viewer_id) if not tweet.follows_author
    ]
    folded_tweets = apply_filters(tweets, "home", viewer_id=viewer_id, may_hide=False)
    pairs = zip(tweets, folded_tweets, strict=True)
    items = [json_by_id[tweet.entry_id] for tweet, folded in pairs if folded is tweet]
    return b'{"tweets":%b}' % join_json(items)
