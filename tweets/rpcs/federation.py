"""The calls by which federation stores other servers' posts, and lists the members' tweets."""

from collections.abc import Collection, Sequence
from typing import cast, get_args

from common.errors import Forbidden, Invalid, Malformed, NotFound
from common.ids import MAX_ID
from grpc_services.clients import emojis, remote_images, remote_people, remote_tweets, sharing
from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.remote_images import Outcome, UploadResult, WantedImage
from grpc_services.clients.remote_people import require_remote
from grpc_services.clients.remote_tweets import KnownPost, RemotePost
from grpc_services.clients.sharing import PAGE_SIZE, CollectionKind
from grpc_services.clients.tweets import ReactionKind
from grpc_services.domain.constants import (
    MAX_POLL_OPTIONS,
    MAX_RECIPIENTS,
    POLICY_CHOICES,
    PUBLIC,
    VISIBILITIES,
)
from grpc_services.domain.full_texts import MAX_WARNING_LENGTH
from grpc_services.requests import check_no_nul, check_option, check_size, read_limit
from messaging import wakeup
from tweets import services
from tweets.rules.polls import check_remote_poll
from tweets.selectors import listings, profiles, remote
from tweets.services.polls import add_remote_vote
from tweets.services.remote import images, quotes
from tweets.services.remote.pins import replace_pins
from tweets.services.remote.posts import delete_post, save_post

remote_images.list_wanted.implement(images.list_wanted)
remote_tweets.find_users_with_content.implement(remote.find_users_with_content)


@remote_tweets.save_tweet.implement
def save_tweet(post: RemotePost) -> int:
    _check_post(post)
    return save_post(post)


@remote_tweets.save_tweets.implement
def save_tweets(posts: Sequence[RemotePost]) -> list[int]:
    uris = [post.uri for post in posts if "\0" not in post.uri]
    known_uris = {known_post.uri for known_post in remote.find_by_uris(uris)}
    with wakeup.deferred():
        return [_try_to_save(post, is_probably_new=post.uri not in known_uris) for post in posts]


def _try_to_save(post: RemotePost, *, is_probably_new: bool) -> int:
    try:
        _check_post(post)
        return save_post(post, is_probably_new=is_probably_new)
    except Forbidden, Invalid, Malformed, NotFound:
        return 0


def _check_post(post: RemotePost) -> None:
    check_option("visibility", post.visibility, VISIBILITIES)
    check_option("consent", post.consent, get_args(remote_tweets.Consent))
    check_option("quote_policy", post.quote_policy, ("", *POLICY_CHOICES["quote_policy"]))
    check_size("text", post.text, remote_tweets.MAX_TEXT_LENGTH)
    check_size("content_warning", post.content_warning, MAX_WARNING_LENGTH)
    check_size("language", post.language, 3)
    check_size("mentions", post.mentions, MAX_RECIPIENTS)
    check_size("files", post.files, remote_tweets.MAX_FILES)
    check_remote_poll(post.poll)
    emojis.check(post.emojis)
    check_size("uri", post.uri, remote_tweets.MAX_URL_LENGTH)
    check_size("url", post.url, remote_tweets.MAX_URL_LENGTH)
    urls = [post.uri, post.url, post.parent_url or post.uri, *(file.url for file in post.files)]
    if not all(url.startswith("https://") for url in urls):
        raise Malformed("URLs must begin with https://")
    check_no_nul("texts", (post.text, post.content_warning, post.language, *urls))
    mentioned_ids = (mention.user_id for mention in post.mentions)
    if max(post.user_id, post.parent_id, post.quoted_id, *mentioned_ids) > MAX_ID:
        raise Malformed(f"ids must be at most {MAX_ID}")


@remote_tweets.delete_tweet.implement
def delete_tweet(uri: str, *, user_id: int, frees_uri: bool = False) -> None:
    check_no_nul("uri", [uri])
    delete_post(uri, user_id=user_id, frees_uri=frees_uri)


@remote_tweets.find_posts.implement
def find_posts(uris: Collection[str]) -> list[KnownPost]:
    check_no_nul("uris", uris)
    return remote.find_by_uris(uris)


@remote_tweets.list_entry_ids.implement
def list_entry_ids(user_id: int, *, before_id: int, limit: int) -> list[int]:
    limit = read_limit(limit, default=MAX_IDS, maximum=MAX_IDS)
    return remote.list_entry_ids(user_id, before_id=before_id, limit=limit)


@remote_tweets.get_uris.implement
def get_uris(tweet_ids: Collection[int]) -> dict[int, str]:
    return {post.id: post.uri for post in remote.find_by_ids(tweet_ids)}


@remote_people.set_reaction.implement
def set_reaction(
    kind: ReactionKind, *, user_id: int, tweet_id: int, is_undone: bool = False
) -> None:
    check_option("kind", kind, get_args(ReactionKind))
    require_remote(user_id, with_suspended=is_undone)
    if kind == "like":
        write = services.unlike if is_undone else services.like
    else:
        write = services.undo_repost if is_undone else services.repost
    write(tweet_id=tweet_id, user_id=user_id)


@remote_tweets.add_vote.implement
def add_vote(tweet_id: int, *, user_id: int, names: Sequence[str]) -> None:
    check_size("names", names, MAX_POLL_OPTIONS)
    require_remote(user_id)
    add_remote_vote(tweet_id=tweet_id, user_id=user_id, names=names)


@remote_tweets.set_pins.implement
def set_pins(tweet_ids: Sequence[int], *, user_id: int) -> bool:
    check_size("tweet_ids", tweet_ids, remote_tweets.MAX_PINS)
    require_remote(user_id)
    return replace_pins(tweet_ids, user_id=user_id)


@remote_tweets.detach_quote.implement
def detach_quote(quote_id: int, *, user_id: int) -> None:
    require_remote(user_id, with_suspended=True)
    quotes.detach(quote_id, user_id=user_id)


@remote_images.attach.implement
def attach(wanted_image: WantedImage, result: UploadResult, *, tweet_id: int) -> None:
    check_option("state", result.state, get_args(Outcome))
    outcome = cast(Outcome, result.state)
    images.attach(tweet_id, key=wanted_image.key, outcome=outcome, media_id=result.media_id)


@sharing.list_collection.implement
def list_collection(kind: CollectionKind, owner_id: int, cursor: int | None = None) -> list[int]:
    check_option("kind", kind, get_args(CollectionKind))
    if kind == "pinned":
        return listings.pinned_by(owner_id)
    if kind == "public":
        return [id for id, *_ in profiles.public_of_author(owner_id, cursor, PAGE_SIZE)]
    replies = listings.select_replies(owner_id).filter(id__gt=cursor or 0, visibility=PUBLIC)
    return list(replies.values_list("id", flat=True)[:PAGE_SIZE])
