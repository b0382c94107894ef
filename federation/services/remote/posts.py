"""Resolves the people and the ancestors of a remote post, and has the tweets service store it."""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from django.conf import settings

from federation import permissions
from federation.errors import REFUSALS, Dropped, Postponed
from federation.models import Actor, Severity, Withdrawal
from federation.protocol import uris
from federation.protocol.posts import Post, read_post
from federation.selectors import entries, policies
from federation.services import saving
from federation.services.fetching import Fetcher, Task
from federation.services.remote import actors, emojis, profile_urls, quotes
from grpc_services.clients import remote_tweets, sharing, tweets
from grpc_services.clients.remote_tweets import RemoteFile, RemoteMention, RemotePost
from grpc_services.clients.tweets import Tweet
from grpc_services.domain.constants import MAX_RECIPIENTS, MENTIONED, PUBLIC, UNLISTED
from grpc_services.domain.link_previews import list_links

MAX_ANCESTORS = 20
MAX_WITHDRAWALS_PER_HOST = 10_000


class _Ancestor(NamedTuple):
    post: Post
    author: Actor


class ParentMissing(Postponed):
    """A reply's parent is not available now, but may be in a moment."""


def find_or_fetch(uri: str, fetcher: Fetcher, *, may_wait: bool = False) -> Task[int]:
    """Returns the id of the post, which may be deleted. An unknown one is fetched and stored."""
    if known_post := remote_tweets.find_post(uri):
        return known_post.id
    post = read_post((yield from fetcher.get_document_of_page(uri)))
    author = yield from actors.resolve(post.author_uri, fetcher)
    return (yield from store(post, author, fetcher, is_wanted=True, may_wait=may_wait))


def concerns_member(post: Post) -> bool:
    """Returns whether the post addresses, answers or quotes a local user who shares."""
    post = profile_urls.resolve_addressees(post)
    addressees = (*post.to, *post.cc) if post.is_restricted else ()
    return bool(
        _find_members([*dict(post.mentions), *addressees])
        or _find_local_parent(post)
        or quotes.find_local(post)
    )


def store(
    post: Post,
    author: Actor,
    fetcher: Fetcher,
    *,
    is_wanted: bool,
    may_wait: bool = False,
    is_quoted: bool = False,
) -> Task[int]:
    """Stores the post after its ancestors, and returns its id.

    An ancestor or a mention that cannot be fetched is left out. With `may_wait`, a parent that may
    still come raises `ParentMissing` instead. The site fetches nothing for the quote in an
    ancestor, or in a post that `is_quoted`.
    """
    quote = None
    if post.quote_uri and not is_quoted:
        store_quoted = partial(store, fetcher=fetcher, is_wanted=True, is_quoted=True)
        # A post that is merely known must not bring another thread with each `Update`.
        may_store = is_wanted or concerns_member(post)
        quote = yield from quotes.resolve(
            post, author, fetcher, store_quoted if may_store else None
        )
    # An edit keeps its place. A stranger must not make the site store a new thread with each one.
    if not is_wanted and post.parent_uri and remote_tweets.find_post(post.uri):
        mentions = yield from _resolve_mentions(post, author, fetcher)
        return (yield from _save(post, author, mentions, parent_id=0, is_wanted=False, quote=quote))
    ancestors, parent_id = yield from _fetch_ancestors(post, author, fetcher, may_wait=may_wait)
    mentions = yield from _resolve_mentions(post, author, fetcher)
    for ancestor in reversed(ancestors):
        their_mentions = yield from _resolve_mentions(*ancestor, fetcher)
        try:
            parent_id = yield from _save(*ancestor, their_mentions, parent_id, is_wanted=True)
        except Dropped:
            parent_id = 0
    # A restricted parent cannot be fetched, but the reply may have overtaken it.
    if (
        may_wait
        and post.is_restricted
        and not parent_id
        and uris.host_of(post.parent_uri) == author.host
    ):
        raise ParentMissing
    return (yield from _save(post, author, mentions, parent_id, is_wanted=is_wanted, quote=quote))


def delete(uri: str, author: Actor) -> None:
    withdraw(uri, author, saving.DELETED_VERSION)
    try:
        remote_tweets.delete_tweet(uri, user_id=author.id)
    except REFUSALS:
        raise Dropped("wrong_origin") from None


def delete_if_gone(uri: str, fetcher: Fetcher) -> Task[bool]:
    """Asks the origin. That proves nothing for a restricted post, which it never serves to us."""
    if not (tweet := find_unrestricted(uri)):
        return False
    if (yield from fetcher.find_document(uri)) is not None:
        return False
    remote_tweets.delete_tweet(uri, user_id=tweet.user_id)
    return True


def find_unrestricted(uri: str) -> Tweet | None:
    """Returns the stored post, unless it is deleted or restricted."""
    known_post = remote_tweets.find_post(uri)
    rows = tweets.get_tweets([known_post.id]) if known_post else []
    return next((row for row in rows if row.visibility in (PUBLIC, UNLISTED)), None)


def is_deleted_by(actor: Actor, uri: str) -> bool:
    return actor.withdrawals.filter(uri=uri, version=saving.DELETED_VERSION).exists()


def withdraw(uri: str, author: Actor, version: int) -> None:
    """Makes the site drop the earlier versions of a post, should they still arrive."""
    rows_of_host = Withdrawal.objects.filter(host=author.host).values("host")
    if rows_of_host[:MAX_WITHDRAWALS_PER_HOST].count() < MAX_WITHDRAWALS_PER_HOST:
        author.withdrawals.get_or_create(
            uri=uri, defaults={"host": author.host, "version": version}
        )
    author.withdrawals.filter(uri=uri, version__lt=version).update(version=version)


def _fetch_ancestors(
    post: Post, author: Actor, fetcher: Fetcher, *, may_wait: bool
) -> Task[tuple[list[_Ancestor], int]]:
    """Returns the unknown ancestors, the nearest first, and the id of the tweet above them or 0."""
    ancestors: list[_Ancestor] = []
    seen_uris = {post.uri}
    try:
        while (uri := post.parent_uri) and uri not in seen_uris:
            if uris.host_of(uri) == uris.own_host():
                return ancestors, _find_local_parent(post)
            if known_post := remote_tweets.find_post(uri):
                return ancestors, known_post.id
            if len(ancestors) == MAX_ANCESTORS or actors.is_suspended(author):
                break
            post = read_post((yield from fetcher.get_document_of_page(uri)))
            if post.uri in seen_uris:
                break
            if post.uri != uri and (known_post := remote_tweets.find_post(post.uri)):
                return ancestors, known_post.id
            author = yield from actors.resolve(post.author_uri, fetcher)
            ancestors.append(_Ancestor(post, author))
            seen_uris |= {uri, post.uri}
    except (Dropped, Postponed) as error:
        if known_post := remote_tweets.find_post(uri):  # another lane has stored it meanwhile
            return ancestors, known_post.id
        if may_wait and not ancestors and isinstance(error, Postponed):
            raise ParentMissing from None
    return ancestors, 0


def _find_local_parent(post: Post) -> int:
    id = uris.find_tweet_id(post.parent_uri)
    entry = entries.find_entry(id) if id else None
    return entry.tweet.id if entry and not entry.tweet.reposted_by_id else 0


def _resolve_mentions(post: Post, author: Actor, fetcher: Fetcher) -> Task[list[RemoteMention]]:
    post = profile_urls.resolve_addressees(post)
    names, addressees = dict(post.mentions), (*post.to, *post.cc)
    if addressees and post.find_visibility(author.followers_uri) == MENTIONED:
        # A message may name somebody who is not meant to read it, and need not name its readers.
        names = {
            uri: names.get(uri, "") for uri in addressees if uri in names or uris.find_user_id(uri)
        }
    mentions = [RemoteMention(id, names[uri]) for uri, id in _find_members([*names]).items()]
    remote_uris = [uri for uri in names if uri != author.uri and uris.is_foreign(uris.host_of(uri))]
    if remote_uris and not actors.is_suspended(author):
        for uri in remote_uris:
            with suppress(Dropped, Postponed):
                actor = yield from actors.resolve(uri, fetcher)
                mentions.append(RemoteMention(actor.id, names[uri]))
    if post.version:
        resolved_ids = {mention.user_id for mention in mentions}
        ids = {uri: id for uri in names if (id := uris.find_user_id(uri))}
        ids.update(Actor.objects.filter(uri__in=remote_uris).values_list("uri", "id"))
        mentions += [
            RemoteMention(id, names[uri], is_unavailable=True)
            for uri, id in ids.items()
            if id not in resolved_ids
        ]
    return mentions[:MAX_RECIPIENTS]


def _find_members(actor_uris: Sequence[str]) -> dict[str, int]:
    ids = {uri: id for uri in actor_uris if (id := uris.find_user_id(uri))}
    profiles = sharing.get_profiles(ids.values())
    return {
        uri: id for uri, id in ids.items() if permissions.share_profile.allows(profiles.get(id))
    }


def _save(
    post: Post,
    author: Actor,
    mentions: Sequence[RemoteMention],
    parent_id: int,
    *,
    is_wanted: bool,
    quote: quotes.Quote | None = None,
) -> Task[int]:
    emoji_urls = emojis.choose(dict(post.emojis), author)
    resolved_post = RemotePost(
        user_id=author.id,
        uri=post.uri,
        url=post.url,
        text=post.text,
        visibility=post.find_visibility(author.followers_uri),
        published_ms=post.published_ms,
        version=post.version,
        mentions=tuple(mentions),
        files=tuple(map(RemoteFile._make, post.files)),
        parent_id=parent_id,
        parent_url=uris.find_url(post.parent_uri) or "",
        is_wanted=is_wanted,
        content_warning=post.content_warning,
        sensitive=post.sensitive,
        language=post.language,
        poll=post.poll,
        emojis=emojis.dump(emoji_urls, author),
        without_preview=not _may_preview(post, author),
    )
    quote = quote or quotes.find(post, author)
    id = yield from saving.save(quotes.add_fields(resolved_post, post, author, quote))
    quotes.remember(id, quote)
    emojis.queue(emoji_urls.values(), author)
    return id


def _may_preview(post: Post, author: Actor) -> bool:
    """Keeps a link preview from showing what the rules for domains keep out."""
    if not settings.LINK_PREVIEWS or not (links := list_links(post.text)):
        return True
    hosts = {uris.host_of(f"https://{link.split('://', 1)[-1]}") for link in links}
    return not any(
        policy.rejects_media or policy.severity == Severity.SUSPEND
        for policy in policies.get_policies(hosts | author.hosts).values()
    )
