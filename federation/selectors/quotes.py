"""Finds the quoted posts that other servers may embed in our notes."""

from collections.abc import Collection

from common.fediverse.ids import tweet_uri
from federation import permissions
from federation.models import Stamp
from federation.protocol.quotes import SharedQuote, stamp_uri
from grpc_services.clients import sharing, tweets
from grpc_services.clients.tweets import Tweet
from grpc_services.domain.constants import PUBLIC, UNLISTED


def is_open(tweet: Tweet) -> bool:
    """Returns whether the tweet is public or unlisted, and not a repost."""
    return tweet.visibility in (PUBLIC, UNLISTED) and not tweet.reposted_by_id


def find_shared_quotes(rows: Collection[Tweet]) -> dict[int, SharedQuote]:
    """Returns the post that each quote may embed, by the quote's id.

    Each result has the URI of the quoted author's consent, if there is one. The protocol calls that
    consent a *stamp*. A quote that is missing from the result is sent with a link instead.
    """
    quotes = [row for row in rows if row.quote_of and is_open(row)]
    if not quotes:
        return {}
    quoted_rows = tweets.get_tweets({quote.quote_of or 0 for quote in quotes})
    profiles = sharing.get_profiles({row.user_id for row in quoted_rows if not row.uri})
    embeddable = {
        row.id: row
        for row in quoted_rows
        if is_open(row) and (row.uri or permissions.share_entry.allows(row, profiles))
    }
    stamps = Stamp.objects.in_bulk([quote.id for quote in quotes])

    def describe(quote: Tweet, quoted: Tweet) -> SharedQuote:
        if quoted.uri:
            return SharedQuote(quoted.uri, stamps[quote.id].uri if quote.id in stamps else "")
        is_own = quote.user_id == quoted.user_id
        return SharedQuote(tweet_uri(quoted.id), "" if is_own else stamp_uri(quoted.id, quote.id))

    return {
        quote.id: describe(quote, embeddable[quote.quote_of])
        for quote in quotes
        if quote.quote_of in embeddable
    }
