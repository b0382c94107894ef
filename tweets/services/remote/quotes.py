"""Makes a remote post a quote, and keeps its policy for quotes up to date.

Consent may come or go after the post, and without an edit. Until it comes, the text has a link.
"""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from django.utils import timezone

from common.database.transactions import atomic
from common.errors import Forbidden, NotFound
from grpc_services.clients.remote_people import require_remote
from grpc_services.clients.remote_tweets import RemotePost
from grpc_services.clients.tweets import Mention
from grpc_services.clients.tweets import Tweet as TweetRecord
from grpc_services.domain.constants import EVERYONE, FOLLOWERS, MENTIONED
from hydration.invalidate import Change, drop_after_commit
from hydration.read import is_visible
from hydration.visibility import audience_of
from messaging.events import PolicyChanged, QuoteAttached, TweetsAmended
from messaging.outbox import publish
from tweets import permissions, selectors
from tweets.models import RemoteTweet, Tweet
from tweets.rules.policies import check_quote
from tweets.services.controls import detach_quote
from tweets.services.counters import count_quote
from tweets.services.link_previews import decline_previews
from tweets.text.entities import dump_mentions, entities_of, load_mentions

_LINK = re.compile(r"(?<!\S)RE: (https://\S+)$", re.MULTILINE)


def find_quoted(tweet: TweetRecord, post: RemotePost) -> TweetRecord | None:
    """Returns the tweet that the post may embed. `tweet` is the post, which need not be written.

    A member must be able to read the quote, or they could not take their tweet out of it.
    """
    quoted = selectors.find_tweet(post.quoted_id) if post.consent == "given" else None
    if quoted is None or not permissions.embed_in_remote_post.allows(visibility=quoted.visibility):
        return None
    if post.requested_id not in (0, quoted.id):
        return None
    if quoted.url:  # its own server has applied its policy
        return quoted
    try:
        check_quote(quoted, user_id=post.user_id)
    except Forbidden:
        return None
    quote = embed(tweet, quoted, post)
    if audience_of(quote) and not is_visible(quote, viewer_id=quoted.user_id):
        return None
    return quoted if is_visible(quoted, viewer_id=post.user_id) else None


def _is_requested(tweet: TweetRecord, post: RemotePost) -> bool:
    """Returns whether the quoter's server sends this post for followers to the quoted member."""
    return bool(post.requested_id) and tweet.visibility == FOLLOWERS


def embed(tweet: TweetRecord, quoted: TweetRecord | None, post: RemotePost) -> TweetRecord:
    """Completes a post that is not written yet."""
    if quoted:
        tweet = replace(tweet, is_quote_requested=_is_requested(tweet, post))
        return without_link(replace(tweet, quote_of=quoted.id, quote_user_id=quoted.user_id), post)
    if post.consent == "revoked":
        return without_link(replace(tweet, quote_detached=True), post)
    return tweet


def without_link(tweet: TweetRecord, post: RemotePost) -> TweetRecord:
    content, mentions = _drop_link(tweet.content, tweet.entities.mentions, post.quote_url)
    return replace(tweet, content=content, entities=entities_of(content, tuple(mentions)))


def _drop_link(content: str, mentions: Sequence[Mention], url: str) -> tuple[str, list[Mention]]:
    """Removes the `RE:` line. It often has the post's page, which ends as the post's id does."""
    for match in _LINK.finditer(content):
        if url and _ending_of(match[1]) == _ending_of(url):
            before, after = content[: match.start()].rstrip(), content[match.end() :]
            rest = before + after if before else after.lstrip()
            shift = len(content) - len(rest)
            return rest, [
                mention
                if mention.end <= match.start()
                else replace(mention, start=mention.start - shift, end=mention.end - shift)
                for mention in mentions
                if not match.start() < mention.end <= match.end()
            ]
    return content, [*mentions]


def _ending_of(url: str) -> str:
    return url.rstrip("/").rpartition("/")[2]


def amend(id: int, post: RemotePost) -> None:
    """Applies a copy that has the stored post's own version."""
    if (post.consent or post.restates_policy) and (tweet := selectors.find_tweet(id)):
        if post.restates_policy:
            _set_policy(tweet, post)
        _apply_consent(tweet, post)


def add_reader(id: int, post: RemotePost) -> None:
    """Lets a member read a quote for followers that already embeds their tweet, after a request."""
    quotes = Tweet.objects.filter(id=id, quote_of=post.requested_id, visibility=FOLLOWERS)
    with atomic("tweets"):
        if quotes.filter(is_quote_requested=False).update(is_quote_requested=True):
            drop_after_commit("tweets", Change(entries=[id]))
            _publish_attached(quotes.get())


def detach_from_former_recipient(original: TweetRecord) -> None:
    """Takes a member's tweet out of a direct message whose edit no longer addresses them."""
    tweet = selectors.find_tweet(original.id) if original.visibility == MENTIONED else None
    quoted = selectors.find_tweet(tweet.quote_of) if tweet and tweet.quote_of else None
    if tweet and quoted and not quoted.url and quoted.user_id not in tweet.recipient_ids:
        detach(tweet.id, user_id=quoted.user_id, by_quoter=True)


def edit(tweet: TweetRecord, post: RemotePost) -> None:
    """Applies a later version. One that no longer names the quoted post detaches it."""
    _set_policy(tweet, post)
    if tweet.quote_of and (not post.quote_url or _names_another(post, tweet.quote_of)):
        detach(tweet.id, user_id=tweet.quote_user_id or 0, by_quoter=True)
    else:
        _apply_consent(tweet, post)


def _names_another(post: RemotePost, quoted_id: int) -> bool:
    """Goes by the URL if federation has not found the post that the edit names."""
    if post.quoted_id == quoted_id or not (quoted := selectors.find_tweet(quoted_id)):
        return False
    endings = {str(quoted.id), _ending_of(quoted.uri), _ending_of(quoted.url)}
    return bool(post.quoted_id) or _ending_of(post.quote_url) not in endings


def detach(quote_id: int, *, user_id: int, by_quoter: bool = False) -> None:
    with suppress(NotFound):  # it is already detached, or deleted
        detach_quote(quote_id=quote_id, user_id=user_id, by_quoter=by_quoter)


def _has_quoted(tweet: TweetRecord) -> bool:
    """A quoted post that was pruned has another id once it is fetched again."""
    return Tweet.objects.filter(id=tweet.quote_of or 0).exists()


def _set_policy(tweet: TweetRecord, post: RemotePost) -> None:
    if (policy := post.quote_policy or EVERYONE) == tweet.quote_policy:
        return
    with atomic("tweets"):
        if Tweet.objects.lock([tweet.id]) and _is_current(tweet.id, post):
            Tweet.objects.filter(id=tweet.id).update(quote_policy=policy)
            drop_after_commit("tweets", Change(entries=[tweet.id]))
            publish(PolicyChanged(tweet_id=tweet.id, at=timezone.now()), service="tweets")


def _is_current(id: int, post: RemotePost) -> bool:
    return RemoteTweet.objects.filter(id=id, version__lte=post.version).exists()


def _apply_consent(tweet: TweetRecord, post: RemotePost) -> None:
    if tweet.quote_detached or not post.consent:
        return
    if post.consent == "revoked" and tweet.quote_of:
        # Another post's stamp proves nothing, and must not pass for a member's own revocation.
        if post.quoted_id == tweet.quote_of:
            detach(tweet.id, user_id=tweet.quote_user_id or 0)
    elif post.consent == "revoked":
        _replace_link(tweet, None, post)
    elif not (tweet.quote_of and _has_quoted(tweet)) and (quoted := find_quoted(tweet, post)):
        require_remote(post.user_id)
        _replace_link(tweet, quoted, post)


def _replace_link(tweet: TweetRecord, quoted: TweetRecord | None, post: RemotePost) -> None:
    """Embeds the quoted post, or without one, marks the quote as detached. This is no edit."""
    ids, now = {tweet.id, quoted.id if quoted else tweet.id}, timezone.now()
    with atomic("tweets"):
        rows = Tweet.objects.lock(ids)
        if rows.keys() != ids or not _is_current(tweet.id, post):
            return
        row = rows[tweet.id]
        if row.quote_detached or row.quote_of != tweet.quote_of:
            return
        decline_previews([row])
        content, mentions = _drop_link(row.content, load_mentions(row.mentions), post.quote_url)
        Tweet.objects.filter(id=row.id).update(
            content=content,
            mentions=dump_mentions(mentions),
            quote_of=quoted.id if quoted else None,
            quote_user_id=quoted.user_id if quoted else None,
            quote_detached=quoted is None,
            is_quote_requested=_is_requested(tweet, post),
        )
        drop_after_commit("tweets", Change(entries=[row.id]))
        if quoted is None:
            publish(TweetsAmended(ids=(row.id,), at=now), service="tweets")
            return
        count_quote(quoted.id)
        _publish_attached(Tweet.objects.get(id=row.id))


def _publish_attached(row: Tweet) -> None:
    event = QuoteAttached(
        id=row.id,
        user_id=row.user_id,
        quote_of=row.quote_of or 0,
        quote_user_id=row.quote_user_id or 0,
        at=timezone.now(),
    )
    publish(event, service="tweets")
