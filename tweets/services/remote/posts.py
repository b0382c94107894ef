"""Stores, edits and deletes the posts of people on other servers, as ordinary tweets.

Copies of a post may arrive twice and in any order. The one with the greatest version wins.
"""

from collections.abc import Iterable, Sequence
from contextlib import nullcontext, suppress
from dataclasses import replace
from datetime import datetime, timedelta
from typing import NamedTuple, cast

import orjson
from django.db import IntegrityError
from django.utils import timezone

from common.chat_ids import chat_id_of
from common.database.transactions import atomic, violates_constraint, with_new_id
from common.errors import OUTAGES, no_such
from common.fediverse.handles import is_handle
from common.ids import new_id
from common.limits.periods import REMOTE_POST_RETENTION
from common.postgresql.statements import Row
from common.times import from_ms, to_ms
from grpc_services.attributes import attributes_of
from grpc_services.clients import enforcement, media
from grpc_services.clients.contacts import get_contacts, has_block
from grpc_services.clients.remote_tweets import KnownPost, RemotePost
from grpc_services.clients.tweets import Tweet as TweetRecord
from grpc_services.domain import recipients
from grpc_services.domain.constants import EVERYONE, FOLLOWERS, MENTIONED, Visibility
from grpc_services.permissions import act_for_remote
from hydration.invalidate import Change, drop_after_commit
from hydration.read import is_visible, load_people
from messaging.events import TweetImported
from messaging.outbox import publish
from tweets import permissions, selectors
from tweets.models import RemoteTweet, SensitiveMark, Tweet, TweetVersion
from tweets.rules import addressing
from tweets.rules.policies import check_reply
from tweets.selectors import remote
from tweets.services import posting
from tweets.services.chats import file_in_chats
from tweets.services.deletion import remove_tweets
from tweets.services.editing import write_edit
from tweets.services.importing import saving
from tweets.services.importing.links import link_parent
from tweets.services.link_previews import decline_previews
from tweets.services.remote import files as remote_files
from tweets.services.remote import images, polls, quotes
from tweets.services.remote.files import File
from tweets.services.unsaved import build_unsaved_tweet, with_id
from tweets.text.entities import dump_mentions, entities_of
from tweets.text.remote_text import build_content

# An older post is stored like an import: it gets an id of its date, and enters no timeline.
MAX_NEW_AGE = timedelta(days=1)
MAX_VERSIONS = 50  # no rate limit bounds the edits of a remote post
_ID_SPREAD = 2**22
_URI_CONSTRAINTS = ("tweets_remotetweet_uri_key", "tweets_remotetweet.uri")


class _Source(NamedTuple):
    """Takes the place of an idempotency key in the statement that posts."""

    post: RemotePost
    files: Sequence[File]

    def row(self, tweet: TweetRecord) -> Row:
        return Row(
            RemoteTweet,
            {
                "id": tweet.id,
                "uri": tweet.uri,
                "user_id": tweet.user_id,
                "version": self.post.version,
                "files": remote_files.dump(self.files),
                "check_at": timezone.now() + REMOTE_POST_RETENTION,
            },
        )


def save_post(post: RemotePost, *, is_probably_new: bool = False) -> int:
    """Returns the id of the post, which may have been deleted since an earlier copy arrived."""
    for known_post in () if is_probably_new else remote.find_by_uris([post.uri]):
        return _edit(known_post, post)
    try:
        return _create(post)
    except IntegrityError as error:  # another worker has fetched the same post
        if not violates_constraint(error, *_URI_CONSTRAINTS):
            raise
        return _edit(remote.find_by_uris([post.uri])[0], post)


def delete_post(uri: str, *, user_id: int, frees_uri: bool) -> None:
    for known_post in remote.find_by_uris([uri]):
        permissions.delete_tweet.check(user_id=user_id, author_id=known_post.user_id)
        remove_tweets([known_post.id])
        if frees_uri:
            RemoteTweet.objects.filter(id=known_post.id).delete()


def _create(post: RemotePost) -> int:
    usernames = _find_mentioned(post)
    parent = _find_parent(post, usernames)
    source = _Source(post, remote_files.list_files(post))
    tweet = _build_tweet(source, usernames, parent.user_id if parent else None)
    if parent:
        check_reply(parent, user_id=post.user_id, visibility=post.visibility)
        tweet = replace(tweet, parent_id=parent.id, root_id=parent.root_id or parent.id)
    reaches_member = bool(parent and not parent.url) or not all(map(is_handle, usernames.values()))
    quoted = quotes.find_quoted(tweet, post)
    permissions.store_requested_quote.check(
        is_requested=bool(post.requested_id), is_accepted=quoted is not None
    )
    reaches_member |= bool(quoted and not quoted.url and post.visibility != MENTIONED)
    permissions.store_remote_post.check(
        is_wanted=post.is_wanted, reaches_member=reaches_member, visibility=post.visibility
    )
    if not reaches_member and tweet.created_at < timezone.now() - MAX_NEW_AGE:
        id = _write_old(tweet, source)
        quotes.amend(id, post._replace(restates_policy=False))
        return id
    tweet = quotes.embed(tweet, quoted, post)
    id = with_new_id(lambda id: _write_new(with_id(tweet, id), source), model=(Tweet, RemoteTweet))
    if tweet.visibility == MENTIONED:
        with suppress(*OUTAGES):  # the worker repeats this step
            file_in_chats([id])
    return id


def _write_new(tweet: TweetRecord, source: _Source) -> int:
    with atomic("tweets") if source.files else nullcontext():
        id = posting.write_tweet(tweet, source).id
        images.request_images(source.files, tweet_id=id, user_id=tweet.user_id)
    return id


def _find_mentioned(post: RemotePost) -> dict[int, str]:
    """Checks the author. Returns the names of the mentioned users whom the author may reach."""
    author_id = post.user_id
    ids = {author_id, *(mention.user_id for mention in post.mentions if not mention.is_unavailable)}
    people = load_people(ids, viewer_id=author_id)
    usernames = {
        id: orjson.loads(people.json_of(id))["username"]
        for id in ids
        if people.may_see(None, author_id=id)
    }
    if author_id not in usernames:
        raise no_such("user")
    act_for_remote.check(is_remote=is_handle(usernames.pop(author_id)))
    # Each user who is left out makes it another chat, in which the others may not have written.
    while post.visibility == MENTIONED and (
        unreachable_ids := addressing.find_unreachable(
            get_contacts(usernames, viewer_id=author_id), chat_id_of([author_id, *usernames])
        )
    ):
        usernames = {id: name for id, name in usernames.items() if id not in unreachable_ids}
    return usernames


def _find_parent(post: RemotePost, usernames: dict[int, str]) -> TweetRecord | None:
    parent = selectors.find_tweet(post.parent_id) if post.parent_id else None
    if parent is None or not _may_join(post, parent.user_id, usernames):
        return None
    # Only the parent's own server knows whom other remote people follow.
    is_for_remote_followers = parent.url and parent.visibility == post.visibility == FOLLOWERS
    return parent if is_for_remote_followers or is_visible(parent, viewer_id=post.user_id) else None


def _may_join(post: RemotePost, parent_user_id: int, mentioned_ids: Iterable[int]) -> bool:
    return permissions.join_remote_reply.allows(
        visibility=post.visibility,
        mentions_parent_author=parent_user_id in (post.user_id, *mentioned_ids),
    )


def _build_tweet(
    source: _Source, usernames: dict[int, str], parent_user_id: int | None
) -> TweetRecord:
    post, files = source
    content, mentions = build_content(
        post,
        usernames,
        links=remote_files.format_links(files, post.url),
        parent_user_id=parent_user_id,
    )
    # Some servers give every post a version with its own time. Only a change makes that an edit.
    is_edited = post.version not in (0, post.published_ms)
    lacks_parent = bool(post.parent_url) and parent_user_id is None
    return replace(
        build_unsaved_tweet(post.user_id, content, None, {"visibility": post.visibility}),
        url=post.url,
        uri=post.uri,
        emojis=post.emojis,
        created_at=_as_past_time(post.published_ms),
        edited_at=_as_past_time(post.version) if is_edited else None,
        entities=entities_of(content, mentions),
        addressed_ids=tuple(sorted(usernames)) if post.visibility == MENTIONED else None,
        parent_user_id=parent_user_id,
        parent_url=post.parent_url if lacks_parent else None,
        parent_name="" if lacks_parent else None,
        is_preview_removed=bool(post.files) or post.without_preview,
        content_warning=post.content_warning,
        sensitive=post.sensitive,
        language=post.language,
        poll=polls.read_poll(post),
        quote_policy=post.quote_policy or EVERYONE,
    )


def _as_past_time(milliseconds: int) -> datetime:
    return from_ms(min(max(milliseconds, to_ms(saving.EARLIEST_DATE)), to_ms(timezone.now())))


def _write_old(tweet: TweetRecord, source: _Source) -> int:
    with atomic("tweets"):
        parents = Tweet.objects.lock([tweet.parent_id] if tweet.parent_id else [])
        if tweet.parent_id and not parents:
            raise no_such("tweet")
        # A reply's id must be greater than its parent's, whatever their dates are.
        id = saving.draw_id(tweet.created_at, [], _ID_SPREAD, after=tweet.parent_id or 0)
        tweet = replace(with_id(tweet, id), imported=True)
        for model, values in posting.list_rows(tweet, source):
            model._base_manager.create(**values)
        for parent in parents.values():
            link_parent(Tweet(id=id), parent)
            parent.save(update_fields=["num_replies", "last_reply_id"])
        drop_after_commit("tweets", Change(entries=[*parents]))
        event = TweetImported(
            user_id=tweet.user_id,
            ids=(id,),
            counting_ids=(*parents,),
            at=timezone.now(),
            is_remote=True,
        )
        publish(event, service="tweets")
        images.request_images(source.files, tweet_id=id, user_id=tweet.user_id)
    return id


def _edit(known_post: KnownPost, post: RemotePost) -> int:
    """Applies a later version. The post keeps its visibility, its date and its place in a
    thread.
    """
    permissions.edit_tweet.check(user_id=post.user_id, author_id=known_post.user_id)
    id = known_post.id
    if post.requested_id:
        quotes.add_reader(id, post)
    if post.version == known_post.version:
        polls.update_numbers(id, post)
        quotes.amend(id, post)
    if post.version <= known_post.version or not (original := selectors.find_tweet(id)):
        return id
    visibility = cast(Visibility, original.visibility)  # no remote post is for a group
    permissions.edit_remote_post.check(visibility=visibility, new_visibility=post.visibility)
    if visibility == MENTIONED:
        permissions.edit_message.check(
            is_under_block=has_block(post.user_id, original.recipient_ids)
        )
    post = post._replace(visibility=visibility, url=original.url)
    # Only the author removes a recipient. A suspension or a changed setting does not.
    remaining_ids = {mention.user_id for mention in post.mentions} & {*original.recipient_ids}
    usernames = _find_mentioned(post)
    standings = enforcement.get_standings(remaining_ids - usernames.keys())
    usernames |= {user_id: standing.username for user_id, standing in standings.items()}
    leaves_parent = original.parent_user_id and not _may_join(
        post, original.parent_user_id, remaining_ids
    )
    quotes.edit(original, post)
    listed_files = remote_files.list_files(post)
    tweet = _build_tweet(
        _Source(post, listed_files), usernames, None if leaves_parent else original.parent_user_id
    )
    with atomic("tweets"):
        row = Tweet.objects.lock([id]).get(id)
        source = RemoteTweet.objects.filter(id=id, version__lt=post.version)
        if row is None:
            return id
        # A post that has ever had an attachment has no link preview.
        old_files = images.read_files([id])[id] if row.is_preview_removed else []
        copies = () if leaves_parent else media.load(row.media)
        files = remote_files.merge(listed_files, old_files, copies)
        if not source.update(version=post.version, files=remote_files.dump(files)):
            return id
        if files:
            content = remote_files.replace_links(tweet.content, listed_files, files, post.url)
            tweet = replace(tweet, content=content, is_preview_removed=True)
        if leaves_parent:  # the answered user must not read this version, so it is a new tweet
            remove_tweets([id])
            RemoteTweet.objects.filter(id=id).delete()
            return _write_new(with_id(tweet, new_id()), _Source(post, files))
        if row.quote_of or row.quote_detached:
            tweet = quotes.without_link(tweet, post)
        if tweet.is_preview_removed and not row.is_preview_removed:
            decline_previews([row])
        media_column = remote_files.dump_media(files, copies)
        if media.load(media_column) == media.load(row.media):  # older copies have fewer fields
            media_column = row.media
        _write_changes(row, tweet, media_column)
        if media_column != row.media:
            images.publish_change(id, old_files, files)
        images.request_images(files, tweet_id=id, user_id=row.user_id)
    quotes.detach_from_former_recipient(original)
    return id


def _write_changes(row: Tweet, tweet: TweetRecord, media_column: str) -> None:
    values = attributes_of(tweet) | {
        "content": tweet.content,
        "media": media_column,
        "mentions": dump_mentions(tweet.entities.mentions),
        "recipients": None if tweet.addressed_ids is None else recipients.dump(tweet.addressed_ids),
    }
    values |= polls.apply_version(row, tweet.poll)
    if row.sensitive and SensitiveMark.objects.filter(tweet_id=row.id, is_lifted=False).exists():
        values["sensitive"] = True
    if any(getattr(row, name) != value for name, value in values.items()):
        write_edit(row, values | {"emojis": tweet.emojis})
        versions = TweetVersion.objects.filter(tweet_id=row.id)
        versions.filter(id__in=versions.order_by("-id").values("id")[MAX_VERSIONS:]).delete()
