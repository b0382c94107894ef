"""Finds the post that a remote post quotes, and checks that its author has agreed.

For a local tweet, the tweets service decides that. A remote author agrees by a *stamp*, which is a
`QuoteAuthorization` document on their server.
"""

from collections.abc import Callable
from contextlib import suppress
from typing import NamedTuple

from federation.errors import Dropped, Postponed
from federation.models import Actor, Stamp
from federation.protocol import quotes, uris
from federation.protocol.posts import Post, read_post
from federation.selectors import entries
from federation.selectors.quotes import is_open
from federation.services.fetching import Fetcher, Task
from federation.services.remote import actors
from grpc_services.clients import remote_tweets, tweets
from grpc_services.clients.remote_tweets import Consent, RemotePost
from grpc_services.clients.tweets import Tweet

# Stores a quoted post without fetching what that quotes, and returns its id.
type Store = Callable[[Post, Actor], Task[int]]


class Quote(NamedTuple):
    quoted: Tweet | None = None
    consent: Consent = ""
    stamp_uri: str = ""  # set if a stamp proves the consent


def find_local(post: Post) -> Tweet | None:
    """Returns the quoted tweet, if it is a public or unlisted one that a member shares."""
    id = uris.find_tweet_id(post.quote_uri) if post.quote_uri else None
    entry = entries.find_entry(id) if id else None
    return entry.tweet if entry and is_open(entry.tweet) else None


def find(post: Post, author: Actor) -> Quote:
    """Decides what needs no request to another server."""
    if not uris.is_foreign(uris.host_of(post.quote_uri)):
        quoted = find_local(post)
        return Quote(quoted, "given" if quoted else "")
    known_post = remote_tweets.find_post(post.quote_uri)
    return _judge_by_author(known_post.id, post, author) if known_post else Quote()


def _judge_by_author(quoted_id: int, post: Post, author: Actor) -> Quote:
    for quoted in filter(is_open, tweets.get_tweets([quoted_id])):
        if quoted.uri != post.uri:
            return Quote(quoted, "given" if quoted.user_id == author.id else "")
    return Quote()


def resolve(post: Post, author: Actor, fetcher: Fetcher, store: Store | None) -> Task[Quote]:
    """Fetches the stamp, and with `store` the quoted post. After a failure, nothing changes."""
    quote, host = find(post, author), uris.host_of(post.quote_uri)
    if quote.consent or not uris.is_foreign(host) or actors.is_suspended(author):
        return quote
    # The stamp that was once valid counts, so a copy without it can neither undo nor outlast it.
    stamp_uri = _find_stored_stamp(post) or post.stamp_uri
    with suppress(Dropped, Postponed):
        may_have_consent = stamp_uri or host == author.host
        if store and may_have_consent and not remote_tweets.find_post(post.quote_uri):
            quoted_post = read_post((yield from fetcher.get_document_of_page(post.quote_uri)))
            if quoted_post.is_restricted or quoted_post.uri == post.uri:
                return quote
            quoted_author = yield from actors.resolve(quoted_post.author_uri, fetcher)
            quote = _judge_by_author((yield from store(quoted_post, quoted_author)), post, author)
        if stamp_uri and quote.quoted and not quote.consent:
            return (yield from _check_stamp(stamp_uri, post, quote.quoted, fetcher))
    return quote


def _find_stored_stamp(post: Post) -> str:
    known_post = remote_tweets.find_post(post.uri)
    stamp = Stamp.objects.filter(id=known_post.id).first() if known_post else None
    return stamp.uri if stamp else ""


def _check_stamp(uri: str, post: Post, quoted: Tweet, fetcher: Fetcher) -> Task[Quote]:
    author = Actor.objects.filter(id=quoted.user_id).first()
    if author is None or uris.host_of(uri) != author.host:
        return Quote(quoted)
    stamp = yield from fetcher.find_document(uri, author_uri=author.uri)
    if stamp is None:
        return Quote(quoted, "revoked")
    if quotes.is_stamp(stamp, author_uri=author.uri, quote_uri=post.uri, quoted_uri=quoted.uri):
        return Quote(quoted, "given", uri)
    return Quote(quoted)


def add_fields(resolved_post: RemotePost, post: Post, author: Actor, quote: Quote) -> RemotePost:
    if not (post.quote_uri or post.quoters or post.restates_policy or post.requested_id):
        return resolved_post
    return resolved_post._replace(
        is_wanted=resolved_post.is_wanted or bool(quote.quoted and not quote.quoted.uri),
        quote_url=uris.find_url(post.quote_uri) or "",
        quoted_id=quote.quoted.id if quote.quoted else 0,
        consent=quote.consent,
        quote_policy=quotes.find_policy(post.quoters, author.followers_uri),
        restates_policy=post.restates_policy,
        requested_id=post.requested_id,
    )


def remember(quote_id: int, quote: Quote) -> None:
    """Records the stamp of a post that has just been stored, so that its `Delete` finds it."""
    if quote.quoted and quote.stamp_uri:
        columns = {"uri": quote.stamp_uri, "actor_id": quote.quoted.user_id}
        confirm(Stamp.objects.get_or_create(id=quote_id, defaults=columns)[0])


def confirm(stamp: Stamp) -> None:
    """Catches up with a `Delete`, of the stamp or of its quote, that came before this row."""
    if not any(row.quote_user_id == stamp.actor_id for row in tweets.get_tweets([stamp.id])):
        stamp.delete()
    elif stamp.actor.withdrawals.filter(uri=stamp.uri).exists():
        revoke(stamp.uri, stamp.actor)


def revoke(uri: str, author: Actor) -> None:
    """Detaches the quotes with this stamp. Their events delete its rows."""
    for id in Stamp.objects.filter(uri=uri, actor=author).values_list("id", flat=True):
        remote_tweets.detach_quote(id, user_id=author.id)


def revoke_if_gone(uri: str, fetcher: Fetcher) -> Task[bool]:
    """Asks the stamp's host, because a quoter's server passes on the `Delete` of a stamp."""
    stamps = list(Stamp.objects.filter(uri=uri).select_related("actor"))
    if not stamps or (yield from fetcher.find_document(uri)) is not None:
        return False
    for author in {stamp.actor for stamp in stamps}:
        revoke(uri, author)
    return True
